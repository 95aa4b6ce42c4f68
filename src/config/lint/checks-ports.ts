/** Rules about ports and addresses. */
import { javaLong } from '../zoocfg/java-number.ts'
import { onKey } from './check.ts'
import type { Checks } from './check.ts'
import { isLoopback } from './checks-members.ts'
import type { Site } from '../deployment/site.ts'
import type { ServerLine } from '../zoocfg/server-line.ts'
import type { ServerView } from '../deployment/server-view.ts'

const PROMETHEUS = 'PrometheusMetricsProvider'

export const PORT_CHECKS: Checks = {
  'client-address-without-port': onKey('clientPortAddress', (server) =>
    server.line('clientPortAddress') !== null && server.line('clientPort') === null
      ? 'clientPortAddress is set, but clientPort is not'
      : null,
  ),
  'client-port-zero-pre-310': onKey('clientPort', (server) =>
    server.line('clientPortAddress') !== null && portOf(server, 'clientPort') === 0
      ? 'clientPortAddress is set, but clientPort is 0'
      : null,
  ),
  'secure-address-without-port': onKey('secureClientPortAddress', (server) =>
    server.line('secureClientPortAddress') !== null && server.line('secureClientPort') === null
      ? {
          what: 'secureClientPortAddress is set, but secureClientPort is not',
          mend: isReadyForTls(server)
            ? 'Add secureClientPort=2281, or delete secureClientPortAddress.'
            : 'Delete secureClientPortAddress. TLS also needs secureClientPort, serverCnxnFactory and ssl.keyStore.location.',
        }
      : null,
  ),
  'no-client-port-at-all': function* (server) {
    const hasPort = ['clientPort', 'secureClientPort'].some((key) => server.line(key) !== null)
    if (hasPort || server.possibleLines.some(({ client, secureClient }) => client !== null || secureClient !== null))
      return
    yield server.at('clientPort', 'no client port is set')
  },
  'clientport-equals-secureport': onKey('secureClientPort', (server) => {
    const secure = portOf(server, 'secureClientPort')
    return secure !== null && secure > 0 && secure === portOf(server, 'clientPort')
      ? `clientPort and secureClientPort are both ${secure}`
      : null
  }),
  'port-clash-same-host': function* (server) {
    // Without myid, this can be any of the servers. A clash is certain if each of them would have one.
    const possible = server.ownLine === null && server.isDistributed ? server.members.servers : [server.ownLine]
    const clashes = possible.map((own) => [...clashesOf(server, own)])
    if (clashes.every((sites) => sites.length > 0)) yield* clashes[0] ?? []
  },
  'prometheus-port-required-310': onKey('metricsProvider.className', (server) =>
    isPrometheus(server) && ['httpPort', 'httpsPort'].every((name) => server.line(`metricsProvider.${name}`) === null)
      ? 'neither metricsProvider.httpPort nor metricsProvider.httpsPort is set'
      : null,
  ),
  'prometheus-workers-ignored-310': function* (server) {
    for (const key of server.each(['metricsProvider.numWorkerThreads', 'metricsProvider.maxQueueSize'])) {
      if (server.line(key) !== null) yield server.at(key, `${key} is set`)
    }
  },
  'metrics-open-everywhere': onKey('metricsProvider.className', (server) =>
    isPrometheus(server) && server.line('metricsProvider.httpHost') === null
      ? 'the metrics port is open on every network interface'
      : null,
  ),
  'admin-open-everywhere': onKey('admin.serverAddress', (server) =>
    server.isTrue('admin.enableServer') && isWildcard(server.written('admin.serverAddress'))
      ? `the AdminServer port ${server.number('admin.serverPort') ?? 8_080} is open on every network interface`
      : null,
  ),
  'admin-plain-http': onKey('admin.serverAddress', (server) => {
    const address = server.written('admin.serverAddress')
    const isReachable = server.isTrue('admin.enableServer') && !isLoopback(address ?? '0.0.0.0')
    return isReachable && !server.isTrue('admin.forceHttps') ? 'the AdminServer uses HTTP without TLS' : null
  }),
  'backlog-above-somaxconn': onKey('clientPortListenBacklog', (server) => {
    const backlog = server.number('clientPortListenBacklog')
    const somaxconn = server.files.host?.somaxconn ?? null
    return backlog !== null && somaxconn !== null && backlog > somaxconn
      ? `clientPortListenBacklog is ${backlog}, but net.core.somaxconn is only ${somaxconn}`
      : null
  }),
}

function isReadyForTls(server: ServerView): boolean {
  const hasNetty = (server.written('serverCnxnFactory') ?? '').includes('Netty')
  return hasNetty && server.written('ssl.keyStore.location') !== null
}

interface ListenerKey {
  readonly key: string
  readonly port: number
  /** The key of the server line that sets the port; null if `key` is a setting of zoo.cfg. */
  readonly memberOf: string | null
}

/** @param own the line of this server; null: unknown, or standalone */
function* clashesOf(server: ServerView, own: ServerLine | null): Iterable<Site> {
  const taken = new Map<number, string>()
  for (const { key, port, memberOf } of listeners(server, own)) {
    const other = taken.get(port)
    // The rule clientport-equals-secureport reports these two.
    const isReported = key === 'secureClientPort' && other === 'clientPort'
    if (other === undefined) taken.set(port, key)
    else if (!isReported && other !== key) {
      const what = `${other} and ${key} both use port ${port}`
      yield memberOf === null ? server.at(key, what) : server.atMember(memberOf, what)
    }
  }
}

/** The ports that this server opens, according to its files. */
function* listeners(server: ServerView, own: ServerLine | null): Iterable<ListenerKey> {
  const keys = ['clientPort', 'secureClientPort']
  if (server.isDistributed) keys.push('observerMasterPort')
  if (server.isTrue('admin.enableServer')) keys.push('admin.serverPort')
  if (isPrometheus(server)) keys.push('metricsProvider.httpPort')
  for (const key of keys) {
    const port = server.written(key) === null ? server.defaultOf(key) : portOf(server, key)
    if (typeof port === 'number' && port > 0) yield { key, port, memberOf: null }
  }
  if (own === null || !server.isDistributed) return
  const memberOf = `server.${own.id}`
  const { client, secureClient } = own
  if (client !== null && client.port > 0 && server.line('clientPort') === null)
    yield { key: 'the client port', port: client.port, memberOf }
  if (secureClient !== null && secureClient.port > 0 && server.line('secureClientPort') === null)
    yield { key: 'the TLS client port', port: secureClient.port, memberOf }
  for (const { quorumPort, electionPort } of own.endpoints) {
    yield { key: 'the quorum port', port: quorumPort, memberOf }
    yield { key: 'the election port', port: electionPort, memberOf }
  }
}

export function isPrometheus(server: ServerView): boolean {
  return (server.written('metricsProvider.className') ?? '').endsWith(PROMETHEUS)
}

export function isWildcard(address: string | null): boolean {
  return address === null || ['', '0.0.0.0', '::', '[::]'].includes(address)
}

function portOf(server: ServerView, key: string): number | null {
  return javaLong(server.written(key) ?? '')
}
