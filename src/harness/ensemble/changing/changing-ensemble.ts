import { dirname } from 'node:path'
import { fileText } from '../../../base/io/file-text.ts'
import { ZktuneError } from '../../../base/kernel/errors.ts'
import { hasUserData } from '../../../plan/model/plan-traits.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import { withoutPaths } from '../../state/hidden-paths.ts'
import { allServing, interrupted, type WaitOptions } from '../all-serving.ts'
import type { Software } from '../ensemble.ts'
import type { LocalEngine } from '../local-engine.ts'
import type { Exit } from '../local-process.ts'
import type { LocalServer } from '../local-server.ts'
import { askAll } from '../local-server.ts'
import { readyTimeoutOf, withTreeCause } from '../planned-start.ts'
import { copyTree, preparedTree, type PreparedTree } from '../prepared-tree.ts'
import { RunFolders, writeServerFiles } from '../run-folders.ts'
import { makeRunUsers, type EnsembleSasl } from '../run-users.ts'
import { connectsWithTls, hasAdminServer, LOOPBACK } from '../server-config.ts'
import { DataFiles } from './data-files.ts'
import { NamedPorts } from './named-ports.ts'
import type { ServerSetup } from './server-setup.ts'
import { setupConfig } from './setup-config.ts'
import { SetupEngines } from './setup-engines.ts'
import { copyKindFor, settingsFor } from './setup-privacy.ts'
import { TestKeys } from './test-keys.ts'

const STOP_DEADLINE_MS = 5_000
const PORT_ATTEMPTS = 5

export interface ChangingOptions<Setup> {
  /** Gives the tree, the links, the disk and the place of the folders. */
  readonly plan: RunPlan
  /** The servers of the first start, voters first. */
  readonly first: readonly Setup[]
  /** All that `start` may get. */
  readonly later: readonly Setup[]
  /** See `ClassArchive`. Such JVMs also take less memory than usual ones. */
  readonly startsQuickly: boolean
  readonly keep: boolean
  readonly signal: AbortSignal
  /** A server has ended although nothing stopped it. */
  readonly onServerExit?: ((id: number, exit: Exit) => void) | undefined
}

interface StartedServer<Setup> extends LocalServer {
  readonly setup: Setup
  readonly engine: LocalEngine
  /** The length of its log before this start. */
  readonly logOffset: number
  /** By `Date.now()`. */
  readonly startedAtMs: number
}

/** Servers on this machine that come and go, each with its own release, settings, members, ports and keys. */
export class ChangingEnsemble<Setup extends ServerSetup> implements AsyncDisposable {
  readonly files: DataFiles
  readonly keys: TestKeys
  readonly users: EnsembleSasl
  /** The duration and the software of the first start. */
  bootMs = 0
  software: readonly Software[] = []
  readonly #options: ChangingOptions<Setup>
  readonly #folders: RunFolders
  readonly #tree: PreparedTree | null
  readonly #engines: SetupEngines
  readonly #servers = new Map<number, StartedServer<Setup>>()
  readonly #stopped = new Set<number>()
  #ports: NamedPorts | null = null

  private constructor(options: ChangingOptions<Setup>, folders: RunFolders, tree: PreparedTree | null) {
    this.#options = options
    this.#folders = folders
    this.#tree = tree
    this.files = new DataFiles(folders, dataFolderOf(options.plan))
    this.keys = new TestKeys(folders.run)
    this.users = makeRunUsers(folders.run)
    const config = folders.servers[0]?.config
    this.#engines = new SetupEngines(options.startsQuickly && config !== undefined ? dirname(config) : null)
    process.on('exit', this.#onProcessExit)
  }

  /** @throws ZktuneError see `startEnsemble` */
  static async open<Setup extends ServerSetup>(options: ChangingOptions<Setup>): Promise<ChangingEnsemble<Setup>> {
    const { plan, first, later, keep, signal } = options
    const tree = await preparedTree(plan, signal, copyKindFor([...first, ...later]))
    const ids = [...new Set([...first, ...later].map(({ id }) => id))]
    for (let attempt = 1; ; attempt++) {
      const folders = await RunFolders.make({ replicas: ids.length, ids, dataParent: plan.dataParent, isKept: keep })
      const ensemble = new ChangingEnsemble(options, folders, tree)
      try {
        await ensemble.#boot()
        return ensemble
      } catch (error) {
        await ensemble[Symbol.asyncDispose]()
        if (!(error instanceof ZktuneError)) throw error
        if (error.code === 'PortInUse' && attempt < PORT_ATTEMPTS) continue
        throw tree === null ? error : withTreeCause(error, plan, tree)
      }
    }
  }

  get folder(): string {
    return this.#folders.run
  }

  /** `user:password` of the only login that the user's znodes admit; null: there is none. Secret. */
  get digest(): string | null {
    return this.#tree?.login ?? null
  }

  get ports(): NamedPorts {
    if (this.#ports === null) throw new TypeError('an open ensemble has ports')
    return this.#ports
  }

  /** The servers that were started and not stopped, also those that have ended by themselves. */
  get ids(): readonly number[] {
    return [...this.#servers.keys()].filter((id) => !this.#stopped.has(id))
  }

  /** The setup of the latest start; null: the server has never run. */
  setupOf(id: number): Setup | null {
    return this.#servers.get(id)?.setup ?? null
  }

  /** @throws RangeError for a server that has never run */
  serverOf(id: number): StartedServer<Setup> {
    const server = this.#servers.get(id)
    if (server === undefined) throw new RangeError(`server ${id} has never run`)
    return server
  }

  /**
   * Starts stopped servers, and waits until all of them serve.
   * @throws ZktuneError Timeout, Interrupted, or the reason why a server ended during startup
   */
  async start(setups: readonly Setup[], patience: WaitOptions, keepsDynamicFile = false): Promise<void> {
    for (const setup of setups) await this.launch(setup, keepsDynamicFile)
    await allServing(
      setups.map(({ id }) => this.serverOf(id)),
      patience,
    )
    // A single server starts too seldom to repay the archive.
    if (setups.some(({ members }) => members.length > 1)) this.#engines.buildArchives()
  }

  /** Starts the process of a stopped server. */
  async launch(setup: Setup, keepsDynamicFile = false): Promise<void> {
    const { id, plainPort, securePort, stores } = setup
    const { plan, first, later, keep, signal } = this.#options
    const { ports, keys, users } = this
    if (this.ids.includes(id)) throw new RangeError(`server ${id} runs already`)
    const engine = await this.#engines.engineOf(setup)
    const settings = settingsFor(setup, { users, login: this.digest, copy: copyKindFor([...first, ...later]) })
    const paths = this.files.pathsOf(setup)
    writeServerFiles(paths, await setupConfig(setup, settings, { paths, ports, keys, engine, keepsDynamicFile }))
    const { ssl } = stores
    const server = {
      paths,
      host: LOOPBACK,
      clientPort: ports.client(id, plainPort ?? securePort ?? ''),
      tls: plainPort !== null || ssl === null ? null : await keys.clientOf(ssl.trusted[0] ?? null, [ssl.issuer]),
      adminPort: hasAdminServer(settings) ? ports.admin(id) : null,
      gatewayPort: null,
      relayPorts: ports.relayPortsOf(id),
      disk: plan.hardware?.disk ?? null,
    }
    const logOffset = (await fileText(paths.output)).length
    if (signal.aborted) throw interrupted()
    // Any server can be the only one that runs when this process is killed.
    const own = [...this.#folders.servers.flatMap(({ ownFolders }) => ownFolders), keys.folder, users.folder]
    const orphanRemoves = [...(keep ? [] : own), ...(this.#tree?.folders ?? [])]
    const started = engine.start({ ...server, settings, orphanRemoves })
    this.#servers.set(id, { ...server, process: started, setup, engine, logOffset, startedAtMs: Date.now() })
    this.#stopped.delete(id)
    void started.exited.then((exit) => {
      if (!this.#stopped.has(id) && this.serverOf(id).process === started) this.#options.onServerExit?.(id, exit)
    })
    this.#folders.noteServers(this.ids.map((each) => this.serverOf(each).process.pid))
  }

  /** Has no effect on servers that do not run. */
  async stop(ids: readonly number[]): Promise<void> {
    const running = this.ids.filter((id) => ids.includes(id))
    for (const id of running) this.#stopped.add(id)
    await Promise.all(running.map((id) => this.serverOf(id).process.stop(STOP_DEADLINE_MS)))
  }

  /** As `stop`, but with SIGKILL. */
  async crash(ids: readonly number[]): Promise<void> {
    const stopped = this.stop(ids)
    for (const id of ids) this.serverOf(id).process.killNow()
    await stopped
  }

  /** Sends a four-letter word to the servers of `ids`. An answer is empty if there was none in time. */
  ask(word: string, timeoutMs: number): Promise<ReadonlyMap<number, string>> {
    const servers = this.ids.map((id) => this.serverOf(id))
    return askAll(servers, word, timeoutMs)
  }

  /** The output of a server since its latest start. */
  async logOf(id: number): Promise<string> {
    const { paths, logOffset } = this.serverOf(id)
    const text = (await fileText(paths.output)).slice(logOffset)
    return hasUserData(this.#options.plan) ? withoutPaths(text) : text
  }

  /** The number of snapshots of a server since its latest start. */
  async snapshotCountOf(id: number): Promise<number> {
    const { engine, paths, startedAtMs } = this.serverOf(id)
    return (await engine.eventsOf(paths)).filter(({ kind, wallMs }) => kind === 'snapshot' && wallMs >= startedAtMs)
      .length
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const id of this.ids) this.#stopped.add(id)
    const deadlineMs = this.#options.keep ? STOP_DEADLINE_MS : 0
    await Promise.all([...this.#servers.values()].map((server) => server.process.stop(deadlineMs)))
    await this.#engines.close()
    this.#ports?.close()
    process.off('exit', this.#onProcessExit)
    this.#onProcessExit()
  }

  readonly #onProcessExit = (): void => {
    for (const server of this.#servers.values()) server.process.killNow()
    if (!this.#options.keep) this.#folders.removeNow()
  }

  async #boot(): Promise<void> {
    const { plan, first, later, signal } = this.#options
    const stores = connectsWithTls(plan.settings) ? (first[0]?.stores['ssl.quorum'] ?? null) : null
    const peerStores = stores && (await this.keys.filesOf('ssl.quorum', stores))
    const paths = first.map((setup) => this.files.pathsOf(setup))
    if (this.#tree !== null) await copyTree(this.#tree, paths, dataFolderOf(plan))
    for (const setup of first) this.files.initialize(setup)
    this.#ports = await NamedPorts.open([...first, ...later], plan, peerStores)
    const startMs = performance.now()
    await this.start(first, { timeoutMs: readyTimeoutOf(plan), signal })
    this.bootMs = performance.now() - startMs
    this.software = [...this.#servers.values()][0]?.engine.software ?? []
  }
}

function dataFolderOf({ apache }: RunPlan): string {
  return apache === null ? 'zktune-1' : 'version-2'
}
