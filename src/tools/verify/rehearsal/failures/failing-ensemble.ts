/** The servers of one side of a change, on which failures are caused and observed. */
import { randomBytes } from 'node:crypto'
import { untilAborted, pause } from '../../../../base/io/until-aborted.ts'
import { MIB } from '../../../../base/kernel/units.ts'
import { isSilentLeader } from '../../../../harness/ensemble/apache/silent-leader.ts'
import { ProcessPauses } from '../../../../harness/ensemble/process-pauses.ts'
import { caughtUpMs, progressOf } from '../../../../harness/fault/server-progress.ts'
import { openStandingSessions } from '../../../../harness/measure/generators/standing-sessions.ts'
import { hasSilentLeader } from '../../../../plan/model/plan-traits.ts'
import type { ClientOptions } from '../../../../protocol/client/client-options.ts'
import type { ZooKeeperClient } from '../../../../protocol/client/zookeeper-client.ts'
import { openClient, type ClientTarget } from '../../session-client.ts'
import { nullIfExpected, type Patience, whenBusy, comesTrue } from '../patience.ts'
import type { PlannedChange } from '../planned-change.ts'
import { checkOf } from '../script.ts'
import { failureOfSession } from '../session-check.ts'
import { limitMs } from '../setting-evidence.ts'
import type { SideServers } from '../side-servers.ts'
import { startSide } from '../side-servers.ts'
import type { TestEnsemble, TestServer } from '../test-servers.ts'
import { withSettings } from '../test-setup.ts'
import { Bystander } from './bystander.ts'
import { CpuLimits } from './cpu-limits.ts'
import { limitOf, longestLogOf, type FailureLoad, type LongestLog } from './failure-load.ts'
import { limitsCpu, possibleCpuLimit } from './failure-setups.ts'

export const FAILURE_ROOT = '/zktune-failures'
const ANSWER_MS = 100
const WRITTEN_ZNODES = 16
const IN_FLIGHT = { writes: 500, bytes: 4 * MIB }
const RECOVERY = { leastMs: 60_000, mostMs: 180_000, bootTimes: 4 }
/** A server takes its snapshot after half of a limit at the earliest, which is then behind the longest log. */
const LATE_SNAPSHOTS = 3

/** A server did not come back in time, or another one has ended. */
export class NotRecovered extends Error {}

export class FailingEnsemble implements AsyncDisposable {
  readonly servers: TestEnsemble
  readonly load: FailureLoad
  /** Its signal also aborts when a server ends by itself. */
  readonly patience: Patience
  /** The servers that have ended by themselves. */
  readonly endedIds: readonly number[]
  bystanders: readonly Bystander[] = []
  /** The writes in the current log. */
  loggedWrites = 0
  readonly #targets: SideServers['targets']
  /** The version of the last acknowledged write, by path. */
  readonly #acknowledged = new Map<string, number>()
  readonly #clients: ZooKeeperClient[] = []
  #standing: AsyncDisposable | null = null
  /** Null: the servers have no CPU limit. They have one only while bystanders observe them, so that the preparations stay fast. */
  #cpuLimits: CpuLimits | null = null
  /** The leader, if it accepts no clients. */
  #silentId: number | null = null

  private constructor(
    { servers, targets }: SideServers,
    load: FailureLoad,
    signal: AbortSignal,
    endedIds: readonly number[],
  ) {
    const initLimitMs = limitMs('initLimit', servers.serverOf(servers.ids[0] ?? 0).setup.view) || 0
    const waitMs = Math.min(RECOVERY.mostMs, Math.max(RECOVERY.leastMs, 2 * initLimitMs))
    this.servers = servers
    this.#targets = targets
    this.load = load
    this.patience = { timeoutMs: Math.round(waitMs + RECOVERY.bootTimes * servers.bootMs), signal }
    this.endedIds = endedIds
  }

  /** @param hasLongLog no snapshot ends the log early @throws ZktuneError when the servers do not start */
  static async open(
    change: PlannedChange,
    setups: readonly TestServer[],
    { load, hasLongLog, signal }: { load: FailureLoad; hasLongLog: boolean; signal: AbortSignal },
  ): Promise<FailingEnsemble> {
    const first = setups.map((setup) => withExitOnFullHeap(hasLongLog ? withLateSnapshots(setup) : setup))
    const ended = new AbortController()
    const endedIds: number[] = []
    const onServerExit = (id: number): void => {
      endedIds.push(id)
      ended.abort()
    }
    const side = await startSide(change, first, { startsQuickly: false, signal, onServerExit })
    const ensemble = new FailingEnsemble(side, load, AbortSignal.any([signal, ended.signal]), endedIds)
    if (limitsCpu(change)) ensemble.#cpuLimits = new CpuLimits()
    try {
      await ensemble.#connect(change, first)
      return ensemble
    } catch (error) {
      await ensemble[Symbol.asyncDispose]()
      throw error
    }
  }

  /** The running servers that accept clients. */
  get servingIds(): readonly number[] {
    return this.servers.ids.filter((id) => id !== this.#silentId)
  }

  /** A single server is its own leader and follower. */
  async roles(): Promise<{ readonly leader: number; readonly follower: number }> {
    await this.recovered()
    const all = await progressOf(whenBusy(this.servers))
    const leader = all.find(({ role }) => role === 'leader' || role === 'standalone')?.id
    if (leader === undefined) throw new NotRecovered()
    const { voters } = checkOf(this.servers.ids.map((id) => this.setupOf(id)))
    return { leader, follower: voters.find((id) => id !== leader) ?? leader }
  }

  setupOf(id: number): TestServer {
    return this.servers.serverOf(id).setup
  }

  longestLogOf(id: number): LongestLog {
    return longestLogOf(this.setupOf(id).view, this.load)
  }

  targetOf(id: number): ClientTarget {
    const target = this.#targets.get(id)
    if (target === undefined) throw new RangeError(`there is no server ${id}`)
    return target
  }

  /** A client of one server. `closeClients` ends it. */
  clientOf(id: number, options: Partial<Pick<ClientOptions, 'network'>> = {}): ZooKeeperClient {
    const { hosts, access } = this.targetOf(id)
    const client = openClient(hosts, access, this.load.sessionTimeoutMs, options)
    this.#clients.push(client)
    return client
  }

  /** Starts to measure what the clients of all servers notice, except for the clients of this one. */
  async observe(exceptId: number | null = null): Promise<void> {
    const ids = this.servingIds.filter((id) => id !== exceptId || this.servers.ids.length === 1)
    const opened = await Promise.all(
      ids.map(async (id) => {
        const client = this.clientOf(id)
        return {
          id,
          client,
          path: await client.create(`${FAILURE_ROOT}/client-`, '', { mode: 'persistentSequential' }),
        }
      }),
    )
    this.bystanders = opened.map(({ id, client, path }) => new Bystander(client, () => this.clientOf(id), path))
    for (const id of this.servers.ids) await this.#limitCpu(id)
  }

  /** Writes to a few znodes, so that the tree keeps its size. */
  async write(client: ZooKeeperClient, count: number, valueBytes: number, inFlight?: number): Promise<void> {
    const value = randomBytes(valueBytes)
    let left = count
    const writeOn = async (index: number): Promise<void> => {
      const path = writtenPath(index % WRITTEN_ZNODES)
      while (left-- > 0 && !this.patience.signal.aborted) {
        const { version } = await client.setData(path, value)
        this.#acknowledged.set(path, Math.max(version, this.#acknowledged.get(path) ?? 0))
        this.loggedWrites++
      }
    }
    const length = inFlight ?? Math.min(IN_FLIGHT.writes, Math.ceil(IN_FLIGHT.bytes / (valueBytes + 1)))
    await Promise.all(Array.from({ length }, (_, index) => writeOn(index)))
  }

  /** Writes until the log has this many writes. */
  async fillLog(leader: number, writes: number): Promise<void> {
    await this.write(this.clientOf(leader), writes - this.loggedWrites, this.load.writeBytes)
  }

  /** Freezes a server during the work. */
  async whileFrozen(id: number, work: () => Promise<void>): Promise<void> {
    // A CPU limit would continue the server in its next period.
    await this.#cpuLimits?.lift(id)
    using pauses = new ProcessPauses([this.servers.serverOf(id).process.pid])
    pauses.pauseAll()
    await untilAborted(work(), this.patience.signal)
    pauses.resumeAll()
    await this.#limitCpu(id)
  }

  /** Starts a stopped server, and waits until it has caught up. */
  async restart(id: number): Promise<void> {
    this.patience.signal.throwIfAborted()
    await this.servers.launch(this.setupOf(id), true)
    await this.#limitCpu(id)
    await this.recovered()
  }

  /** @throws NotRecovered unless all running servers serve, and have all writes */
  async recovered(): Promise<void> {
    const isSilent = this.servers.ids.some((id) => hasSilentLeader(this.setupOf(id).plan))
    const hasRecovered = await comesTrue(this.patience, async (limit) => {
      const progress = isSilent ? this.#findSilentLeader() : caughtUpMs(whenBusy(this.servers), this.servers.ids, limit)
      return (await untilAborted(progress, limit)) !== null
    })
    if (!hasRecovered) throw new NotRecovered()
  }

  /** @throws NotRecovered unless each bystander gets an answer */
  async served(): Promise<void> {
    // An answer can already be on its way.
    await pause(ANSWER_MS, this.patience.signal)
    const sinceMs = performance.now()
    const areServed = (): boolean => this.bystanders.every((each) => each.wasServedSince(sinceMs))
    if (!(await comesTrue(this.patience, areServed))) throw new NotRecovered()
  }

  /** The most acknowledged writes that one server lacks. */
  async lostWrites(): Promise<number> {
    const wanted = [...this.#acknowledged, ...this.bystanders.map(({ path, version }) => [path, version] as const)]
    let most = 0
    for (const id of this.servingIds) {
      const why = await failureOfSession(this.targetOf(id), this.patience, async (client) => {
        // Unlike sync on a leader, a write waits for all earlier ones.
        await client.setData(FAILURE_ROOT, '')
        const lost = await Promise.all(
          wanted.map(async ([path, version]) => Math.max(0, version - ((await client.exists(path))?.version ?? -1))),
        )
        most = Math.max(
          most,
          lost.reduce((sum, count) => sum + count, 0),
        )
      })
      if (why !== null) throw new NotRecovered()
    }
    return most
  }

  async closeClients(): Promise<void> {
    await Promise.all(this.bystanders.map((each) => each.stop()))
    this.bystanders = []
    await this.#cpuLimits?.liftAll()
    await Promise.all(this.#clients.splice(0).map((client) => client.close({ deadlineMs: 2_000 })))
  }

  async [Symbol.asyncDispose](): Promise<void> {
    try {
      await this.closeClients()
      // Idle sessions can end with their servers, which the outcome reports.
      await Promise.resolve(this.#standing?.[Symbol.asyncDispose]()).catch(nullIfExpected)
    } finally {
      await this.servers[Symbol.asyncDispose]()
    }
  }

  async #limitCpu(id: number): Promise<void> {
    if (this.#cpuLimits === null || this.bystanders.length === 0) return
    const cores = possibleCpuLimit(this.setupOf(id))
    if (cores !== null) await this.#cpuLimits.apply(id, this.servers.serverOf(id).process.pid, cores)
  }

  /** Such a leader of Apache ZooKeeper reports neither its role nor its progress. @returns its id; null unless all others follow it */
  async #findSilentLeader(): Promise<number | null> {
    const all = await progressOf(whenBusy(this.servers))
    const [leader, other] = all.filter(({ role }) => role === 'leader' || role === 'down')
    if (leader === undefined || other !== undefined) return null
    if (leader.role === 'down' && !(await isSilentLeader(this.servers.serverOf(leader.id).paths))) return null
    this.#silentId = leader.id
    return leader.id
  }

  async #connect(change: PlannedChange, setups: readonly TestServer[]): Promise<void> {
    const { signal } = this.patience
    // All servers have just served. If the leader is still unknown, the first failure reports that.
    if (setups.some(({ plan }) => hasSilentLeader(plan)))
      await comesTrue(this.patience, async () => (await this.#findSilentLeader()) !== null)
    const { hosts, access } = this.targetOf(this.servingIds[0] ?? 0)
    const paths = [FAILURE_ROOT, ...Array.from({ length: WRITTEN_ZNODES }, (_, index) => writtenPath(index))]
    await failureOfSession({ hosts, access }, this.patience, async (client) => {
      for (const path of paths) if ((await client.exists(path)) === null) await client.create(path)
    })
    const { plan } = change.before
    const all = this.servingIds.map((id) => this.targetOf(id).hosts).join(',')
    this.#standing = await openStandingSessions(
      plan,
      { ...access, hosts: all, chroot: '', kind: plan.engine },
      { signal },
    )
  }
}

function writtenPath(index: number): string {
  return `${FAILURE_ROOT}/value-${index}`
}

/** A server draws the length of each log at random. This makes the longest one certain. */
function withLateSnapshots(server: TestServer): TestServer {
  const limits = ['snapCount', 'snapSizeLimitInKb'].flatMap((key) => {
    const value = LATE_SNAPSHOTS * limitOf(key, server.view)
    return value < 2 ** 31 ? [[key, String(value)] as const] : []
  })
  return { ...server, plan: withSettings(server.plan, new Map(limits)) }
}

/** zkServer.sh kills a server whose heap is full. */
function withExitOnFullHeap(server: TestServer): TestServer {
  if (server.plan.apache === null) return server
  return { ...server, jvmOptions: [...server.jvmOptions, '-XX:+ExitOnOutOfMemoryError'] }
}
