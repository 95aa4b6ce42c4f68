import { RealClock } from '../../base/io/real-clock.ts'
import { RealDisk } from '../../base/io/real-disk.ts'
import { RealEntropy } from '../../base/io/real-entropy.ts'
import { RealHost } from '../../base/io/real-host.ts'
import { RealHttp } from '../../base/io/real-http.ts'
import { RealNetwork } from '../../base/io/real-network.ts'
import { SlowedDisk } from '../../base/io/slowed-disk.ts'
import type { DiskModel } from '../../base/kernel/disk-model.ts'
import { HttpServers } from '../server/admin/http-servers.ts'
import type { ServerSettings } from '../server/settings.ts'
import { ZooServer } from '../server/zoo-server.ts'
import { tlsOptionsOf } from './client-tls.ts'
import { withoutLeftoverFlag } from './leftover-flag.ts'
import { peerTlsOf } from './peer-tls.ts'
import { removePidFile, writePidFile } from './pid-file.ts'
import type { RunnableServer, ServerHooks } from './run-server.ts'
import { watchStores } from './store-watch.ts'

/**
 * HTTP starts after the server has begun to serve clients, which speeds up its startup, but at the latest after this
 * time.
 */
const HTTP_START_MS = 1_000

/**
 * Starts one built-in server in this process, with the real disk and network.
 * @param onNote receives each line of the server's log
 * @param slowDisk the disk to emulate; null: none
 * @throws ZktuneError ForeignData, DamagedFile or DiskFailed
 */
export function startServer(
  settings: ServerSettings,
  hooks: ServerHooks & { readonly onNote: (note: string) => void },
  slowDisk: DiskModel | null = null,
): RunnableServer {
  const world = {
    clock: new RealClock(),
    disk: slowDisk === null ? new RealDisk() : new SlowedDisk(slowDisk),
    network: new RealNetwork(),
    entropy: new RealEntropy(),
    host: new RealHost(),
  }
  const server = new ZooServer(withoutLeftoverFlag(settings, hooks.onNote), world, {
    onListening: ({ plain, secure }) => {
      if (plain !== null) hooks.onNote(`listening for clients on ${settings.clientHost}:${plain}`)
      if (secure !== null) hooks.onNote(`listening for clients with TLS on ${settings.secureClient?.host}:${secure}`)
      // HTTP must also be available while the server has no quorum, so that administrators can find the reason.
      world.clock.setTimer(HTTP_START_MS, () => httpServers.start())
    },
    onServing: (isServing, mode) => {
      hooks.onNote(isServing ? `serving as ${mode}` : 'not serving')
      if (!isServing) return
      hooks.onServing(mode)
      httpServers.start()
    },
    onFatal: (error) => hooks.onFatal(error),
    onWaiting: (text) => hooks.onWaiting?.(text),
    onNote: hooks.onNote,
    onApplied: null,
  })
  const httpServers = new HttpServers({ facts: server.admin, http: new RealHttp(), onNote: hooks.onNote })
  noteMissingUsers(settings, hooks.onNote)
  writePidFile(settings.dataDir)
  server.start()
  const endsOfWatches = reloadOnChange(settings, server, hooks.onNote)
  return {
    takeSnapshot: () => new Promise((resolve) => server.takeSnapshot(resolve)),
    purge: () => server.purge(),
    stop: () =>
      new Promise((resolve) => {
        for (const end of endsOfWatches) end()
        httpServers.stop(() => {
          server.stop(() => {
            removePidFile(settings.dataDir)
            resolve()
          })
        })
      }),
  }
}

/** A JAAS file may be for servers or other programs only, so this is no error. */
function noteMissingUsers({ saslUsers, peerSasl, security }: ServerSettings, onNote: (note: string) => void): void {
  const { loginFile, section } = security.sasl
  if (loginFile === null || saslUsers !== null || peerSasl !== null) return
  onNote(`${loginFile.value} has no section "${section}", so clients cannot log in with SASL`)
}

/** Reloads the TLS key and trust stores when their files change. @returns what stops each watch */
function reloadOnChange(
  { secureClient, tls, peerTls, peers }: ServerSettings,
  server: ZooServer,
  onNote: (note: string) => void,
): (() => void)[] {
  const noting = (of: string, reload: () => void) => (): void => {
    try {
      reload()
      onNote(`reloaded keys and certificates; new ${of} connections use them`)
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error)
      onNote(`cannot reload keys and certificates, so the previous ones stay in use: ${reason}`)
    }
  }
  const ends: (() => void)[] = []
  if (secureClient !== null && tls.reloadsCertificates) {
    const reload = noting('client', () => server.setTls(tlsOptionsOf(tls)))
    ends.push(watchStores(tls, reload))
  }
  const between = peers.tls
  if (peerTls !== null && between?.reloadsCertificates === true) {
    const reload = noting('server', () => server.setPeerTls(peerTlsOf(between)))
    ends.push(watchStores(between, reload))
  }
  return ends
}
