import { RecipeErrorCode } from './recipe-error.ts'
import type { OwnSession, Recipe, RecipeWorld } from './recipe.ts'
import { LockQueue, type LockQueueEntry } from './lock-queue.ts'

/** Time limit for opening a session. */
const CONNECT_MAX_MS = 10_000

interface Candidate {
  readonly session: OwnSession
  readonly entry: LockQueueEntry
  /** Resolves when the candidate knows that it is the leader. */
  readonly elected: Promise<void>
}

/**
 * Several candidates with their own sessions, one of which is the leader. In each round the leader closes its session,
 * which deletes its znode. The round ends when the next candidate knows that it is the leader. Then a new candidate
 * joins. If a leader crashed instead, its session would have to time out first; the rest would be the same.
 */
export class ElectionRecipe implements Recipe {
  readonly #world: RecipeWorld
  readonly #parties: number
  readonly #queue: LockQueue
  /** The first candidate is the leader. */
  readonly #line: Candidate[] = []
  readonly #sessions = new Set<OwnSession>()
  #left: Promise<void> | null = null

  constructor(world: RecipeWorld, parties: number) {
    this.#world = world
    this.#parties = parties
    this.#queue = new LockQueue(world, RecipeErrorCode.twoLeaders)
  }

  async prepare(): Promise<void> {
    const [first] = this.#world.sessions
    if (first !== undefined) await this.#queue.open(first.client)
    for (let count = 0; count < this.#parties; count++) await this.#enter()
    await this.#line[0]?.elected
  }

  async play(): Promise<void> {
    const leader = this.#line.shift()
    if (leader === undefined) return
    leader.entry.leave()
    this.#sessions.delete(leader.session)
    const left = leader.session.close()
    this.#left = left
    const elected = this.#line[0]?.elected ?? left
    await Promise.race([elected, left.then(() => elected)])
  }

  async restore(): Promise<void> {
    await this.#left
    await this.#enter()
    if (this.#line.length === 1) await this.#line[0]?.elected // there is no other candidate
  }

  async close(): Promise<void> {
    this.#line.length = 0
    await Promise.all([...this.#sessions].map((session) => session.close()))
  }

  async #enter(): Promise<void> {
    const session = this.#world.openSession()
    this.#sessions.add(session)
    await session.client.connected({ timeoutMs: CONNECT_MAX_MS })
    const entry = await this.#queue.enter(session.client)
    const elected = entry.untilFirst()
    elected.catch(() => undefined) // `play` handles the rejection
    this.#line.push({ session, entry, elected })
  }
}
