/** Writes the files of the servers, starts their processes and watches them. */
import { hostPortText } from '../../config/zoocfg/server-line.ts'
import { allServing, interrupted } from './all-serving.ts'
import type { EnsembleNetwork } from './ensemble-network.ts'
import { READY_TIMEOUT_MS, APACHE_READY_TIMEOUT_MS, type EnsembleOptions } from './ensemble-options.ts'
import { stoppingOnce } from './ensemble.ts'
import type { LocalEngine } from './local-engine.ts'
import { type LocalEnsemble, serverReadings, stopServer } from './local-ensemble.ts'
import type { Exit, ServerProcess } from './local-process.ts'
import type { LocalServer } from './local-server.ts'
import type { RunFolders, ServerPaths } from './run-folders.ts'
import { withRunUsers } from './run-users.ts'
import {
  hasAdminServer,
  hasPeerTls,
  LOOPBACK,
  serverConfig,
  type ServerPorts,
  type ConfigLine,
} from './server-config.ts'
import { LocalServerControl } from './server-control.ts'
import { portsOf } from './server-ports.ts'
import { boundDiskUse } from './disk-bound.ts'

export async function startServers(
  folders: RunFolders,
  network: EnsembleNetwork,
  given: readonly ConfigLine[],
  options: EnsembleOptions,
  engine: LocalEngine,
  isKept: boolean,
): Promise<LocalEnsemble> {
  const { ports, voters, relays, certificates, sasl } = network
  const settings =
    sasl === null
      ? given
      : withRunUsers(given, sasl, engine.kind, options.sasl === true ? 'clients' : (options.saslUse ?? 'servers'))
  const tls = (options.tls ?? 'none') === 'none' ? null : (certificates?.clients ?? null)
  const stores = { clients: tls, peers: hasPeerTls(settings) ? (certificates?.peers ?? null) : null }
  /** Ports as seen from this server: relay ports where it has links. */
  const portsSeenFrom = (paths: ServerPaths): readonly ServerPorts[] => {
    if (!engine.hasRelayPortsInConfig) return ports
    return ports.map((own, index) => ({ ...own, ...relays.relayPortsOf(paths.id).get(index + 1) }))
  }
  folders.write((paths) =>
    serverConfig(paths, { ports: portsSeenFrom(paths), voters }, engine.inZooCfg(settings), stores),
  )
  await engine.prepare()
  if (options.signal?.aborted === true) throw interrupted()

  const started: LocalServer[] = []
  // Runs at every exit of this process except SIGKILL. After a SIGKILL the servers detect that their parent is gone.
  const onProcessExit = (): void => {
    for (const { process: server } of started) server.killNow()
    if (!isKept) folders.removeNow()
  }
  const launch = ({ paths, ...server }: Omit<LocalServer, 'process'>): ServerProcess => {
    // The first server also removes the folders with secrets if this process ends without doing so.
    const isFirst = paths.id === folders.servers[0]?.id
    const secrets = [certificates, sasl].flatMap((made) => (made === null || !isFirst ? [] : [made.folder]))
    const orphanRemoves = [...paths.ownFolders, ...secrets]
    return engine.start({
      ...server,
      paths,
      settings,
      orphanRemoves: [...(isKept ? [] : orphanRemoves), ...(isFirst ? (options.orphanRemoves ?? []) : [])],
      onWaiting: (text) => options.onServerWaiting?.(paths.id, text),
    })
  }
  const noteServers = (): void => folders.noteServers(started.map(({ process: server }) => server.pid))
  process.on('exit', onProcessExit)
  const startedMs = performance.now()
  try {
    for (const paths of folders.servers) {
      const { host = LOOPBACK, client: clientPort, admin, gateway: gatewayPort } = portsOf(ports, paths)
      const adminPort = hasAdminServer(settings) ? admin : null
      const relayPorts = relays.relayPortsOf(paths.id)
      const [disk = options.disk ?? null] = options.serverDisks?.slice(paths.id - 1) ?? []
      const server = { paths, host, clientPort, tls: tls?.client ?? null, adminPort, gatewayPort, relayPorts, disk }
      started.push({ ...server, process: launch(server) })
    }
    noteServers()
    await allServing(started, {
      timeoutMs: options.readyTimeoutMs ?? (engine.kind === 'apache' ? APACHE_READY_TIMEOUT_MS : READY_TIMEOUT_MS),
      signal: options.signal,
    })
  } catch (error) {
    await Promise.all(started.map(({ process: server }) => server.stop(0)))
    process.off('exit', onProcessExit)
    throw error
  }
  const bootMs = performance.now() - startedMs

  let isStopping = false
  const control = new LocalServerControl(started, {
    dataFolder: engine.dataFolder,
    relays,
    launch: (server) => {
      const again = launch(server)
      watch(again)
      return again
    },
    onStarted: noteServers,
  })
  const watch = (server: ServerProcess): void => {
    void server.exited.then(({ code, signal }: Exit) => {
      if (!isStopping && !control.wasStopRequested(server)) options.onServerExit?.(server.id, code, signal)
    })
  }
  for (const server of started) {
    watch(server.process)
    if (server.adminPort !== null && !(await engine.hasAdminServer(server.paths))) server.adminPort = null
  }
  const endBound = options.boundsDisk === true && !isKept ? boundDiskUse(started, engine.dataFolder) : null
  const login = options.sasl === true ? sasl : null
  return {
    kind: engine.kind,
    get software() {
      return engine.software
    },
    get jvms() {
      return engine.jvms
    },
    hosts: started.map(({ host, clientPort }) => hostPortText({ host, port: clientPort })).join(','),
    chroot: '',
    bootMs,
    folder: folders.run,
    tls,
    digest: options.copyLogin ?? null,
    sasl: login?.login ?? null,
    saslFiles: login?.files ?? null,
    control,
    ...serverReadings(engine, started, options.hasUserData ?? false),
    ...stoppingOnce(async () => {
      isStopping = true
      endBound?.()
      await Promise.all(started.map(stopServer))
      await engine.close()
      relays.close()
      process.off('exit', onProcessExit)
      if (!isKept) folders.removeNow()
    }),
  }
}
