import { revealedSettings } from '../../config/profile/planned-setting.ts'
import { allServing, interrupted } from './all-serving.ts'
import type { JvmPool } from './apache/jvm-pool.ts'
import { LocalEnsemble } from './local-ensemble.ts'
import type { LocalServer } from './local-server.ts'
import { builtinEngine, type LocalEngine } from './local-engine.ts'
import { ensembleForm } from './ensemble-form.ts'
import { RunFolders, withFolders, writeServerFiles, type ServerPaths } from './run-folders.ts'
import {
  makeRunCertificates,
  writeRunCertificates,
  type EnsembleTlsMode,
  type IssuedCertificates,
  type RunCertificates,
} from './run-certificates.ts'
import { hasQuorumSasl, makeRunUsers, withRunUsers, type EnsembleSasl } from './run-users.ts'
import { LocalServerControl, type ServerSetup } from './server-control.ts'
import { choosePorts, freePort, portsOf } from './server-ports.ts'
import {
  connectsWithTls,
  hasAdminServer,
  hasPeerTls,
  LOOPBACK,
  serverConfig,
  type ServerPorts,
  type ConfigLine,
} from './server-config.ts'
import type { Exit, ServerProcess } from './local-process.ts'
import type { DiskModel } from '../../base/kernel/disk-model.ts'
import { ZktuneError } from '../../base/kernel/errors.ts'
import type { Plan, PlannedLink } from '../../config/profile/plan.ts'
import type { PlannedJvm } from '../../config/profile/planned-jvm.ts'
import { defaultNumber } from '../../config/catalogue/catalogue.ts'
import { hasUserData } from '../../config/profile/plan-traits.ts'
import { stateHeapBytes } from '../../config/profile/state-fit.ts'
import { stateStartMs } from '../../config/profile/state-time.ts'
import { withoutPaths } from '../state/hidden-paths.ts'
import { copyTree, preparedTree, type StartingTree } from './prepared-tree.ts'
import { LinkRelays } from './link-relay.ts'
import { closedSettings } from './closed-copy.ts'

const READY_TIMEOUT_MS = 30_000
/**
 * A server of Apache ZooKeeper that misses the first election, as TLS makes more likely, waits for initLimit (20 s)
 * before the next one.
 */
const APACHE_READY_TIMEOUT_MS = 60_000
/** A slow or busy machine needs several times the usual time to load a state. */
const STATE_TIME_MARGIN = 10
/** Another program may take a port after it was released and before the server listens on it. */
const PORT_ATTEMPTS = 5
const SERVERS_MAX = 254

/**
 * Settings of ZooKeeper's sample file, with all four-letter words allowed, because the servers listen only on
 * 127.0.0.1.
 */
const DEFAULT_SETTINGS: readonly ConfigLine[] = [
  { key: 'tickTime', value: '2000' },
  { key: 'initLimit', value: '10' },
  { key: 'syncLimit', value: '5' },
  { key: '4lw.commands.whitelist', value: '*' },
]

/**
 * The options that only the commands of zktune set. They are a base of `EnsembleOptions` so that code which passes them
 * compiles.
 * @internal
 */
interface InternalOptions {
  /** Options of each Apache server's JVM, such as its garbage collector. Default: the JVM chooses. */
  readonly jvm?: PlannedJvm | undefined
  /** Runs Apache servers in JVMs that outlive them. Default: new JVMs. */
  readonly jvms?: JvmPool | undefined
  /**
   * Existing folders, for example on other disks, in which the run creates subfolders for data and logs. Null: with the
   * other files.
   */
  readonly dataParent?: string | null
  readonly logParent?: string | null
  /** Simulated network links between pairs of servers. Default: none. */
  readonly links?: readonly PlannedLink[]
  /** The disk that each server emulates. Default: none. */
  readonly disk?: DiskModel | null
  /** Sends all data between servers through relays, so that faults can delay or stop it. Costs some speed. Default false. */
  readonly hasRelays?: boolean
  /** Seed of the random numbers for jitter and losses of the links. Default 0. */
  readonly seed?: number
  /** Stores each transaction log in a folder of its own, next to the data unless `logParent` is set. Default false. */
  readonly splitsLog?: boolean
  /** Plans with the same members that `control.configure` may give to a server. Default: none. */
  readonly laterPlans?: readonly Plan[]
  /** The tree with which new servers start. Default: none. */
  readonly tree?: StartingTree | null
  /** Whether the servers hold the user's znodes, so that their output is shown without paths. Default false. */
  readonly hasUserData?: boolean
  /** Further folders that the servers remove if this process is killed. Default: none. */
  readonly orphanRemoves?: readonly string[]
  /** Called at intervals while a built-in server does not serve, with the reason and the fix. */
  readonly onServerWaiting?: (id: number, text: string) => void
  /** If given, `firstClientPort` is only preferred: this is called with an address that is in use, and free ports are used. */
  readonly onOtherPorts?: (taken: string) => void
}

export interface EnsembleOptions extends InternalOptions {
  /**
   * `builtin` (servers that come with zktune) or `apache` (Apache ZooKeeper, installed on this machine). Default
   * `builtin`.
   */
  readonly engine?: 'builtin' | 'apache'
  /** Installation folder of Apache ZooKeeper. Default: ZOOKEEPER_HOME, then the usual locations. */
  readonly zookeeperHome?: string | null
  /** Heap of each Apache server's JVM in bytes. Default: at most 1,000 MiB, as with zkServer.sh. */
  readonly heapBytes?: number | null
  /** Number of voting servers; 1 starts a standalone server. Default 3. */
  readonly replicas?: number
  /** Number of additional non-voting servers. Default 0. */
  readonly observers?: number
  /** zoo.cfg settings for every server. The ensemble itself sets ports, folders and members. */
  readonly settings?: Readonly<Record<string, string>>
  /**
   * `server`: clients must use TLS, with certificates created for this run. `mutual`: the servers also require client
   * certificates. Default `none`.
   */
  readonly tls?: 'none' | EnsembleTlsMode
  /**
   * Creates a SASL user for this run: `connect(ensemble.hosts, { sasl: ensemble.sasl })` logs in. Add the setting
   * `sessionRequireClientSASLAuth=true` to refuse other clients. Default false.
   */
  readonly sasl?: boolean
  /** Cancels the start. Has no effect on a running ensemble. */
  readonly signal?: AbortSignal
  /** Keeps the temporary folders after the ensemble has stopped. Default false. */
  readonly keep?: boolean
  /** A permanent folder: an ensemble that is started on it again has its earlier data. Null: a temporary folder. */
  readonly folder?: string | null
  /** Gives each server a REST gateway on a free port; only for the built-in engine. Default false. */
  readonly hasGateway?: boolean
  /** Client port of the first server. The others use the ports after it. Null: free ports. */
  readonly firstClientPort?: number | null
  /** Time limit for the start of all servers, in milliseconds. Default 30,000, and 60,000 for Apache ZooKeeper. */
  readonly readyTimeoutMs?: number
  /** Called when a server process ends unexpectedly. The other servers continue, and nothing restarts it. */
  readonly onServerExit?: (id: number, code: number | null, signal: NodeJS.Signals | null) => void
}

/**
 * Starts an ensemble on this machine: one process per server, listening on 127.0.0.1.
 *
 *     await using ensemble = await startEnsemble({ replicas: 3 })
 *     await using client = await connect(ensemble.hosts)
 *
 * @throws ZktuneError PortInUse, ServerFailed, Timeout, Interrupted or DiskFailed, or the error with which a server
 * refused to start
 */
export function startEnsemble(options: EnsembleOptions = {}): Promise<LocalEnsemble> {
  const clientAuth = options.tls === 'server' ? { 'ssl.clientAuth': 'none' } : {}
  const given = Object.entries({ ...clientAuth, ...options.settings }).map(([key, value]) => ({ key, value }))
  const settings = [...DEFAULT_SETTINGS.filter(({ key }) => !given.some((setting) => setting.key === key)), ...given]
  return startWithEngine(options.replicas ?? 3, settings, options)
}

/** Options of a single run that are not part of its plan. */
export type RunOptions = Pick<
  EnsembleOptions,
  | 'signal'
  | 'keep'
  | 'hasRelays'
  | 'jvms'
  | 'folder'
  | 'firstClientPort'
  | 'readyTimeoutMs'
  | 'onServerExit'
  | 'onServerWaiting'
  | 'onOtherPorts'
  | 'laterPlans'
> & {
  /** The user's znodes admit every client. Default: only `digest` of the ensemble. */
  readonly isOpen?: boolean
  /**
   * Called when the run could not remove its data from a remote ensemble. The results are still valid. Without this
   * callback the error is thrown.
   */
  readonly onLeftBehind?: (error: ZktuneError) => void
  /** Called when a host with servers cannot be reached any more. Only with `--hosts`. */
  readonly onHostLost?: (lost: LostHost) => void
}

export interface LostHost {
  readonly host: string
  /** Ids of its servers. */
  readonly servers: readonly number[]
  /** For example `it has not answered for 20 s`. */
  readonly what: string
}

/** The servers of an ensemble that run on this machine, while others run elsewhere. */
export interface EnsemblePart {
  readonly ids: readonly number[]
  /** Addresses and ports of all servers, by id from 1. */
  readonly ports: readonly ServerPorts[]
  /** Null: no server uses TLS. */
  readonly certificates: IssuedCertificates | null
  /** Password of the SASL user of the run; null without SASL. */
  readonly saslPassword: string | null
  /** The copy on this machine; null or absent: the plan has no tree. */
  readonly tree?: StartingTree | null
}

/**
 * Starts the ensemble of a plan.
 * @param part the servers to start; absent: all
 * @throws ZktuneError see `startEnsemble`
 */
export async function startPlannedEnsemble(
  plan: Plan,
  options: RunOptions = {},
  part: EnsemblePart | null = null,
): Promise<LocalEnsemble> {
  const own = { readyTimeoutMs: readyTimeoutOf(plan), ...options, ...optionsOf(plan) }
  const engine = await engineFor(own)
  const prepared = part === null ? await preparedTree(plan, options.signal, options.isOpen) : null
  const tree = part?.tree ?? prepared
  const withTree = { ...own, tree, hasUserData: hasUserData(plan), orphanRemoves: prepared?.folders ?? [] }
  try {
    return await startLocalEnsemble(plan.voters, settingsOf(plan, withTree), withTree, engine, part)
  } catch (error) {
    if (!(error instanceof ZktuneError) || tree === null) throw error
    throw withTreeCause(error, plan, tree)
  }
}

function settingsOf(plan: Plan, { tree, laterPlans = [] }: EnsembleOptions): readonly ConfigLine[] {
  const settings = revealedSettings(plan.settings)
  if ((tree?.login ?? null) === null) return settings
  // A rehearsal checks that the AdminServer still answers.
  return closedSettings(settings, plan.workload.shape.via === 'admin' || laterPlans.length > 0)
}

function readyTimeoutOf(plan: Plan): number {
  const usualMs = plan.apache === null ? READY_TIMEOUT_MS : APACHE_READY_TIMEOUT_MS
  return Math.round(usualMs + STATE_TIME_MARGIN * stateStartMs(plan))
}

/** Says why servers could not load their tree, without the paths of the user's znodes. */
function withTreeCause(error: ZktuneError, plan: Plan, { largestFieldBytes }: StartingTree): ZktuneError {
  const { code, where } = error
  if (code !== 'ServerFailed' && code !== 'Timeout') return error
  const what = hasUserData(plan) ? withoutPaths(error.what) : error.what
  const setting = plan.settings.findLast(({ key }) => key === 'jute.maxbuffer')
  const limitBytes = setting === undefined ? defaultNumber('jute.maxbuffer') : Number(setting.value)
  if (plan.apache !== null && largestFieldBytes > limitBytes) {
    const mend = `The tree has a znode of ${largestFieldBytes} bytes. Set jute.maxbuffer above this size, as on the servers that wrote it.`
    return new ZktuneError(code, { where, what, mend })
  }
  const isOutOfHeap = error.what.includes('OutOfMemoryError')
  const mend = isOutOfHeap ? 'The state of the servers needs a larger heap: --heap, or -Xmx in your files.' : error.mend
  return new ZktuneError(code, { where, what, mend })
}

function optionsOf(plan: Plan): EnsembleOptions {
  const { observers, links, seed, dataParent, logParent, splitsLog, clients } = plan
  return {
    links,
    disk: plan.hardware?.disk ?? null,
    seed,
    engine: plan.apache === null ? 'builtin' : 'apache',
    zookeeperHome: plan.apache?.zookeeperHome ?? null,
    heapBytes: plan.apache?.heapBytes ?? stateHeapBytes(plan),
    jvm: plan.apache?.jvm,
    observers,
    tls: clients.tls,
    sasl: clients.auth === 'sasl',
    hasGateway: plan.workload.shape.via === 'gateway',
    dataParent,
    logParent,
    splitsLog,
  }
}

/** Looks for the required software first, so that a missing installation is reported before any folder is created. */
async function startWithEngine(
  voters: number,
  settings: readonly ConfigLine[],
  options: EnsembleOptions,
): Promise<LocalEnsemble> {
  return await startLocalEnsemble(voters, settings, options, await engineFor(options))
}

async function engineFor(options: EnsembleOptions): Promise<LocalEngine> {
  const { engine = 'builtin', zookeeperHome = null, heapBytes = null, jvm, jvms } = options
  if (engine === 'builtin') return builtinEngine(undefined, heapBytes)
  const { apacheEngine } = await import('./apache/apache-engine.ts')
  return await apacheEngine({ zookeeperHome, heapBytes, jvm, jvms, environment: process.env })
}

/** @param voters number of voting servers; 1 without observers starts a standalone server */
export async function startLocalEnsemble(
  voters: number,
  settings: readonly ConfigLine[],
  options: EnsembleOptions,
  engine: LocalEngine = builtinEngine(),
  part: EnsemblePart | null = null,
): Promise<LocalEnsemble> {
  const observers = options.observers ?? 0
  const replicas = voters + observers
  const isNumber = Number.isInteger(voters) && Number.isInteger(observers) && voters >= 1 && observers >= 0
  if (!isNumber || replicas > SERVERS_MAX || (voters === 1 && observers > 0)) {
    throw new ZktuneError('BadConfigValue', {
      where: 'replicas',
      what: `an ensemble cannot have ${voters} voters and ${observers} observers`,
      mend: `Use 1 to ${SERVERS_MAX} servers, typically 3 or 5 voters. Observers require at least two voters.`,
    })
  }
  const folders = await RunFolders.make({
    replicas,
    ...(part === null ? {} : { ids: part.ids }),
    form: ensembleForm(voters, settings),
    dataParent: options.dataParent ?? null,
    logParent: options.logParent ?? null,
    splitsLog: options.splitsLog ?? false,
    folder: options.folder ?? null,
    isKept: options.keep ?? false,
    dataFolder: engine.dataFolder,
  })
  const isKept = options.keep === true || !folders.isTemporary
  const removeFolders = (): void => {
    if (!isKept) folders.removeNow()
  }
  let firstClientPort = options.firstClientPort ?? null
  for (let attempt = 1; ; attempt++) {
    try {
      if (attempt === 1) await giveTree(folders, options.tree ?? null, engine)
      return await startOnPorts(folders, voters, settings, { ...options, firstClientPort }, engine, { isKept, part })
    } catch (error) {
      const isPortTaken = error instanceof ZktuneError && error.code === 'PortInUse'
      if (isPortTaken && firstClientPort !== null && options.onOtherPorts !== undefined) {
        options.onOtherPorts(error.where)
        firstClientPort = null
      }
      const canUseOtherPorts = firstClientPort === null && part === null
      if (isPortTaken && canUseOtherPorts && attempt < PORT_ATTEMPTS) continue
      await engine.close()
      removeFolders()
      throw error
    }
  }
}

/** @throws ZktuneError ForeignData when the servers have data already */
async function giveTree(folders: RunFolders, tree: StartingTree | null, { dataFolder }: LocalEngine): Promise<void> {
  if (tree === null) return
  if (!folders.isFresh) {
    throw new ZktuneError('ForeignData', {
      where: folders.run,
      what: 'the folder has the data of an earlier start, so the servers cannot start with another tree',
      mend: 'Remove --from and --tree to continue with that data, or use an empty folder.',
    })
  }
  await copyTree(tree, folders.servers, dataFolder)
}

async function startOnPorts(
  folders: RunFolders,
  voters: number,
  settings: readonly ConfigLine[],
  options: EnsembleOptions,
  engine: LocalEngine,
  { isKept, part }: { readonly isKept: boolean; readonly part: EnsemblePart | null },
): Promise<LocalEnsemble> {
  const certificates = await certificatesFor(folders, settings, options, part)
  const hasUser =
    needsSasl(settings, options) || (options.laterPlans ?? []).some((plan) => needsSasl(plan.settings, optionsOf(plan)))
  const sasl = hasUser ? makeRunUsers(folders.run, part?.saslPassword ?? undefined) : null
  const ports =
    part?.ports ??
    (await choosePorts(folders.servers.length, options.firstClientPort ?? null, options.hasGateway ?? false))
  const planned = options.links ?? []
  const links = options.hasRelays === true ? linksOfAll(ports.length, planned) : planned
  const relays = await LinkRelays.start(ports, links, {
    seed: options.seed ?? 0,
    peerStores: connectsWithTls(settings) ? (certificates?.peers ?? null) : null,
  })
  try {
    return await startServers(folders, { ports, voters, relays, certificates, sasl }, settings, options, engine, isKept)
  } catch (error) {
    relays.close()
    throw error
  }
}

async function certificatesFor(
  folders: RunFolders,
  settings: readonly ConfigLine[],
  { tls = 'none', laterPlans = [] }: EnsembleOptions,
  part: EnsemblePart | null,
): Promise<RunCertificates | null> {
  if (part !== null) return part.certificates === null ? null : writeRunCertificates(folders.run, part.certificates)
  const isPeerTls =
    folders.servers.length > 1 && [{ settings }, ...laterPlans].some((each) => hasPeerTls(each.settings))
  const modes = [tls, ...laterPlans.map(({ clients }) => clients.tls)]
  const mode = (['mutual', 'server'] as const).find((each) => modes.includes(each)) ?? 'none'
  return mode === 'none' && !isPeerTls ? null : await makeRunCertificates(folders.run, mode, isPeerTls)
}

/** Whether the run has a SASL user, for clients or between servers. */
export function needsSasl(settings: readonly ConfigLine[], { sasl }: Pick<EnsembleOptions, 'sasl'>): boolean {
  return sasl === true || hasQuorumSasl(settings)
}

/** The planned links, and one without delay for each other pair of servers. */
function linksOfAll(servers: number, planned: readonly PlannedLink[]): readonly PlannedLink[] {
  const links: PlannedLink[] = []
  for (let a = 1; a <= servers; a++) {
    for (let b = a + 1; b <= servers; b++) {
      const link = planned.find((each) => each.a === a && each.b === b)
      links.push(link ?? { a, b, delayMs: 0, jitterMs: 0, lossPercent: 0 })
    }
  }
  return links
}

interface EnsembleNetwork {
  readonly ports: readonly ServerPorts[]
  readonly voters: number
  readonly relays: LinkRelays
  /** Null without TLS. */
  readonly certificates: RunCertificates | null
  /** Null without SASL. */
  readonly sasl: EnsembleSasl | null
}

/** The software and the settings of a server. */
interface ServerProgram {
  readonly engine: LocalEngine
  readonly settings: readonly ConfigLine[]
  /** Only those that the settings need. */
  readonly certificates: Pick<RunCertificates, 'clients' | 'peers'>
}

function programOf(
  engine: LocalEngine,
  settings: readonly ConfigLine[],
  options: EnsembleOptions,
  { certificates, sasl }: EnsembleNetwork,
): ServerProgram {
  const hasUser = sasl !== null && needsSasl(settings, options)
  return {
    engine,
    settings: hasUser ? withRunUsers(settings, sasl, engine.kind, options.sasl === true) : settings,
    certificates: {
      clients: (options.tls ?? 'none') === 'none' ? null : (certificates?.clients ?? null),
      peers: hasPeerTls(settings) ? (certificates?.peers ?? null) : null,
    },
  }
}

async function startServers(
  folders: RunFolders,
  network: EnsembleNetwork,
  settings: readonly ConfigLine[],
  options: EnsembleOptions,
  engine: LocalEngine,
  isKept: boolean,
): Promise<LocalEnsemble> {
  const { ports, voters, relays, certificates, sasl } = network
  const first = programOf(engine, settings, options, network)
  const tls = first.certificates.clients
  /** Ports as seen from this server: relay ports where it has links. */
  const portsSeenFrom = (paths: ServerPaths): readonly ServerPorts[] => {
    if (!engine.hasRelayPortsInConfig) return ports
    return ports.map((own, index) => ({ ...own, ...relays.relayPortsOf(paths.id).get(index + 1) }))
  }
  const configOf = (paths: ServerPaths, client: number, program: ServerProgram): string => {
    const seen = portsSeenFrom(paths).map((each, index) => (index + 1 === paths.id ? { ...each, client } : each))
    return serverConfig(paths, { ports: seen, voters }, engine.inZooCfg(program.settings), program.certificates)
  }
  folders.write((paths) => configOf(paths, portsOf(ports, paths).client, first))
  await engine.prepare()
  if (options.signal?.aborted === true) throw interrupted()

  const started: LocalServer[] = []
  // Runs at every exit of this process except SIGKILL. After a SIGKILL the servers detect that their parent is gone.
  const onProcessExit = (): void => {
    for (const { process: server } of started) server.killNow()
    if (!isKept) folders.removeNow()
  }
  /** By id, for the servers that `configure` has changed. */
  const programs = new Map<number, ServerProgram>()
  /** By their options. */
  const laterEngines = new Map<string, LocalEngine>()
  const configure = async (server: LocalServer, setup: ServerSetup): Promise<void> => {
    const own = optionsOf(setup.plan)
    const name = JSON.stringify(setup.plan.apache)
    const later = laterEngines.get(name) ?? (await engineFor(own))
    laterEngines.set(name, later)
    await later.prepare()
    const program = programOf(later, settingsOf(setup.plan, options), own, network)
    programs.set(server.paths.id, program)
    server.paths = withFolders(server.paths, setup.dataDir, setup.dataLogDir)
    server.clientPort = setup.hasOtherClientPort ? await freePort() : portsOf(ports, server.paths).client
    server.tls = program.certificates.clients?.client ?? null
    writeServerFiles(server.paths, configOf(server.paths, server.clientPort, program))
  }
  const launch = ({ paths, ...server }: Omit<LocalServer, 'process'>): ServerProcess => {
    const program = programs.get(paths.id) ?? first
    // The first server also removes the folders with secrets if this process ends without doing so.
    const isFirst = paths.id === folders.servers[0]?.id
    const secrets = [certificates, sasl].flatMap((made) => (made === null || !isFirst ? [] : [made.folder]))
    const orphanRemoves = [...paths.ownFolders, ...secrets]
    return program.engine.start({
      ...server,
      paths,
      settings: program.settings,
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
      const { disk = null } = options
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
    configure,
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
  return new LocalEnsemble(engine, started, {
    control,
    bootMs,
    folder: folders.run,
    hasUserData: options.hasUserData ?? false,
    tls,
    digest: options.tree?.login ?? null,
    sasl: options.sasl === true ? sasl : null,
    onStopping: () => {
      isStopping = true
    },
    onStopped: async () => {
      await Promise.all([...laterEngines.values()].map((later) => later.close()))
      relays.close()
      process.off('exit', onProcessExit)
      if (!isKept) folders.removeNow()
    },
  })
}
