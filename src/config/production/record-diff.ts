/** Two records of one ensemble, such as before and after a rollout. */
import { FACT_KINDS, FACT_NAMES } from './fact-kinds.ts'
import type { Fact, FactName, Facts } from './production.ts'

export interface FactChange {
  readonly name: FactName
  /** Null: unknown. */
  readonly values: readonly [Fact<number | string> | null, Fact<number | string> | null]
  /** The second value divided by the first; null without two numbers, or if the first is 0. */
  readonly ratio: number | null
  /**
   * `better` and `worse` are for costs, and `changed` for the other values. `not comparable`: a longest time whose period
   * differs so much that this can explain the change. `unknown`: one record lacks the value.
   */
  readonly verdict: 'same' | 'changed' | 'better' | 'worse' | 'not comparable' | 'unknown'
}

/** Smaller changes are usual between two readings of the same ensemble. */
export const CHANGE_SHARE_MIN = 0.1
/** Counters have whole milliseconds. */
const CHANGE_MS_MIN = 0.1
const PERIOD_FACTOR_MAX = 2

/** Leaves out the values that neither record has. */
export function factChanges(before: Facts, after: Facts): readonly FactChange[] {
  return FACT_NAMES.flatMap((name) => {
    const one = before[name] ?? null
    const other = after[name] ?? null
    if (one === null && other === null) return []
    const ratio =
      typeof one?.value === 'number' && typeof other?.value === 'number' && one.value > 0
        ? other.value / one.value
        : null
    return [
      {
        name,
        values: [one, other],
        ratio,
        verdict: one === null || other === null ? 'unknown' : verdictOf(name, one, other),
      },
    ]
  })
}

/** The values of data, clients and load that have changed, and so can explain a change of the costs. */
export function changedDemand(changes: readonly FactChange[]): readonly FactChange[] {
  return changes.filter(
    ({ name, verdict }) => verdict === 'changed' && FACT_KINDS[name].grows && FACT_KINDS[name].topic !== 'machine',
  )
}

function verdictOf(name: FactName, one: Fact<number | string>, other: Fact<number | string>): FactChange['verdict'] {
  const { cost, unit } = FACT_KINDS[name]
  if (typeof one.value === 'string' || typeof other.value === 'string')
    return one.value === other.value ? 'same' : 'changed'
  const change = other.value - one.value
  if (Math.abs(change) <= Math.max(CHANGE_SHARE_MIN * one.value, unit === 'ms' ? CHANGE_MS_MIN : 0)) return 'same'
  if (cost === null) return 'changed'
  if (cost === 'longest' && !coversOther(change < 0 ? other : one, change < 0 ? one : other)) return 'not comparable'
  return change < 0 ? 'better' : 'worse'
}

/** A lower maximum says something only if it was watched for about as long. */
function coversOther(lower: Fact<number | string>, higher: Fact<number | string>): boolean {
  const own = lower.period?.seconds ?? lower.period?.leastSeconds ?? null
  const others = higher.period?.seconds ?? null
  return own !== null && others !== null && own * PERIOD_FACTOR_MAX >= others
}
