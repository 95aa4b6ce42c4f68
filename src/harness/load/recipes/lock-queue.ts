import { ZooKeeperError } from '../../../protocol/client/zookeeper-error.ts'
import { WireError } from '../../../protocol/wire/wire-error.ts'
import { RecipeError } from './recipe-error.ts'
import type { RecipeClient, RecipeWorld } from './recipe.ts'

/**
 * Mutual exclusion for a lock or the leadership. Each session creates an ephemeral sequential znode. The lowest number
 * is the holder. Every other session watches only the znode before its own, so that a change wakes one session instead
 * of all (recipes from the ZooKeeper documentation).
 */
export class LockQueue {
  readonly folder: string
  readonly #world: RecipeWorld
  readonly #errorCode: number
  #holder: LockQueueEntry | null = null

  /** @param errorCode error code for two simultaneous holders */
  constructor(world: RecipeWorld, errorCode: number) {
    this.folder = `${world.root}/${world.name}`
    this.#world = world
    this.#errorCode = errorCode
  }

  async open(client: RecipeClient): Promise<void> {
    await client.create(this.folder, '', { acl: this.#world.acl })
  }

  /** Adds an entry at the end of the queue. */
  async enter(client: RecipeClient): Promise<LockQueueEntry> {
    const path = await client.create(`${this.folder}/t-`, '', { mode: 'ephemeralSequential', acl: this.#world.acl })
    return new LockQueueEntry(this, client, path)
  }

  /** @throws RecipeError when another session still holds the lock and could not know that it has lost it */
  acquire(entry: LockQueueEntry): void {
    const holder = this.#holder
    this.#holder = entry
    if (holder !== null && holder.holdsSession) throw new RecipeError(this.#errorCode)
  }

  leave(entry: LockQueueEntry): void {
    if (this.#holder === entry) this.#holder = null
  }
}

/** The entry of one session in the queue. */
export class LockQueueEntry {
  readonly #queue: LockQueue
  readonly #client: RecipeClient
  readonly #sessionId: bigint
  readonly #path: string

  constructor(queue: LockQueue, client: RecipeClient, path: string) {
    this.#queue = queue
    this.#client = client
    this.#sessionId = client.sessionId
    this.#path = path
  }

  /**
   * True while the client is connected with the session that created the entry. Otherwise it must assume that it has
   * lost the lock.
   */
  get holdsSession(): boolean {
    return this.#client.state === 'connected' && this.#client.sessionId === this.#sessionId
  }

  /** Resolves when the session knows that its entry is the first. */
  async untilFirst(): Promise<void> {
    for (;;) {
      const before = await this.#before()
      if (before === null) break
      let onChange: () => void = () => undefined
      const changed = new Promise<void>((resolve) => (onChange = resolve))
      const stat = await this.#client.exists(before, { watch: onChange })
      // If the znode has disappeared between the two requests, list the folder again immediately.
      if (stat !== null) await changed
    }
    this.#queue.acquire(this)
  }

  /** From this point on, another session may hold the lock. */
  leave(): void {
    this.#queue.leave(this)
  }

  /** Releases the lock and deletes the znode. */
  async release(): Promise<void> {
    this.leave()
    await this.#client.delete(this.#path)
  }

  /** @returns path of the previous entry in the queue; null when this one is the first */
  async #before(): Promise<string | null> {
    const { folder } = this.#queue
    const own = this.#path.slice(folder.length + 1)
    const line = (await this.#client.getChildren(folder)).sort()
    const place = line.indexOf(own)
    // The session has expired, and its znode was deleted.
    if (place < 0) throw new ZooKeeperError(WireError.sessionExpired, 'getChildren', folder)
    return place === 0 ? null : `${folder}/${line[place - 1]}`
  }
}
