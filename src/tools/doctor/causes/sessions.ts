/** Sessions expire or get a shorter timeout, and clients cannot connect or log in. */
import { durationText } from '../../../base/kernel/duration-text.ts'
import { counted, grouped } from '../../../base/text/numbers.ts'
import { countOf, isLater, largest, subjectsOf, type Case } from '../case.ts'
import { listText, roundedUp, SESSION_EFFECTS, who, type Finding } from '../finding.ts'
import type { Sighting } from '../observations.ts'

const secondsText = (ms: number): string => durationText(ms, 3)
/** So many expiries within seconds are rarely as many dead clients. */
const MASS_EXPIRY = 10
const STALLS = ['gc-pause', 'outside-pause', 'pause', 'out-of-memory', 'heap-nearly-full'] as const

export function cappedTimeout(found: Case): readonly Finding[] {
  const asks = found.all('asked-timeout')
  // A process can have several clients with different timeouts.
  const pairs = found.all('given-timeout').flatMap((given) => {
    const own = asks.filter((each) => each.origin === given.origin && isLater(given, each))
    const asked = own.at(-1)
    return asked === undefined || asked.amount <= given.amount || own.some(({ amount }) => amount === given.amount)
      ? []
      : [{ asked, given }]
  })
  const worst = pairs.sort((one, other) => other.asked.amount - one.asked.amount)[0]
  if (worst === undefined) return []
  const { asked, given } = worst
  const isOfCap = ({ signal, amount }: Sighting): boolean => signal !== 'session-expired' || !(amount !== given.amount)
  const lost = found.open(...SESSION_EFFECTS).filter(isOfCap)
  const hasExpired = lost.some(
    ({ signal }) => signal === 'client-expired' || signal === 'late-client' || signal === 'client-timeout',
  )
  const silenceMs = largest(lost.filter(({ signal }) => signal === 'client-timeout'))?.amount ?? 0
  // A longer silence would have ended the session anyway.
  const isCause = hasExpired && !(silenceMs > asked.amount)
  return [
    {
      ...{ kind: 'capped-timeout', impact: isCause ? 'outage' : 'risk', certainty: 'certain', causes: [asked, given] },
      title: 'The server shortens the session timeout of the client',
      effects: found.explain(isCause ? lost : []),
      happened: `The client asks for ${secondsText(asked.amount)} and gets ${secondsText(given.amount)}.${silenceMs > 0 ? ` It was silent for ${secondsText(silenceMs)}.` : ''}`,
      cause:
        'A server limits each session timeout to maxSessionTimeout, which is 20 × tickTime by default. It does not tell the application.',
      fix: [
        `Set maxSessionTimeout=${asked.amount} on every server, and restart the client. The locks of a dead client then stay for up to ${secondsText(asked.amount)}.`,
      ],
      changes: found.raise('maxSessionTimeout', asked.amount),
    },
  ]
}

export function sessionExpiry(found: Case): readonly Finding[] {
  const all = found.take('session-expired', 'late-client', 'client-expired', 'client-timeout')
  const expiries = all.filter(({ signal, period }) => signal === 'session-expired' && period === undefined)
  const masses = expiries.filter(({ count, firstMs, lastMs }) => count >= MASS_EXPIRY && lastMs - firstMs <= 10_000)
  const alive = all.filter(({ signal }) => signal !== 'session-expired')
  if (alive.length + masses.length === 0 && !expiries.some((each) => found.isExcerpt(each))) {
    const count = Math.max(countOf(expiries), ...all.map((each) => each.count))
    if (count > 0)
      found.notes.push(
        `${counted(count, 'session')} expired, and no client came back for one. That is normal when clients end without closing their session.`,
      )
    return []
  }
  const stalls = found.explain(found.open(...STALLS).filter((each) => found.isOfClient(each)))
  const stall = largest(stalls.filter(({ signal }) => signal.endsWith('pause')))
  const timeoutMs = largest(expiries)?.amount ?? found.all('given-timeout').at(-1)?.amount
  const silenceMs = Math.max(
    largest(all.filter(({ signal }) => signal === 'client-timeout'))?.amount || 0,
    stall?.amount ?? 0,
  )
  // A running client notices a silence after 2/3 of the timeout, and from 3.9.3 gives up after 4/3.
  const isOverdue =
    timeoutMs !== undefined && silenceMs > 0.8 * timeoutMs && Math.abs(silenceMs / timeoutMs - 4 / 3) > 0.1
  const isOfClient = stalls.length > 0 || isOverdue
  const isCapped = timeoutMs !== undefined && timeoutMs === found.setting('maxSessionTimeout')
  const wantedMs = roundedUp(Math.max(1.5 * silenceMs, 2 * (timeoutMs ?? 0)))
  const hasExpired = all.some(({ signal }) => signal !== 'client-timeout')
  const clients = subjectsOf(all)
  found.explain(found.around(all, ['client-dropped']))
  return [
    {
      ...{
        kind: 'session-expiry',
        impact: hasExpired ? 'outage' : 'errors',
        causes: [...stalls, ...all.filter(({ period }) => period === undefined)],
      },
      certainty: isOfClient ? 'likely' : 'possible',
      title: isOfClient
        ? `The client was paused${hasExpired ? ', and its session expired' : ''}`
        : masses.length > 0
          ? 'Many sessions expired at once'
          : hasExpired
            ? 'Sessions expire'
            : 'The client hears nothing from its server',

      happened: [
        expiries.length > 0
          ? `${counted(countOf(expiries), 'session')} expired.`
          : hasExpired
            ? 'A session expired, with its ephemeral znodes and locks.'
            : 'The client gave up its connection.',
        timeoutMs === undefined
          ? ''
          : ` The session timeout is ${secondsText(timeoutMs)}${isCapped ? ', the most that maxSessionTimeout allows' : ''}.`,
        silenceMs > 0 ? ` The longest silence was ${secondsText(silenceMs)}.` : '',
        clients.length > 0 ? ` The client at ${listText(clients)} came back too late.` : '',
      ].join(''),
      cause: isOfClient
        ? 'The process of the client stood still, mostly in a garbage collection, in swap or at a CPU limit, and sent no pings.'
        : masses.length > 0
          ? 'So many clients rarely stop together. A server stood still, the network failed, or the machine of these clients stopped.'
          : 'The client was paused or died, its server stood still, or the network between them failed.',
      fix: [
        isOfClient
          ? 'Remove the pauses of the client: check its GC log, its heap and its CPU limit.'
          : 'Find out which side stood still: run zktune doctor with the logs of the servers and of the client together.',
        `If the pauses cannot be avoided, raise the session timeout in the client${wantedMs > 1 ? ` to ${grouped(wantedMs)} ms` : ''}. maxSessionTimeout of the servers must allow it.`,
      ],
      changes: isCapped && hasExpired ? found.raise('maxSessionTimeout', wantedMs) : [],
      collect: isOfClient
        ? ['the GC log of the client']
        : [
            'the GC log of the client',
            {
              since: '3.5.10',
              text: 'the logs of the servers, with jvm.pause.monitor=true',
              before: 'the logs and the GC logs of the servers',
            },
          ],
    },
  ]
}

export function login(found: Case): readonly Finding[] {
  const causes = found.take('login-failed', 'client-login-failed')
  if (causes.length === 0) return []
  const isTls = causes.every(({ quote }) => quote.includes('handshake'))
  return [
    {
      ...{ kind: 'login', impact: 'errors', certainty: 'likely', causes },
      title: isTls ? 'TLS handshakes fail' : 'Logins fail',
      effects: found.explain(found.around(causes, ['client-dropped', 'client-unconnected'])),
      happened: `${isTls ? 'A handshake' : 'A login'} failed, as logged by ${who(found, causes)}.`,
      cause: isTls
        ? 'A certificate is expired, not trusted or made for another name, or a port check closes the connection early.'
        : 'A password, a keytab or a principal is wrong, or one side does not have SASL.',
      fix: [
        isTls
          ? 'Check the dates, the names and the CA of both certificates. The exception below the line names the reason.'
          : 'Compare the JAAS files of both sides. For Kerberos, check the principal and the clocks.',
      ],
    },
  ]
}

/** After all rules that know why a client lost its server. */
export function clientConnection(found: Case): readonly Finding[] {
  const isLasting = (each: Sighting): boolean => found.next(each, 'given-timeout') === undefined
  const names = found.take('client-unknown-host').filter(isLasting)
  const failures = found.take('client-unconnected', 'client-dropped')
  const lasting = failures.filter(isLasting)
  const causes = [...names, ...lasting]
  if (causes.length === 0) {
    if (failures.length > 0)
      found.notes.push('A client lost its connection and got it back. That is normal when its server restarts.')
    return []
  }
  const isDropped = lasting.every(({ signal }) => signal === 'client-dropped')
  return [
    names.length > 0
      ? {
          ...{ kind: 'unresolved-name', impact: 'errors', certainty: 'certain', causes },
          title: 'A name in the connect string of the client does not resolve',
          happened: `The client found no address for ${listText(subjectsOf(names))}.`,
          cause:
            'The name is misspelled, its container does not run, or the client is in another network or namespace.',
          fix: [
            'Try the name on the machine of the client: getent hosts NAME. Correct the connect string, or start that server.',
          ],
        }
      : {
          ...{ kind: 'client-connection', impact: 'errors', certainty: 'possible', causes },
          title: isDropped ? 'The server closes the connection of the client' : 'The client cannot connect to a server',
          happened: isDropped
            ? 'The connection ended, and the client was not told why.'
            : 'The connection was refused or got no answer.',
          cause: isDropped
            ? 'The server has no quorum, the address of the client is at maxClientCnxns, a request is above jute.maxbuffer, or the server has lost its data. Only its log tells which.'
            : 'No server runs at this address and port, or a firewall is in between. In a container, localhost is the container itself.',
          fix: [
            'On the machine of the client, run zktune doctor --connect with its connect string.',
            'Run zktune doctor with the logs of the servers.',
          ],
          collect: ['the logs of the servers for the same minute'],
        },
  ]
}
