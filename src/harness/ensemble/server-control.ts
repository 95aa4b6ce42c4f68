import { rmSync } from 'node:fs'
import { connect } from 'node:net'
import { dirname, join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { ZktuneError } from '../../base/kernel/errors.ts'
import type { ProbeKind } from '../../engine/process/server-probe.ts'
import { allServing, type WaitOptions } from './all-serving.ts'
import { fillDisk } from './disk-filler.ts'
import type { DiskDisturbance, ServerControl, ServerFootprint, ServerReturn } from './ensemble.ts'
import type { LinkRelays } from './link-relay.ts'
import type { LocalServer } from './local-server.ts'
import type { ServerProcess } from './local-process.ts'
import { askAll } from './local-server.ts'
import { ProcessPauses } from './process-pauses.ts'
import { flushSnapshotsOf, footprintOf } from './server-footprint.ts'
import { pollPauseMs } from './poll-pause.ts'
import { delaySyncs } from './slow-syncs.ts'

const STOP_DEADLINE_MS = 5_000
const LISTEN_POLL_MS = 5

/** How to start the servers of an ensemble. */
interface StartOptions {
  /** Subfolder of dataDir with the engine's data. */
  readonly dataFolder: string
  readonly relays: LinkRelays
  readonly launch: (server: LocalServer) => ServerProcess
  /** Called when a process was replaced. */
  readonly onStarted: () => void
}

/** Stops and starts the servers of a local ensemble. Each keeps its folders, ports and configuration. */
export class LocalServerControl implements ServerControl {
  readonly #servers: readonly LocalServer[]
  readonly #options: StartOptions
  readonly #stopRequested = new Set<ServerProcess>()
  readonly #pauses = new Map<number, ProcessPauses>()

  constructor(servers: readonly LocalServer[], options: StartOptions) {
    this.#servers = servers
    this.#options = options
  }

  /** @returns whether `stop` was called for this process */
  wasStopRequested(server: ServerProcess): boolean {
    return this.#stopRequested.has(server)
  }

  async stop(id: number): Promise<void> {
    const { process: server } = this.#serverOf(id)
    this.#stopRequested.add(server)
    await server.stop(STOP_DEADLINE_MS)
  }

  async kill(id: number): Promise<void> {
    const { process: server } = this.#serverOf(id)
    this.#stopRequested.add(server)
    server.killNow()
    await server.exited
  }

  isRunning(id: number): Promise<boolean> {
    return Promise.resolve(this.#serverOf(id).process.isAlive)
  }

  probe(id: number, kind: ProbeKind): Promise<number> {
    return this.#serverOf(id).process.probe(kind)
  }

  footprint(id: number): Promise<ServerFootprint> {
    const { process: server, paths } = this.#serverOf(id)
    return footprintOf(server.pid, paths, this.#options.dataFolder)
  }

  flushSnapshots(id: number): Promise<void> {
    return flushSnapshotsOf(this.#serverOf(id).paths, this.#options.dataFolder)
  }

  ask(word: string, timeoutMs: number): Promise<ReadonlyMap<number, string>> {
    return askAll(this.#servers, word, timeoutMs)
  }

  allowExit(id: number): void {
    this.#stopRequested.add(this.#serverOf(id).process)
  }

  pause(id: number): Promise<void> {
    const { process: server } = this.#serverOf(id)
    if (server.isAlive && !this.#pauses.has(id)) this.#pauses.set(id, new ProcessPauses([server.pid]))
    this.#pauses.get(id)?.pauseAll()
    return Promise.resolve()
  }

  resume(id: number): Promise<void> {
    this.#pauses.get(id)?.[Symbol.dispose]()
    this.#pauses.delete(id)
    return Promise.resolve()
  }

  async slowDisk(id: number, delayMs: number): Promise<DiskDisturbance> {
    return await delaySyncs(this.#serverOf(id).process.pid, delayMs)
  }

  async fillDisk(id: number): Promise<DiskDisturbance> {
    const { dataDir, dataLogDir } = this.#serverOf(id).paths
    return await fillDisk(dirname(dataLogDir ?? dataDir))
  }

  disturbLink(one: number, other: number, delayMs: number): () => void {
    const link = this.#options.relays.linkBetween(one, other)
    if (link === null) throw new RangeError(`there is no relay between the servers ${one} and ${other}`)
    return link.disturb(delayMs)
  }

  loseData(id: number): Promise<void> {
    const { paths } = this.#stopped(id)
    const folders = [paths.dataDir, ...(paths.dataLogDir === null ? [] : [paths.dataLogDir])]
    // The server gets no file `initialize`, so it must not vote before it has received the data, see
    // `RunFolders.write`.
    for (const folder of folders) rmSync(join(folder, this.#options.dataFolder), { recursive: true, force: true })
    return Promise.resolve()
  }

  async start(id: number, patience: WaitOptions): Promise<ServerReturn> {
    const server = this.#stopped(id)
    const { launch, onStarted } = this.#options
    const startMs = performance.now()
    server.process = launch(server)
    onStarted()
    const listening = listeningMs(server)
    await allServing([server], patience)
    const endMs = performance.now()
    const listenedMs = Math.min(endMs, (await listening) ?? endMs)
    return { startMs: listenedMs - startMs, syncMs: endMs - listenedMs }
  }

  untilServing(patience: WaitOptions): Promise<void> {
    return allServing(this.#servers, patience)
  }

  #serverOf(id: number): LocalServer {
    const server = this.#servers.find(({ paths }) => paths.id === id)
    if (server === undefined) throw new RangeError(`there is no server ${id}`)
    return server
  }

  #stopped(id: number): LocalServer {
    const server = this.#serverOf(id)
    if (!server.process.isAlive) return server
    throw new ZktuneError('UsageConflict', {
      where: `server ${id}`,
      what: 'the server is running',
      mend: 'Stop the server first.',
    })
  }
}

/**
 * @returns when the client port accepted the first connection, by `performance.now()`; null when the process ended
 * earlier
 */
export async function listeningMs({ host, clientPort, process: server }: LocalServer): Promise<number | null> {
  const sinceMs = performance.now()
  while (server.isAlive) {
    if (await acceptsConnections(host, clientPort)) return performance.now()
    await delay(pollPauseMs(sinceMs, LISTEN_POLL_MS))
  }
  return null
}

function acceptsConnections(host: string, port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host, port })
    socket.once('connect', () => {
      socket.destroy()
      resolve(true)
    })
    socket.once('error', () => resolve(false))
  })
}
