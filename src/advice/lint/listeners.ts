/** The ports that a server opens, according to its files. */
import { isKnownTo } from '../../config/catalogue/known-since.ts'
import { isBefore, type Release } from '../../config/catalogue/release.ts'
import type { ServerView } from '../../config/deployment/server-view.ts'
import { boundAddress } from '../../config/zoocfg/host-name.ts'
import { javaLong } from '../../config/zoocfg/java-number.ts'
import type { ServerLine } from '../../config/zoocfg/server-line.ts'

export interface Listener {
  readonly kind: 'client' | 'peer' | 'admin' | 'metrics'
  /** The setting, or a description of the port in a server line. */
  readonly key: string
  readonly port: number
  /** Null: every address. */
  readonly address: string | null
  /** The key of the server line that sets the port; null if `key` is a setting of zoo.cfg. */
  readonly memberOf: string | null
  readonly isForElections?: true
}

const PROMETHEUS = 'PrometheusMetricsProvider'
/** From this release on, client port 0 means any free port; before, it means "not set". */
const FREE_PORT: Release = { major: 3, minor: 9 }

/**
 * The listeners whose settings are known.
 *
 * @param own the line of this server; null: unknown, or standalone
 */
export function listenersOf(server: ServerView, own: ServerLine | null): readonly Listener[] {
  const setting = (kind: Listener['kind'], key: string, addressKey: string | null, isOn = () => true): Listener[] => {
    const read = (): number | null => {
      const fallback = server.defaultOf(key)
      const port = server.written(key) === null && typeof fallback === 'number' ? fallback : portOf(server, key)
      return isOn() ? port : null
    }
    const [port, address] = server.detail(() => [read(), addressKey && server.written(addressKey)] as const) ?? [null]
    const bound = kind === 'client' ? boundAddress(address ?? null) : (address ?? null)
    return port === null || port <= 0 ? [] : [{ kind, key, port, address: bound, memberOf: null }]
  }
  return [
    ...setting('client', 'clientPort', 'clientPortAddress'),
    ...setting('client', 'secureClientPort', 'secureClientPortAddress'),
    ...setting('peer', 'observerMasterPort', null, () => server.isDistributed),
    ...setting('admin', 'admin.serverPort', 'admin.serverAddress', () => server.isTrue('admin.enableServer')),
    ...setting('metrics', 'metricsProvider.httpPort', 'metricsProvider.httpHost', () => isPrometheus(server)),
    ...(own === null ? [] : listenersInLine(server, own)),
  ]
}

/** The usual port for TLS, or the next one that the file does not use. */
export function freeSecurePort(server: ServerView): number {
  const lines = server.detail(() => server.members.servers) ?? []
  const used = new Set(
    [null, ...lines].flatMap((line) => server.detail(() => listenersOf(server, line)) ?? []).map(({ port }) => port),
  )
  let port = 2281
  while (used.has(port)) port++
  return port
}

function* listenersInLine(server: ServerView, own: ServerLine): Iterable<Listener> {
  const memberOf = `server.${own.id}`
  for (const [part, setting, key] of [
    [own.client, 'clientPort', 'the client port'],
    [own.secureClient, 'secureClientPort', 'the TLS client port'],
  ] as const) {
    if (part !== null && part.port > 0 && !setsPort(server, setting))
      yield { kind: 'client', key, port: part.port, address: part.host, memberOf }
  }
  if (!server.isDistributed) return
  for (const { host, quorumPort, electionPort } of own.endpoints) {
    yield { kind: 'peer', key: 'the quorum port', port: quorumPort, address: host, memberOf }
    yield { kind: 'peer', key: 'the election port', port: electionPort, address: host, memberOf, isForElections: true }
  }
}

/** Whether the setting opens a port. */
export function setsPort(server: ServerView, key: 'clientPort' | 'secureClientPort'): boolean {
  return server.line(key) !== null && !(portOf(server, key) === 0 && isBefore(server.release, FREE_PORT))
}

export function portOf(server: ServerView, key: string): number | null {
  return javaLong(server.written(key) ?? '')
}

export function isPrometheus(server: ServerView): boolean {
  const key = 'metricsProvider.className'
  return isKnownTo(key, server.release) && (server.written(key) ?? '').endsWith(PROMETHEUS)
}
