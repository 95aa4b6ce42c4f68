import { ZooKeeperError } from '../../../protocol/client/zookeeper-error.ts'
import { WireError } from '../../../protocol/wire/wire-error.ts'
import { errorCodeOf } from './recipe-error.ts'
import type { CountPart, OwnSession, Recipe, RecipeWorld } from './recipe.ts'

/** Time limit for opening a session. */
const CONNECT_MAX_MS = 8_000

interface StormShape {
  /** Number of sessions that lose their connections together. */
  readonly size: number
  /** The sessions reconnect at random times within this period; 0: all at once. */
  readonly spreadMs: number
}

/**
 * Drops the connections of many sessions at the same time, as after the failure of a server or a switch. Each session
 * reconnects to another server and keeps its watch. Each reconnection is counted as `reconnect`, measured from its own
 * start. The round, counted as `storm`, lasts until the last session is connected again.
 */
export class StormRecipe implements Recipe {
  readonly #world: RecipeWorld
  readonly #shape: StormShape
  readonly #sessions: OwnSession[] = []

  constructor(world: RecipeWorld, shape: StormShape) {
    this.#world = world
    this.#shape = shape
  }

  async prepare(): Promise<void> {
    this.#sessions.push(...Array.from({ length: this.#shape.size }, () => this.#world.openSession()))
    await Promise.all(
      this.#sessions.map(async ({ client }) => {
        await client.connected({ timeoutMs: CONNECT_MAX_MS })
        await client.exists(this.#world.root, { watch: () => undefined })
      }),
    )
  }

  async play(count: CountPart): Promise<void> {
    const cutMs = this.#world.nowMs()
    const errors = await Promise.all(this.#sessions.map((session) => this.#comeBack(session, cutMs, count)))
    const failed = errors.find((error) => error !== WireError.ok)
    if (failed !== undefined) throw new ZooKeeperError(failed, 'createSession', null)
  }

  restore(): Promise<void> {
    return Promise.resolve()
  }

  async close(): Promise<void> {
    await Promise.all(this.#sessions.splice(0).map((session) => session.close()))
  }

  /** @returns error code; 0 on success */
  async #comeBack({ client }: OwnSession, cutMs: number, count: CountPart): Promise<number> {
    const { sessionId } = client
    const afterMs = this.#shape.spreadMs * this.#world.prng.float()
    client.reconnect({ afterMs })
    let error: number = WireError.ok
    try {
      await client.connected({ timeoutMs: afterMs + CONNECT_MAX_MS })
      // A new session is a failure, because the ephemeral znodes and watches of the old one are lost.
      if (client.sessionId !== sessionId) error = WireError.sessionExpired
    } catch (failure) {
      error = errorCodeOf(failure)
    }
    count('reconnect', error, cutMs + afterMs)
    return error
  }
}
