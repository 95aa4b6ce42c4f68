/** Rules about ports and addresses. */
import { isWildcard, isLoopback } from '../../config/zoocfg/host-name.ts'
import { defaultNumber } from '../../config/catalogue/catalogue.ts'
import { allOf, deleted, say, setting } from '../../config/catalogue/instruction.ts'
import { isKnownTo } from '../../config/catalogue/known-since.ts'
import { isPrometheus, listenersOf, portOf, setsPort, freeSecurePort } from './listeners.ts'
import { onKey, type Checks } from './check.ts'
import type { Site } from '../../config/deployment/site.ts'
import type { ServerLine } from '../../config/zoocfg/server-line.ts'
import type { ServerView } from '../../config/deployment/server-view.ts'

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
            ? say`Add ${setting('secureClientPort', freeSecurePort(server))}, or delete ${deleted('secureClientPortAddress')}.`
            : say`Delete ${deleted('secureClientPortAddress')}. TLS also needs ${setting('secureClientPort')}, ${setting('serverCnxnFactory')} and ${setting('ssl.keyStore.location')}.`,
        }
      : null,
  ),
  'no-client-port-at-all': function* (server) {
    const hasPort = setsPort(server, 'clientPort') || setsPort(server, 'secureClientPort')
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
      ? `the AdminServer port ${server.number('admin.serverPort') ?? defaultNumber('admin.serverPort')} is open on every network interface`
      : null,
  ),
  'admin-plain-http': onKey('admin.serverAddress', (server) => {
    const address = server.written('admin.serverAddress')
    const isReachable = server.isTrue('admin.enableServer') && !isLoopback(address ?? '0.0.0.0')
    return isReachable && !server.isTrue('admin.forceHttps') ? 'the AdminServer uses HTTP without TLS' : null
  }),
  'admin-https-without-keystore': function* (server) {
    if (!server.isTrue('admin.enableServer')) return
    const key = ['admin.forceHttps', 'admin.portUnification'].find(
      (each) => isKnownTo(each, server.release) && server.isTrue(each),
    )
    if (key === undefined) return
    const missing = ['ssl.quorum.keyStore.location', 'ssl.quorum.trustStore.location'].filter(
      (store) => server.written(store) === null,
    )
    const what = `${key} is true, but the key store or trust store is not set: ${missing.join(', ')}`
    if (missing.length > 0)
      yield server.at(key, what, {
        mend: say`Set ${allOf(missing.map((store) => setting(store)))}, or delete ${deleted(key)}.`,
      })
  },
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

/** @param own the line of this server; null: unknown, or standalone */
function* clashesOf(server: ServerView, own: ServerLine | null): Iterable<Site> {
  const taken = new Map<number, string>()
  for (const { key, port, memberOf } of listenersOf(server, own)) {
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
