import { cgroupThrottling } from '../../base/io/cgroup.ts'
import { fileText } from '../../base/io/file-text.ts'
import { memoryBytesOf, processTotals, threadTimes } from '../../base/io/process-totals.ts'
import { endProcess, signalProcess } from '../../base/io/signal-process.ts'
import { withoutPaths } from '../state/hidden-paths.ts'
import { compilationMs } from './apache/jvm-counters.ts'
import { isSilentLeader } from './apache/silent-leader.ts'
import { askAll, byServerId } from './local-server.ts'
import { sortedByTime, serverEvents } from './server-event.ts'
import type { EnsembleTls } from './run-certificates.ts'
import type { EnsembleSasl } from './run-users.ts'
import type { Ensemble, RunningServer, ServerUse } from './ensemble.ts'
import { countersById } from './server-figures.ts'
import type { LocalEngine } from './local-engine.ts'
import { askRole, askServer, LOCAL_ASK_TIMEOUT_MS } from './four-letter-word.ts'
import { readPidFile } from '../../engine/process/pid-file.ts'
import type { LocalServer } from './local-server.ts'
import type { LocalServerControl } from './server-control.ts'
import { ZktuneError } from '../../base/kernel/errors.ts'

const STOP_DEADLINE_MS = 5_000

/** A server on this machine. All of its properties are known. */
export interface LocalRunningServer extends RunningServer {
  readonly pid: number
  readonly dataDir: string
  readonly config: string
  readonly restartCommand: string
}

/** An ensemble on this machine, with one child process per server. */
export interface LocalEnsemble extends Ensemble {
  readonly kind: 'builtin' | 'apache'
  /** Files with the SASL login of the run, for other clients; null without SASL. */
  readonly saslFiles: EnsembleSasl['files'] | null
  readonly tls: EnsembleTls | null
  /** Folder with the configurations, and by default the data, of the run. */
  readonly folder: string
  readonly control: LocalServerControl
  servers(): Promise<readonly LocalRunningServer[]>
}

/** The methods that read the state of the servers. @param hasUserData the logs and events then have no paths */
export function serverReadings(
  engine: LocalEngine,
  servers: readonly LocalServer[],
  hasUserData: boolean,
): Pick<LocalEnsemble, 'servers' | 'events' | 'counters' | 'logs' | 'usage'> {
  const shown = (text: string): string => (hasUserData ? withoutPaths(text) : text)
  return {
    servers: () => Promise.all(servers.map((server) => describe(server, engine))),
    async events() {
      const perServer = servers.map(async ({ paths }) => serverEvents(paths.id, await engine.eventsOf(paths)))
      const events = (await Promise.all(perServer)).flat()
      return sortedByTime(events.map((event) => ({ ...event, detail: shown(event.detail) })))
    },
    counters: async () => countersById(await askAll(servers, 'mntr', LOCAL_ASK_TIMEOUT_MS)),
    logs: () => byServerId(servers, async ({ paths }) => shown(await fileText(paths.output))),
    usage: () => byServerId(servers, (server) => useOf(server, engine.kind === 'apache')),
  }
}

async function useOf(server: LocalServer, hasJvm: boolean): Promise<ServerUse> {
  const pid = pidOf(server)
  const totals = processTotals(pid)
  const compiledMs = hasJvm ? compilationMs(pid) : null
  return {
    pid,
    ...totals,
    ...(totals.cpuSeconds === null && server.process.isAlive && (await server.process.cpuTime())),
    memoryBytes: memoryBytesOf(pid),
    compilationMs: compiledMs,
    threads: threadTimes(pid),
    throttling: cgroupThrottling(),
  }
}

async function describe(server: LocalServer, engine: LocalEngine): Promise<LocalRunningServer> {
  const { paths, host, clientPort, adminPort, gatewayPort } = server
  const role = await askRole({ host, port: clientPort }, LOCAL_ASK_TIMEOUT_MS, server.tls)
  return {
    id: paths.id,
    pid: pidOf(server),
    role: role === 'down' && server.process.isAlive && (await isSilentLeader(paths)) ? 'leader' : role,
    host,
    clientPort,
    adminPort,
    gatewayPort,
    dataDir: paths.dataDir,
    config: paths.config,
    restartCommand: engine.restartCommand(server),
  }
}

/** A killed server may have been restarted manually. The server's pid file then contains the new pid. */
function pidOf(server: LocalServer): number {
  if (server.process.isAlive) return server.process.pid
  return readPidFile(server.paths.dataDir) ?? server.process.pid
}

export async function stopServer(server: LocalServer): Promise<void> {
  if (server.process.isAlive) return await server.process.stop(STOP_DEADLINE_MS)
  // A manually restarted server uses folders that are about to be removed, so it must stop as well.
  const pid = readPidFile(server.paths.dataDir)
  if (pid !== null && (await isListening(server))) await endProcess(pid, () => signalProcess(pid, 0), STOP_DEADLINE_MS)
}

/**
 * @returns whether a server listens on the client port. It need not serve clients: the others are stopping, and without
 * a leader none does
 */
async function isListening(server: LocalServer): Promise<boolean> {
  try {
    const address = { host: server.host, port: server.clientPort }
    return (await askServer(address, 'srvr', LOCAL_ASK_TIMEOUT_MS, server.tls)) !== ''
  } catch (error) {
    if (error instanceof ZktuneError) return error.code === 'Timeout'
    throw error
  }
}
