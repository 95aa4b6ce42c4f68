/** Can an unauthenticated client connect? One read of the root on each client port, without certificate and login. */
import { readClientTls } from '../../base/io/client-tls.ts'
import { errnoOf } from '../../base/io/system-error.ts'
import { alertOf } from '../../base/io/tls-error.ts'
import { isKnownTo } from '../../config/catalogue/known-since.ts'
import { exactRelease } from '../../config/catalogue/release.ts'
import type { ServerView } from '../../config/deployment/server-view.ts'
import { adminPortOf } from '../../harness/ensemble/remote/admin-ports.ts'
import { DIRECT } from '../../harness/ensemble/remote/route.ts'
import type { AskOptions, ServerReport } from '../../harness/ensemble/remote/server-report.ts'
import { readRoot, type Attempt } from '../../harness/ensemble/remote/single-request.ts'
import { endpointText, type Endpoint } from '../../protocol/client/connect-string.ts'
import { WireError, wireErrorName } from '../../protocol/wire/wire-error.ts'
import { answerOf, unanswered, type Answer, type TriedPort } from './access-answer.ts'
import { NO_SERVERS, otherPort, unnamedMembers, type OtherPort } from './server-ports.ts'

interface Tried extends TriedPort {
  readonly attempt: Attempt
}

interface TriedServer {
  readonly report: ServerReport
  readonly other: OtherPort
  readonly ports: readonly Tried[]
}

const BY_ERROR: ReadonlyMap<number, TriedPort['outcome']> = new Map([
  [WireError.ok, 'read'],
  [WireError.noAuth, 'session'],
  [WireError.sessionClosedRequireSaslAuth, 'needs-login'],
] as const)

/** @param views the files of these servers, if the user has named them */
export async function askAsStranger(
  reports: readonly ServerReport[],
  ask: AskOptions,
  views: readonly ServerView[],
): Promise<Answer<TriedPort>> {
  if (reports.length === 0) return unanswered(NO_SERVERS)
  const servers = await Promise.all(
    reports.map(async (report): Promise<TriedServer> => {
      const other = otherPort(report, ask.tls === null ? 'secureClientPort' : 'clientPort', reports, views)
      return { report, other, ports: await tryServer(report, other, ask) }
    }),
  )
  const all = servers.flatMap(({ ports }) => ports)
  return answerOf(
    all.map(({ endpoint, hasTls, outcome }) => ({ endpoint, hasTls, outcome })),
    getsIn,
    servers.flatMap(gapsOf),
    [
      servers.some(hasLocalPort) && 'Programs on the machine of a server still reach its plain port, on 127.0.0.1.',
      servers.every(needsLogin) && 'No login was tried. With enforce.auth.schemes=digest, any password counts as one.',
      ...unnamedMembers(reports),
      ...adminServerNotes(reports, ask),
      'Not tried: the AdminServer, JMX and the ports between servers. zktune lint --security checks their settings.',
    ].filter((note) => note !== false),
  )
}

function getsIn({ outcome }: TriedPort): boolean {
  return outcome === 'read' || outcome === 'session'
}

/** A server requires its login on all ports. */
function needsLogin({ ports }: TriedServer): boolean {
  return ports.some(({ outcome }) => outcome === 'needs-login') && !ports.some(getsIn)
}

function hasLocalPort({ other }: TriedServer): boolean {
  return other.kind === 'local' || (other.kind === 'open' && other.isLocal)
}

/** A refusal on one port says nothing about the other client port. */
function gapsOf(server: TriedServer): readonly string[] {
  const { report, other, ports } = server
  const { endpoint, host } = report
  const undecided = ports.filter(({ outcome }) => outcome === 'unknown').map(gapText)
  if (undecided.length > 0 || needsLogin(server) || ports.some(getsIn)) return undecided
  if (report.silence !== null) return [`${endpoint} did not report its other ports. ${report.notes[0]}`]
  if (other.kind === 'unreported')
    return [
      `${endpoint} can also have a plain port. Add conf to 4lw.commands.whitelist, or specify the AdminServer with --admin-port.`,
    ]
  if (other.kind === 'elsewhere') return [`${endpoint} also has port ${other.port}. Ask it without a forward.`]
  if (other.kind !== 'open' || other.isLocal || !ports.some(({ outcome }) => outcome === 'closed')) return []
  return [
    `${endpoint} also has port ${other.endpoint.port}, on another address than ${host}. Specify that address in --from. If it is 127.0.0.1, add --from with the configuration of the server.`,
  ]
}

/** Source: Commands.SnapshotCommand and RestoreCommand, which check only the ACL of the root. */
function adminServerNotes(reports: readonly ServerReport[], ask: AskOptions): readonly string[] {
  // A forward also reaches a port on the loopback address.
  const open = ask.route === undefined ? reports.filter(({ hasAdminServer }) => hasAdminServer) : []
  if (open.length === 0) return []
  const hasData = open.some(({ version, properties }) => {
    const release = exactRelease(version?.split('-')[0] ?? '')
    const hasCommand = release === null || isKnownTo('admin.snapshot.enabled', release)
    return hasCommand && properties?.get('zookeeper.admin.snapshot.enabled') !== 'false'
  })
  const addresses = open.map((report) => endpointText({ host: report.host, port: adminPortOf(report, ask) ?? 0 }))
  const places = [...new Set(addresses)].join(', ')
  const data = hasData ? ' Anyone can download all data there, unless the root znode has an ACL.' : ''
  return [`The AdminServer answers without a login on ${places}.${data} Fix: Set admin.serverAddress=127.0.0.1.`]
}

async function tryServer(
  report: ServerReport,
  other: OtherPort,
  { tls, timeoutMs, route = DIRECT }: AskOptions,
): Promise<readonly Tried[]> {
  const serves = report.silence === null
  const anonymous = readClientTls({})
  const tryPort = async (endpoint: Endpoint, hasTls: boolean): Promise<Tried> => {
    const attempt = await route(endpoint, (at) => readRoot(at, hasTls ? anonymous : null, timeoutMs)).catch(
      (cause: Error): Attempt => ({ kind: 'failed', cause }),
    )
    const isNamed = endpoint.port === report.port
    const outcome = outcomeOf(attempt, {
      isOtherPort: serves && !isNamed,
      takesCertificate: serves && isNamed && Boolean(tls?.identity),
    })
    return { endpoint: endpointText(endpoint), hasTls, outcome, attempt }
  }
  const endpoint = { host: report.host, port: report.port }
  const usesTls = tls !== null
  const named = await tryPort(endpoint, usesTls)
  if (other.kind === 'open') return [named, await tryPort(other.endpoint, !usesTls)]
  // The port can take both ways, or only the other one.
  const isOpenQuestion = usesTls
    ? named.outcome === 'needs-certificate' && other.kind === 'unreported'
    : !serves && named.outcome === 'unknown'
  const second = isOpenQuestion ? await tryPort(endpoint, !usesTls) : null
  if (second === null || second.outcome === 'unknown') return [named]
  return named.attempt.kind === 'closed' ? [second] : [named, second]
}

/** Only an answer of the server is a refusal. A closed connection also comes from a limit, or from a lost quorum. */
function outcomeOf(
  attempt: Attempt,
  known: { readonly isOtherPort: boolean; readonly takesCertificate: boolean },
): TriedPort['outcome'] {
  if (attempt.kind === 'reply') return BY_ERROR.get(attempt.error) ?? 'unknown'
  if (attempt.kind !== 'failed') return 'unknown'
  if (known.isOtherPort && errnoOf(attempt.cause) === 'ECONNREFUSED') return 'closed'
  const alert = alertOf(attempt.cause)
  // TLS 1.2 has the same alert for a missing certificate and for a missing cipher suite.
  const isRefusal =
    alert === 'CERTIFICATE_REQUIRED' ||
    alert === 'BAD_CERTIFICATE' ||
    (alert === 'HANDSHAKE_FAILURE' && known.takesCertificate)
  return isRefusal ? 'needs-certificate' : 'unknown'
}

function gapText({ endpoint, attempt }: Tried): string {
  return `${endpoint}: ${attemptText(attempt)}. That does not show that the server refuses the client. Check that the server serves, and add --tls-ca and --tls-cert for a TLS port.`
}

function attemptText(attempt: Attempt): string {
  switch (attempt.kind) {
    case 'reply':
      return `the read failed with ${wireErrorName(attempt.error)}`
    case 'failed':
      return `the connection failed (${alertOf(attempt.cause) ?? errnoOf(attempt.cause) ?? attempt.cause.message})`
    case 'closed':
      return 'the connection ended without an answer'
    case 'timeout':
      return 'no answer came in time'
  }
}
