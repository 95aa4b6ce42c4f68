import type { Prng } from '../../../base/kernel/prng.ts'
import { splitMix, weightIn, type SplitMix, type Watched } from '../../../plan/workload/load/split-mix.ts'
import type { OperationKind, Workload } from '../../../plan/model/plan.ts'
import { EvenPoints } from '../operation-mix.ts'
import type { WatchingSession } from '../watching-session.ts'
import type { DetailedRequests } from './detailed-requests.ts'
import { readOf, Round, type FollowedZnode, type FollowingWorld, type RoundHooks } from './round.ts'

interface DetailWorld extends Omit<FollowingWorld, 'nextRead'> {
  readonly sessionCount: number
  readonly prng: Prng
}

/** Sends the detail of a workload: it chooses the znodes of reads, and lends the watched znodes to one write at a time. */
export class DetailedLoad {
  readonly requests: DetailedRequests
  readonly split: SplitMix
  /** The share of the requests that a schedule starts. The others follow notifications. */
  readonly scheduledShare: number
  /** Created znodes without watchers. The next write of any session deletes one, so that they do not add up. */
  readonly made: Readonly<Record<'create' | 'ephemeral' | 'sequential', string[]>> = {
    create: [],
    ephemeral: [],
    sequential: [],
  }
  readonly #world: FollowingWorld
  readonly #prng: Prng
  readonly #watchers: Readonly<Record<Watched, number>>
  readonly #missingShare: number
  readonly #missingPoints = new EvenPoints()
  readonly #all: Record<Watched, readonly FollowedZnode[]> = { value: [], list: [] }
  readonly #free: Record<Watched, FollowedZnode[]> = { value: [], list: [] }

  constructor({ mix, shape: { detail = {} } }: Workload, world: DetailWorld) {
    const valueWatchers = Math.min(detail.valueWatchers ?? 1, world.sessionCount)
    const listWatchers = Math.min(detail.listWatchers ?? 1, world.sessionCount)
    this.requests = world.requests
    this.split = splitMix(mix, { ...detail, valueWatchers, listWatchers })
    const { following, plain } = this.split
    const getShare = following.get / (following.get + following.exists)
    const points = new EvenPoints()
    this.scheduledShare = 1 - weightIn(following) / weightIn(mix)
    this.#world = { ...world, nextRead: () => (points.float() < getShare ? 'get' : 'exists') }
    this.#prng = world.prng
    this.#watchers = { value: valueWatchers, list: listWatchers }
    this.#missingShare = (detail.missingReads ?? 0) / (plain.exists || 1)
  }

  /** Whether the next write would find a znode whose watchers are ready. */
  get hasRoom(): boolean {
    const all = this.#all
    const free = this.#free
    return (free.value.length > 0 || all.value.length === 0) && (free.list.length > 0 || all.list.length === 0)
  }

  /** Sets the first watches. Call it when the znodes exist. */
  async watch(sessions: readonly WatchingSession[]): Promise<void> {
    const { requests } = this
    let turn = 0
    for (const on of new Set(this.split.notifying.map((write) => write.on))) {
      const nextSession = (): WatchingSession => sessions[turn++ % sessions.length] as WatchingSession
      this.#all[on] = (on === 'list' ? requests.lists : requests.watched.paths).map((path) => {
        const watchers = Array.from({ length: this.#watchers[on] }, nextSession)
        return { on, path, watchers, madePath: null, isWatched: true }
      })
      this.#free[on] = [...this.#all[on]]
    }
    // Their servers may not know the znodes yet.
    await Promise.all(sessions.map(({ client, sync }) => new Promise((onReply) => client.submit({ ...sync, onReply }))))
    for (const { on, path, watchers } of [...this.#all.value, ...this.#all.list]) {
      const read = { kind: on === 'list' ? 'children' : 'exists', path, watch: true } as const
      await Promise.all(
        watchers.map(({ client }) => new Promise((done) => client.submit(readOf(requests, read, done)))),
      )
    }
  }

  /** @returns null for a znode of the tree */
  pathToRead(kind: OperationKind): string | null {
    const { read, lists, missingPath } = this.requests
    if (kind === 'get' || kind === 'sync') return read.pick(this.#prng)
    if (kind === 'children') return lists.length === 0 ? null : this.#prng.pick(lists)
    return kind === 'exists' && this.#missingPoints.float() < this.#missingShare ? missingPath : null
  }

  /**
   * Without a free znode, the write notifies nobody, like one that comes before real watchers have read again. The reads still
   * follow, so that the rate holds.
   *
   * @returns the znode to write; null: none is free
   */
  begin(on: Watched, hooks: RoundHooks): { readonly round: Round; readonly znode: FollowedZnode | null } {
    const znode = this.#free[on].shift() ?? null
    const onOver = (error: number): void => {
      if (znode !== null) this.#free[on].push(znode)
      hooks.onOver(error)
    }
    const read = znode ?? this.#prng.pick(this.#all[on])
    return { round: new Round(this.#world, read, znode !== null, { onPart: hooks.onPart, onOver }), znode }
  }
}
