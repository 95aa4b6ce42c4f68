/**
 * Measures what each change of a configuration contributes, by comparing the configuration with and without it, in blocks. A change with a
 * clear result after the first blocks is not measured further.
 */
import type { Prng } from '../../../base/kernel/prng.ts'
import { blockEffects } from '../../../base/stats/block-design.ts'
import { studentBelow } from '../../../base/stats/student.ts'
import type { Configuration } from '../space/configuration-space.ts'

/** A ratio, above 1 for better, with its 95 % interval. */
export interface RatioInterval {
  readonly ratio: number
  readonly low: number
  readonly high: number
}

interface AblationTask {
  readonly winner: Configuration
  /** The changes, grouped by keys that have no effect without each other. */
  readonly units: readonly (readonly string[])[]
  readonly without: (keys: readonly string[]) => Configuration
  /** Draws the order within each block. */
  readonly prng: Prng
  /** The logarithm of the objective, higher is better; null when the trial failed. */
  readonly measure: (configuration: Configuration) => Promise<number | null>
  /** How many rounds of `trialsEach` trials the budget allows, within limits. */
  readonly affordable: (trialsEach: number, limits: { readonly min: number; readonly max: number }) => number
  /** Called before each round with the keys to measure and the number of trials. */
  readonly onRound: (keys: readonly string[], trials: number) => void
}

export interface UnitVerdict {
  readonly keys: readonly string[]
  /** False: the change is reverted. */
  readonly isConfirmed: boolean
  /** The winner divided by the winner without this change; null when it fails without the change, or when there is too little data. */
  readonly effect: RatioInterval | null
}

/** Minimum gain for a change to be kept, as a logarithm. */
export const GAIN_MIN_LOG = 0.02
/** First round with all variants; then only those without a clear result, this many more times. */
const BLOCKS_FIRST = 2
const BLOCKS_MORE = { min: 2, max: 6 } as const
/** A loss of this size in each of the first blocks is clear without further blocks, unless the blocks disagree. */
const CLEAR_LOG = Math.log(1.5)
/** Probability that any change is kept without a real gain, shared by all changes … */
const FALSE_KEEP_ALPHA = 0.05
/** … and limited for each change to one tail of the displayed interval, so that every kept change shows a gain. */
const FALSE_KEEP_ALPHA_EACH = 0.025

/** Values of the winner, then without each unit; null when the trial failed or was not run. */
type Block = readonly (number | null)[]

/** @returns a verdict for each unit, in the same order */
export async function ablate(task: AblationTask): Promise<readonly UnitVerdict[]> {
  const { units } = task
  if (units.length === 0) return []
  const columns = units.map((_, index) => index + 1)
  const first = await measuredBlocks(task, columns, BLOCKS_FIRST)
  const isClear = (column: number): boolean => {
    if (!first.every((block) => isClearLoss(block[0], block[column]))) return false
    const { effect } = judged(units[column - 1] ?? [], column, first, null)
    return effect === null || effect.low > 1
  }
  const doubtful = columns.filter((column) => !isClear(column))
  const rounds = doubtful.length === 0 ? 0 : task.affordable(doubtful.length + 1, BLOCKS_MORE)
  const blocks = [...first, ...(await measuredBlocks(task, doubtful, rounds))]
  return columns.map((column) => {
    const keys = units[column - 1] ?? []
    return isClear(column) ? judged(keys, column, first, null) : judged(keys, column, blocks, units.length)
  })
}

/** @param columns the units to leave out in turn, from 1 */
async function measuredBlocks(task: AblationTask, columns: readonly number[], count: number): Promise<Block[]> {
  const { winner, units, without, prng, measure, onRound } = task
  if (count === 0) return []
  const keysOf = (column: number): readonly string[] => units[column - 1] ?? []
  onRound(columns.flatMap(keysOf), count * (columns.length + 1))
  const blocks: Block[] = []
  for (let block = 0; block < count; block++) {
    const values: (number | null)[] = [null, ...units.map(() => null)]
    const columnOf = new Map([[winner, 0], ...columns.map((column) => [without(keysOf(column)), column] as const)])
    for (const configuration of prng.shuffle([...columnOf.keys()])) {
      values[columnOf.get(configuration) ?? 0] = await measure(configuration)
    }
    blocks.push(values)
  }
  return blocks
}

/**
 * @param rivals number of changes that share the error probability; null when the change is already confirmed and only its effect is
 * estimated
 */
function judged(keys: readonly string[], column: number, blocks: readonly Block[], rivals: number | null): UnitVerdict {
  const failures = blocks.filter((block) => block[0] !== null && block[column] === null).length
  if (failures > blocks.length / 2) return { keys, isConfirmed: true, effect: null }
  // All columns that were measured in every block contribute to the noise estimate.
  const others = [...(blocks[0] ?? []).keys()].filter((at) => at !== 0 && at !== column)
  const columns = [0, column, ...others.filter((at) => blocks.every((block) => block[at] !== null))]
  const whole = blocks
    .map((block) => columns.map((at) => block[at] ?? null))
    .filter((block): block is number[] => block.every((value) => value !== null))
  const [effect] = blockEffects(whole)
  if (effect === undefined || effect.freedom === 0) return { keys, isConfirmed: rivals === null, effect: null }
  // The effect describes the winner without the change, so its sign is reversed.
  const gained = -effect.difference
  const interval = { ratio: Math.exp(gained), low: Math.exp(-effect.high), high: Math.exp(-effect.low) }
  if (rivals === null) return { keys, isConfirmed: true, effect: interval }
  const isSure =
    effect.standardError === 0 ||
    1 - studentBelow(gained / effect.standardError, effect.freedom) <=
      Math.min(FALSE_KEEP_ALPHA_EACH, FALSE_KEEP_ALPHA / rivals)
  return { keys, isConfirmed: gained > GAIN_MIN_LOG && isSure, effect: interval }
}

/** True when it failed without the change, or was much worse. */
function isClearLoss(winner: number | null | undefined, without: number | null | undefined): boolean {
  if (typeof winner !== 'number') return false
  return typeof without !== 'number' || winner - without > CLEAR_LOG
}
