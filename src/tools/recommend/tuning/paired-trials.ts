/** Compares two configurations: in pairs of random order, or by the trials that they have had. */
import type { Prng } from '../../../base/kernel/prng.ts'
import { blockEffects } from '../../../base/stats/block-design.ts'
import { objectiveValue } from '../objective.ts'
import { changedKeys } from '../space/configuration-space.ts'
import type { Configuration } from '../space/configuration-space.ts'
import type { TrialPurpose } from '../trial-log.ts'
import type { RatioInterval } from './ablation.ts'
import type { Tuning } from './tuning-task.ts'

interface PairsTask {
  readonly purpose: TrialPurpose
  readonly sides: readonly [reference: Configuration, other: Configuration]
  readonly count: number
  readonly prng: Prng
}

/** The logarithms of the objective for both sides. */
type Pair = readonly [reference: number, other: number]

/** A configuration needs this lead in the trials so far to count as better, and half of it in new pairs. */
export const LEAD_LOG = Math.log(1.1)
/** A lead of this size needs no new pairs. */
export const CLEAR_LEAD_LOG = Math.log(1.4)
/** Defaults and round values may lose this much. */
export const AS_GOOD_LOG = Math.log(1.05)

/** Runs one trial. @returns the logarithm of the objective; null when the trial failed */
export async function measuredValue(
  { log, objective }: Tuning,
  purpose: TrialPurpose,
  configuration: Configuration,
): Promise<number | null> {
  const { outcome } = await log.trial({ purpose, fraction: 1, configuration })
  return outcome.kind === 'measured' ? objectiveValue(objective, outcome.metrics) : null
}

/** @returns the pairs in which both trials succeeded */
export async function measuredPairs(tuning: Tuning, { purpose, sides, count, prng }: PairsTask): Promise<Pair[]> {
  const pairs: Pair[] = []
  for (let pair = 0; pair < count && tuning.budget.hasPair; pair++) {
    const values = new Map<Configuration, number | null>()
    for (const side of prng.shuffle([...sides])) {
      values.set(side, await measuredValue(tuning, purpose, side))
    }
    const [reference, other] = sides.map((side) => values.get(side))
    if (typeof reference === 'number' && typeof other === 'number') pairs.push([reference, other])
  }
  return pairs
}

/** The other side divided by the reference; null with fewer than two pairs. */
export function gainOf(pairs: readonly Pair[]): RatioInterval | null {
  const [effect] = blockEffects(pairs)
  if (effect === undefined || effect.freedom === 0) return null
  return { ratio: Math.exp(effect.difference), low: Math.exp(effect.low), high: Math.exp(effect.high) }
}

/** The mean logarithm of the objective in the trials so far; null without a trial, or if one has failed. */
export function meanValue(tuning: Tuning, configuration: Configuration): number | null {
  return meanOf(trialValues(tuning, configuration))
}

/** Empty if one of its trials has failed. */
export function trialValues({ log, objective }: Tuning, configuration: Configuration): readonly number[] {
  const outcomes = log.records
    .filter((record) => changedKeys(record.configuration, configuration).length === 0)
    .map(({ outcome }) => outcome)
  if (outcomes.some(({ kind }) => kind === 'failed')) return []
  return outcomes.flatMap((each) => (each.kind === 'measured' ? (objectiveValue(objective, each.metrics) ?? []) : []))
}

export function meanOf(values: readonly number[]): number | null {
  return values.length === 0 ? null : values.reduce((sum, value) => sum + value, 0) / values.length
}
