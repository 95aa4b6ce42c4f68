import { WireError } from '../../../protocol/wire/wire-error.ts'
import { errorCodeOf, RecipeError } from './recipe-error.ts'
import type { CountPart, Recipe, RecipeWorld } from './recipe.ts'

/** Time limit for a round. A longer round usually waits for a notification that was lost with its session. */
const ROUND_MAX_MS = 10_000

interface PlayHooks {
  /** Called after the preparation, when the measured round starts. */
  readonly onBegin: () => void
  readonly count: CountPart
  /** The measured part has ended. After a success, `onOver` may still report an error of the restoration. */
  readonly onDone: (error: number) => void
  /** The next round may start. @param error of this round; 0 without one */
  readonly onOver: (error: number) => void
}

/** Runs the rounds of one recipe. After an error it starts with a new recipe. */
export class RecipePlayer {
  readonly #world: RecipeWorld
  readonly #make: (world: RecipeWorld) => Recipe
  #recipe: Recipe | null = null
  #madeCount = 0

  constructor(world: RecipeWorld, make: (world: RecipeWorld) => Recipe) {
    this.#world = world
    this.#make = make
  }

  /** Runs one round; never two at the same time. Rejects only for unexpected errors. */
  async play({ onBegin, count, onDone, onOver }: PlayHooks): Promise<void> {
    try {
      const recipe = this.#recipe ?? (await this.#prepared(onBegin))
      await this.#inTime(recipe.play(count))
      onDone(WireError.ok)
      await this.#inTime(recipe.restore())
    } catch (error) {
      const code = errorCodeOf(error)
      await this.close()
      onDone(code)
      onOver(code)
      return
    }
    onOver(WireError.ok)
  }

  async close(): Promise<void> {
    const recipe = this.#recipe
    this.#recipe = null
    await recipe?.close()
  }

  async #prepared(onBegin: () => void): Promise<Recipe> {
    // The new name avoids conflicts with znodes of the previous recipe.
    const recipe = this.#make({ ...this.#world, name: `${this.#world.name}-${this.#madeCount++}` })
    this.#recipe = recipe
    await this.#inTime(recipe.prepare())
    onBegin()
    return recipe
  }

  #inTime(work: Promise<void>): Promise<void> {
    return new Promise((resolve, reject) => {
      const timer = this.#world.setTimer(ROUND_MAX_MS, () => reject(new RecipeError(WireError.requestTimeout)))
      const settle = (answer: () => void): void => {
        timer.cancel()
        answer()
      }
      work.then(
        () => settle(resolve),
        (error: Error) => settle(() => reject(error)),
      )
    })
  }
}
