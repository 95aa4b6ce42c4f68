/** The servers of a search, with scaled thresholds. Each sequence starts them with empty disks. */
import { electionCountIn } from '../../../../harness/ensemble/apache/apache-log.ts'
import { LOOPBACK } from '../../../../harness/ensemble/server-config.ts'
import { caughtUpMs, progressOf } from '../../../../harness/fault/server-progress.ts'
import type { ServerAddress } from '../../read-trees.ts'
import type { ClientTarget } from '../../session-client.ts'
import type { Patience } from '../patience.ts'
import { whenBusy, comesTrue } from '../patience.ts'
import type { PlannedChange } from '../planned-change.ts'
import { checkOf } from '../script.ts'
import type { SideServers } from '../side-servers.ts'
import { startSide } from '../side-servers.ts'
import type { TestEnsemble, TestServer } from '../test-servers.ts'
import type { Shape } from './drawn-steps.ts'
import { scaledServer } from './scaled-limits.ts'
import type { Ending } from './steps.ts'

/** A server of Apache ZooKeeper that misses an election waits for initLimit, and then up to a minute between its votes. */
const RECOVERY = { leastMs: 90_000, bootTimes: 4 }
const POLL_MS = 80
const LOG_CHECK_MS = 2_000
const JOINS_MAX = 50

/** The servers or the clients did not get through a step. Its message is a clause. */
export class Breakdown extends Error {}

/** With groups or weights, a count does not tell which voters can be away, so the search only restarts them. */
export function shapeOf(servers: readonly TestServer[]): Shape {
  const { voters, observers } = checkOf(servers)
  const members = servers[0]?.members.filter(({ role }) => role !== 'observer').length ?? 0
  const spare = Math.max(0, voters.length - Math.floor(members / 2) - 1)
  const hasGroups = servers.some(({ plan }) => plan.settings.some(({ key }) => key.startsWith('group.')))
  return { spareVoters: hasGroups ? 0 : spare, observers: observers.length }
}

export class SearchEnsemble implements AsyncDisposable {
  readonly servers: TestEnsemble
  readonly setups: readonly TestServer[]
  /** Its signal also aborts when a server ends by itself. */
  patience: Patience
  /** The server that has ended by itself; null: none. */
  endedId: number | null = null
  /** The addresses of all servers, also of those that are away. */
  readonly target: ClientTarget
  #ended = new AbortController()
  #isUsed = false

  private constructor({ servers, targets }: SideServers, setups: readonly TestServer[], signal: AbortSignal) {
    const [first] = targets.values()
    if (first === undefined) throw new TypeError('an ensemble has at least one server')
    this.target = { hosts: [...targets.values()].map(({ hosts }) => hosts).join(','), access: first.access }
    this.servers = servers
    this.setups = setups
    this.patience = { timeoutMs: Math.round(RECOVERY.leastMs + RECOVERY.bootTimes * servers.bootMs), signal }
  }

  /** @throws ZktuneError when the servers do not start */
  static async open(change: PlannedChange, given: readonly TestServer[], signal: AbortSignal): Promise<SearchEnsemble> {
    const first = given.map(scaledServer)
    let ensemble: SearchEnsemble | null = null
    const onServerExit = (id: number): void => {
      if (ensemble !== null) ensemble.#noteEnd(id)
    }
    ensemble = new SearchEnsemble(
      await startSide(change, first, { startsQuickly: true, signal, onServerExit }),
      first,
      signal,
    )
    return ensemble
  }

  /** Only running servers have one. */
  get addresses(): readonly ServerAddress[] {
    return this.servers.ids.map((id) => ({ id, host: LOOPBACK, clientPort: this.servers.serverOf(id).clientPort }))
  }

  /** Starts used servers again, with empty disks. */
  async reset(signal: AbortSignal): Promise<void> {
    const { servers, setups } = this
    if (this.#isUsed) await this.end(servers.ids, 'crash')
    this.endedId = null
    this.#ended = new AbortController()
    this.patience = { ...this.patience, signal: AbortSignal.any([signal, this.#ended.signal]) }
    for (const setup of this.#isUsed && !signal.aborted ? setups : []) {
      servers.files.erase(setup)
      servers.files.initialize(setup)
      await servers.launch(setup)
    }
    this.#isUsed = true
  }

  /** Waits until all running servers serve and have applied the latest write. @returns the id of the leader @throws Breakdown */
  async leader(): Promise<number> {
    const { servers } = this
    const control = whenBusy(servers)
    const firstCounts = new Map<number, number>()
    let leader = 0
    const hasLeader = await comesTrue(this.patience, async (limit) => {
      const soon = AbortSignal.any([limit, AbortSignal.timeout(LOG_CHECK_MS)])
      const isCaughtUp = (await caughtUpMs(control, servers.ids, soon, POLL_MS)) !== null
      if (!isCaughtUp) await this.#refuseEndlessJoins(firstCounts)
      const found = (await progressOf(control)).find(({ role }) => role === 'leader' || role === 'standalone')
      leader = found?.id ?? 0
      return isCaughtUp && found !== undefined
    })
    if (!hasLeader) throw new Breakdown('not all running servers served again')
    return leader
  }

  end(ids: readonly number[], ending: Ending): Promise<void> {
    return ending === 'crash' ? this.servers.crash(ids) : this.servers.stop(ids)
  }

  async start(id: number, hasEmptyDisk = false): Promise<void> {
    this.patience.signal.throwIfAborted()
    const { setup } = this.servers.serverOf(id)
    if (hasEmptyDisk) this.servers.files.erase(setup)
    await this.servers.launch(setup, !hasEmptyDisk)
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.servers[Symbol.asyncDispose]()
  }

  /** A server that rejects what its leader sends tries again at once, and so never serves. */
  async #refuseEndlessJoins(firstCounts: Map<number, number>): Promise<void> {
    for (const id of this.servers.ids) {
      const count = electionCountIn(await this.servers.logOf(id))
      if (!firstCounts.has(id)) firstCounts.set(id, count)
      if (count - (firstCounts.get(id) ?? 0) > JOINS_MAX)
        throw new Breakdown(`server ${id} fails to join again and again`)
    }
  }

  #noteEnd(id: number): void {
    this.endedId ??= id
    this.#ended.abort()
  }
}
