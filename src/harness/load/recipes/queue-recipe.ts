import { WireError } from '../../../protocol/wire/wire-error.ts'
import { ZooKeeperError } from '../../../protocol/client/zookeeper-error.ts'
import { Deferred } from './deferred.ts'
import { RecipeError, RecipeErrorCode } from './recipe-error.ts'
import type { Recipe, RecipeClient, RecipeSession, RecipeWorld } from './recipe.ts'
import { partiesOf } from './recipe.ts'

/** Time limit for a consumer to take an item. After it, the producer checks whether the item still exists. */
const TAKEN_MAX_MS = 8_000
/** Delay in milliseconds before a consumer retries after an error. */
const PAUSE_MS = 50

/**
 * A queue shared by all sessions of a generator. Items are sequential znodes in one folder. A consumer takes an item by
 * deleting its znode (recipe from the ZooKeeper documentation). Several consumers list the folder and process it in
 * ascending order. When it is empty, they wait for a change.
 */
export class WorkQueue {
  readonly #world: RecipeWorld
  readonly #folder: string
  readonly #consumers: readonly RecipeSession[]
  /** Items by number that are being added or wait for a consumer. The promise is settled when the item is taken. */
  readonly #items = new Map<number, Deferred>()
  /** Items whose addition or removal was not confirmed. They may appear again or never. */
  readonly #inDoubt = new Set<number>()
  #opened: Promise<void> | null = null
  #itemCount = 0
  #hasBeenTakenTwice = false
  #isClosed = false

  constructor(world: RecipeWorld, consumerCount: number) {
    this.#world = world
    this.#folder = `${world.root}/${world.name}`
    this.#consumers = partiesOf(world, consumerCount)
  }

  /** Creates the folder and starts the consumers on the first call. */
  open(): Promise<void> {
    this.#opened ??= this.#open().catch((error: unknown) => {
      this.#opened = null
      throw error
    })
    return this.#opened
  }

  /** Adds an item. Resolves when a consumer has taken it. */
  async put(client: RecipeClient): Promise<void> {
    if (this.#hasBeenTakenTwice) {
      this.#hasBeenTakenTwice = false
      throw new RecipeError(RecipeErrorCode.takenTwice)
    }
    const number = this.#itemCount++
    const taken = new Deferred()
    this.#items.set(number, taken)
    let path: string
    try {
      const options = { mode: 'persistentSequential', acl: this.#world.acl } as const
      path = await client.create(`${this.#folder}/i-`, String(number), options)
    } catch (error) {
      this.#items.delete(number)
      this.#inDoubt.add(number)
      throw error
    }
    const deadline = this.#world.setTimer(TAKEN_MAX_MS, () => {
      this.#lookFor(client, path).then(
        (error) => taken.reject(error),
        (error: unknown) => taken.reject(error as Error),
      )
    })
    try {
      await taken.promise
    } finally {
      deadline.cancel()
      if (this.#items.delete(number)) this.#inDoubt.add(number)
    }
  }

  close(): void {
    this.#isClosed = true
  }

  async #open(): Promise<void> {
    const [first] = this.#consumers
    if (first === undefined) return
    try {
      await first.client.create(this.#folder, '', { acl: this.#world.acl })
    } catch (error) {
      // Created by an earlier attempt that received no reply.
      if (!isError(error, WireError.nodeExists)) throw error
    }
    for (const consumer of this.#consumers) void this.#consume(consumer)
  }

  async #consume(session: RecipeSession): Promise<void> {
    while (!this.#isClosed) {
      try {
        for (const name of await this.#waiting(session.client)) {
          await this.#take(session.client, `${this.#folder}/${name}`)
        }
      } catch (error) {
        if (!(error instanceof ZooKeeperError)) throw error
        await new Promise<void>((resolve) => this.#world.setTimer(PAUSE_MS, resolve))
      }
    }
  }

  /** @returns the items in order, as soon as there are any */
  async #waiting(client: RecipeClient): Promise<readonly string[]> {
    const there = await client.getChildren(this.#folder)
    if (there.length > 0) return there.sort()
    const changed = new Deferred()
    // Items may have arrived since the first request; then there is no need to wait.
    const now = await client.getChildren(this.#folder, { watch: () => changed.resolve() })
    if (now.length > 0) return now.sort()
    await changed.promise
    return []
  }

  async #take(client: RecipeClient, path: string): Promise<void> {
    const [read, removed] = await Promise.allSettled([client.getData(path), client.delete(path)])
    if (read.status === 'rejected') return // another consumer was faster
    const number = Number(read.value.data?.toString())
    if (removed.status === 'fulfilled') this.#onTaken(number)
    else if (!isError(removed.reason, WireError.noNode)) this.#onInDoubt(number, removed.reason)
  }

  #onTaken(number: number): void {
    const item = this.#items.get(number)
    if (item !== undefined) {
      this.#items.delete(number)
      item.resolve()
    } else if (!this.#inDoubt.delete(number)) this.#hasBeenTakenTwice = true
  }

  /** The item may or may not have been taken. */
  #onInDoubt(number: number, reason: unknown): void {
    const item = this.#items.get(number)
    if (item === undefined) return
    this.#items.delete(number)
    this.#inDoubt.add(number)
    item.reject(reason as Error)
  }

  /** @returns the error for an item that was not taken in time */
  async #lookFor(client: RecipeClient, path: string): Promise<Error> {
    const stat = await client.exists(path)
    return new RecipeError(stat === null ? RecipeErrorCode.itemLost : WireError.requestTimeout)
  }
}

/** A round lasts from adding an item until a consumer has taken it. */
export class QueueRecipe implements Recipe {
  readonly #queue: WorkQueue
  readonly #world: RecipeWorld

  constructor(queue: WorkQueue, world: RecipeWorld) {
    this.#queue = queue
    this.#world = world
  }

  prepare(): Promise<void> {
    return this.#queue.open()
  }

  async play(): Promise<void> {
    const [producer] = this.#world.sessions
    if (producer !== undefined) await this.#queue.put(producer.client)
  }

  restore(): Promise<void> {
    return Promise.resolve()
  }

  close(): Promise<void> {
    return Promise.resolve()
  }
}

function isError(error: unknown, code: number): boolean {
  return error instanceof ZooKeeperError && error.code === code
}
