/** Requests, replies and records above jute.maxbuffer, and other protocols that look like them. */
import { grouped } from '../../../base/text/numbers.ts'
import { MAX_BUFFER_BYTES } from '../../../config/signals/metric-signals.ts'
import { largest, subjectsOf, type Case } from '../case.ts'
import { EXIT_EFFECTS, listText, who, type Finding, type Step } from '../finding.ts'
import { NO_TIME, type Sighting } from '../observations.ts'

const MIB = 2 ** 20
/** No application sends more in one request, and the text of other protocols gives larger numbers. */
const LENGTH_MAX = 256 * MIB
const TLS_HANDSHAKE = 0x1603
const TLS_ALERT = 0x1503
/** A server closes its connections within this time of the start of an election. */
const CLOSING_MS = 3_000

const bytesText = (bytes: number): string => `${grouped(bytes)} bytes`

function isForeign({ amount }: Sighting): boolean {
  return amount < 0 || amount > LENGTH_MAX
}

/** A power of two with some room above the size. */
function limitFor(bytes: number): number {
  return 2 ** Math.ceil(Math.log2(Math.max(1.25 * bytes, 2 * MIB)))
}

/** The protocol whose first bytes give this length; null: unknown. */
function protocolOf(length: number): string | null {
  // The election port reads eight bytes.
  const first = Math.abs(length) > 2 ** 32 ? Math.floor(length / 2 ** 32) : length
  if ([TLS_HANDSHAKE, TLS_ALERT].includes(first >>> 16)) return 'TLS'
  const text = String.fromCharCode(...[24, 16, 8, 0].map((shift) => (first >>> shift) & 0xff))
  if (/^(GET |POST|HEAD|PUT |OPTI|CONN|PRI |HTTP)/.test(text)) return `HTTP ("${text}")`
  return /^[ -~\r\n]+$/.test(text) && length > LENGTH_MAX ? `text (${JSON.stringify(text)})` : null
}

const TLS_FIX: readonly Step[] = [
  {
    since: '3.5.5',
    text: 'Point clients with TLS to secureClientPort, and all others to clientPort. Between servers, sslQuorum must be the same on all.',
    before: 'This release has no TLS. Turn it off in the client, or upgrade the servers.',
  },
]
const PROBE_FIX: readonly Step[] = [
  'At the client port, let health checks send the four-letter word srvr.',
  { since: '3.5', text: 'Point HTTP checks to /commands/ruok of the AdminServer.' },
  { since: '3.6', text: 'Point Prometheus to metricsProvider.httpPort.' },
]

/** Netty reads on after the server has closed a connection, and takes the middle of a request for a length (ZOOKEEPER-4907). */
function isRestOfRequest(found: Case, length: Sighting): boolean {
  const protocol = protocolOf(length.amount) ?? ''
  if (length.signal !== 'large-request' || !isForeign(length) || /^(TLS|HTTP)/.test(protocol)) return false
  const isAtElection = (each: Sighting): boolean =>
    length.atMs !== NO_TIME &&
    found.nameOf(each) === found.nameOf(length) &&
    Math.abs(each.atMs - length.firstMs) + length.lastMs - length.firstMs <= CLOSING_MS
  return protocol.startsWith('text ("/') || found.all('looking').some(isAtElection)
}

export function foreignProtocol(found: Case): readonly Finding[] {
  const [rest] = found.explain(found.open('large-request').filter((each) => isRestOfRequest(found, each)))
  if (rest !== undefined) {
    found.notes.push(
      `"Len error ${rest.amount}" is probably no length, but a part of a request. With Netty, a server reads on after it has closed a connection, as it does for an election. Do not raise jute.maxbuffer.`,
    )
  }
  const lengths = found.explain(found.open('large-request', 'large-reply').filter(isForeign))
  const causes = [...lengths, ...found.take('foreign-peer', 'wrong-tls')]
  const [first] = causes
  if (first === undefined) return []
  const protocols = [
    ...new Set(causes.flatMap(({ amount }) => (Number.isNaN(amount) ? [] : (protocolOf(amount) ?? [])))),
  ]
  const isTls = protocols.includes('TLS') || causes.some(({ signal }) => signal === 'wrong-tls')
  const isReply = causes.every(({ signal }) => signal === 'large-reply')
  const port = causes.every(({ signal }) => signal === 'foreign-peer') ? 'election port' : 'client port'
  const senders = subjectsOf(causes)
  return [
    {
      ...{
        kind: 'foreign-protocol',
        impact: 'errors',
        causes,
        certainty: isTls || protocols.some((each) => each.startsWith('HTTP')) ? 'certain' : 'possible',
      },
      title: isReply
        ? 'The client talks to a port that is no ZooKeeper port of its kind'
        : isTls && protocols.length <= 1
          ? `Only one side uses TLS at the ${port}`
          : `Another protocol arrives at the ${port}`,
      effects: found.explain(
        found.around(causes, isTls || isReply ? ['login-failed', 'client-dropped', 'client-unconnected'] : []),
      ),
      happened: `${Number.isNaN(first.amount) ? 'The handshake failed' : `The first bytes of a connection were read as the length ${first.amount}`}${protocols.length > 0 ? `; they are the start of ${listText(protocols)}` : ''}.${senders.length > 0 ? ` The sender is ${listText(senders)}.` : ''} Other connections are not affected.`,
      cause: isTls
        ? 'A port takes either TLS or plain connections, and the other side uses the wrong kind.'
        : isReply
          ? 'The connect string has the port of another program, such as the AdminServer.'
          : 'A health check, a metrics scraper, a proxy or a port scanner uses a port of ZooKeeper.',
      fix: [
        ...(isTls ? TLS_FIX : isReply ? ['Use the clientPort of the servers in the connect string.'] : PROBE_FIX),
        'Do not raise jute.maxbuffer: no message of this size exists.',
      ],
    },
  ]
}

export function largeRecord(found: Case): readonly Finding[] {
  const all = found.take('large-record')
  const [logged, predicted] = [all.filter(({ line }) => line > 0), all.filter(({ line }) => line === 0)]
  const record = largest(logged.length > 0 ? logged : predicted)
  if (record === undefined) return []
  const effects = found.explain(found.around(logged, [...EXIT_EFFECTS, 'join-timeout'], 600_000))
  if (isForeign(record)) {
    return [
      {
        ...{ kind: 'damaged-data', impact: 'outage', certainty: 'likely', causes: logged, effects },
        title: `${who(found, logged)} read an impossible length`,
        happened: `A record claims to have ${bytesText(record.amount)}.`,
        cause: 'A data file is damaged, or another protocol arrived at the quorum port.',
        fix: [
          'Check the data with zktune fsck DATADIR, and follow its fix. Do not raise jute.maxbuffer to this length.',
        ],
      },
    ]
  }
  const limit = limitFor(record.amount)
  const isPredicted = logged.length === 0
  return [
    {
      ...{ kind: 'large-record', impact: isPredicted ? 'risk' : 'outage', certainty: 'certain', causes: all, effects },
      title: isPredicted
        ? 'Closing one session can keep the servers from starting'
        : `${who(found, logged)} cannot read a record above jute.maxbuffer`,
      happened: isPredicted
        ? `The session ${record.subject} has so many ephemeral znodes that its end writes a record of ${bytesText(record.amount)}. A server reads up to ${bytesText(record.limit)}.`
        : `A record in the data or from another server has ${bytesText(record.amount)}, more than this server accepts.`,
      cause: isPredicted
        ? 'From 3.6, the record that closes a session lists all its ephemeral znodes. A server writes it without a check, and refuses it at the next start.'
        : 'A session with very many ephemeral znodes was closed, or a server with a larger jute.maxbuffer wrote the record. The data is probably intact.',
      fix: [
        `Start every server with -Djute.maxbuffer=${limit}.${isPredicted ? '' : ' Do not delete the data: the record is valid.'}`,
        'Change the application so that one session holds fewer ephemeral znodes, or shorter paths.',
      ],
      changes: found.raise('jute.maxbuffer', limit),
    },
  ]
}

export function largeRequest(found: Case): readonly Finding[] {
  const refused = found.take('large-request')
  const allowed = largest(refused)?.limit || found.setting('jute.maxbuffer')
  // A write above the default shows that the limit is higher.
  const close = found
    .take('large-proposal')
    .filter(({ amount }) => (allowed === null ? amount <= MAX_BUFFER_BYTES : amount >= 0.8 * allowed))
  const request = largest(refused) ?? largest(close)
  if (request === undefined) return []
  const limit = limitFor(request.amount)
  const senders = subjectsOf(refused)
  const isRefused = refused.length > 0
  return [
    {
      ...{ kind: 'large-request', impact: isRefused ? 'errors' : 'risk', causes: [...refused, ...close] },
      certainty: isRefused ? 'certain' : 'likely',
      title: isRefused ? 'A client sends requests above jute.maxbuffer' : 'Writes are close to jute.maxbuffer',
      effects: found.explain(found.around(refused, ['client-dropped', 'client-expired'])),
      happened: `The largest request had ${bytesText(request.amount)}; the ${allowed === null ? 'default ' : ''}limit is ${bytesText(allowed ?? MAX_BUFFER_BYTES)}.${senders.length > 0 ? ` The sender is ${listText(senders)}.` : ''} Above the limit the server closes the connection, and the client sees only a connection loss.`,
      cause:
        'The application writes a large value or a large multi, or it sets very many watches again after a reconnect.',
      fix: [
        'If you can, make the application write less in one request. Large writes delay all other clients.',
        `Otherwise start every server with -Djute.maxbuffer=${limit}, and after them every Java client. Never lower it again: the data then has such records.`,
      ],
      changes: found.raise('jute.maxbuffer', limit),
    },
  ]
}

export function largeReply(found: Case): readonly Finding[] {
  const causes = found.take('large-reply')
  const failed = causes.filter(({ line, period }) => line > 0 && period === undefined)
  const reply = largest(failed) ?? largest(causes)
  if (reply === undefined) return []
  const places = subjectsOf(causes)
  const isAbove = reply.amount > MAX_BUFFER_BYTES
  return [
    {
      ...{
        kind: 'large-reply',
        impact: failed.length > 0 ? 'errors' : 'risk',
        causes,
        certainty: failed.length > 0 ? 'certain' : 'likely',
      },
      title:
        failed.length > 0
          ? "A reply is above the client's jute.maxbuffer"
          : `A reply is ${isAbove ? 'too' : 'almost too'} large for Java clients with default settings`,
      effects: found.explain(found.around(failed, ['client-dropped', 'client-expired'])),
      happened: `The reply has ${bytesText(reply.amount)}${places.length > 0 ? `, at or below ${listText(places)}` : ''}. From 3.6, a Java client accepts ${bytesText(MAX_BUFFER_BYTES)} by default, and closes its connection above that.`,
      cause:
        'A znode has too many children, or a very large value. The limit is that of the client; the server logs nothing.',
      fix: [
        `Start the JVM of the client with -Djute.maxbuffer=${limitFor(reply.amount)}. zkCli.sh takes it from CLIENT_JVMFLAGS. The servers need no change.`,
        'Then delete the children that are not needed, or spread them over several parents. Otherwise the list outgrows each limit.',
      ],
      collect: places.length > 0 ? [] : ['a snapshot from dataDir/version-2, in which zktune doctor finds the znode'],
    },
  ]
}

export function quota(found: Case): readonly Finding[] {
  const causes = found.take('quota-exceeded')
  if (causes.length === 0) return []
  return [
    {
      ...{ kind: 'quota', impact: 'risk', certainty: 'certain', causes },
      title: 'A subtree is above its quota',
      happened: `The quota of ${listText(subjectsOf(causes)) || 'a subtree'} is exceeded. With a hard quota and enforceQuota=true, writes there fail.`,
      cause: 'The application keeps more znodes or bytes than the quota allows.',
      fix: ['Delete the znodes that are not needed, or raise the quota with setquota in zkCli.sh.'],
    },
  ]
}
