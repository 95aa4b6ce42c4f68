import { Deferred } from './deferred.ts'
import { RecipeError, RecipeErrorCode } from './recipe-error.ts'
import type { Recipe, RecipeClient, RecipeSession, RecipeWorld } from './recipe.ts'
import { partiesOf } from './recipe.ts'

/**
 * A barrier that opens when all participants have entered. Before a round, all but one are waiting. The round lasts
 * from the entry of the last one until every participant knows that it may continue. Then all leave, and all but one
 * enter again.
 *
 * Each participant enters by creating a znode. The one that finds all others present creates `ready`, which the others
 * watch.
 */
export class BarrierRecipe implements Recipe {
  readonly #world: RecipeWorld
  readonly #folder: string
  readonly #parties: readonly RecipeSession[]
  #waiting: readonly Promise<void>[] = []
  /** True once the last participant is entering. A release before that is an error. */
  #isLastIn = false

  constructor(world: RecipeWorld, parties: number) {
    this.#world = world
    this.#folder = `${world.root}/${world.name}`
    this.#parties = partiesOf(world, parties)
  }

  async prepare(): Promise<void> {
    const [first] = this.#parties
    if (first === undefined) return
    await first.client.create(this.#folder, '', { acl: this.#world.acl })
    await first.client.create(this.#arrivals, '', { acl: this.#world.acl })
    await this.#enterAllButLast()
  }

  async play(): Promise<void> {
    const { client } = this.#last
    this.#isLastIn = true
    await this.#enter(client, this.#parties.length - 1)
    const arrived = await client.getChildren(this.#arrivals)
    if (arrived.length < this.#parties.length) throw new RecipeError(RecipeErrorCode.releasedEarly)
    await Promise.all([client.create(this.#ready, '', { acl: this.#world.acl }), ...this.#waiting])
  }

  async restore(): Promise<void> {
    this.#isLastIn = false
    // Deleted first, so that a participant that leaves and enters again does not find it.
    await this.#last.client.delete(this.#ready)
    await Promise.all(this.#parties.map(({ client }, index) => this.#leave(client, index)))
    await this.#enterAllButLast()
  }

  close(): Promise<void> {
    this.#isLastIn = true // releases no longer matter
    for (const [index, { client }] of this.#parties.entries()) this.#leave(client, index).catch(() => undefined)
    return Promise.resolve()
  }

  get #last(): RecipeSession {
    return this.#parties.at(-1) as RecipeSession
  }

  get #arrivals(): string {
    return `${this.#folder}/arrivals`
  }

  get #ready(): string {
    return `${this.#folder}/ready`
  }

  async #enterAllButLast(): Promise<void> {
    const waiting: Promise<void>[] = []
    await Promise.all(
      this.#parties.slice(0, -1).map(async ({ client }, index) => {
        const released = new Deferred()
        waiting.push(released.promise)
        const onReady = (): void => {
          if (this.#isLastIn) released.resolve()
          else released.reject(new RecipeError(RecipeErrorCode.releasedEarly))
        }
        if ((await client.exists(this.#ready, { watch: onReady })) !== null) onReady()
        await this.#enter(client, index)
      }),
    )
    this.#waiting = waiting
  }

  async #enter(client: RecipeClient, index: number): Promise<void> {
    await client.create(`${this.#arrivals}/p${index}`, '', { mode: 'ephemeral', acl: this.#world.acl })
  }

  async #leave(client: RecipeClient, index: number): Promise<void> {
    await client.delete(`${this.#arrivals}/p${index}`)
  }
}
