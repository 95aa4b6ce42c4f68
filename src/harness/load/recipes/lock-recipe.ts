import { RecipeErrorCode } from './recipe-error.ts'
import type { Recipe, RecipeSession, RecipeWorld } from './recipe.ts'
import { LockQueue, type LockQueueEntry } from './lock-queue.ts'
import { partiesOf } from './recipe.ts'

interface Contender {
  readonly session: RecipeSession
  readonly entry: LockQueueEntry
  /** Resolves when the session knows that it holds the lock. */
  readonly acquired: Promise<void>
}

/**
 * A lock for which several sessions compete. A round is one handover: from the release until the next session knows
 * that it holds the lock. Then the former holder joins the queue again.
 */
export class LockRecipe implements Recipe {
  readonly #queue: LockQueue
  readonly #sessions: readonly RecipeSession[]
  /** The first session holds the lock. */
  readonly #line: Contender[] = []
  #former: { readonly session: RecipeSession; readonly released: Promise<void> } | null = null

  constructor(world: RecipeWorld, parties: number) {
    this.#queue = new LockQueue(world, RecipeErrorCode.twoHolders)
    this.#sessions = partiesOf(world, parties)
  }

  async prepare(): Promise<void> {
    const [first] = this.#sessions
    if (first !== undefined) await this.#queue.open(first.client)
    for (const session of this.#sessions) await this.#enter(session)
    await this.#line[0]?.acquired
  }

  async play(): Promise<void> {
    const holder = this.#line.shift()
    if (holder === undefined) return
    const released = holder.entry.release()
    this.#former = { session: holder.session, released }
    const acquired = this.#line[0]?.acquired ?? released
    // The next session may know before the release is confirmed. If the release fails, the round fails without waiting
    // for it.
    await Promise.race([acquired, released.then(() => acquired)])
  }

  async restore(): Promise<void> {
    if (this.#former === null) return
    await this.#former.released
    await this.#enter(this.#former.session)
    this.#former = null
    if (this.#line.length === 1) await this.#line[0]?.acquired // no other session wants the lock
  }

  close(): Promise<void> {
    // In reverse order, so that no session is notified of a change.
    for (const { entry } of this.#line.splice(0).reverse()) entry.release().catch(() => undefined)
    return Promise.resolve()
  }

  async #enter(session: RecipeSession): Promise<void> {
    const entry = await this.#queue.enter(session.client)
    const acquired = entry.untilFirst()
    acquired.catch(() => undefined) // `play` handles the rejection
    this.#line.push({ session, entry, acquired })
  }
}
