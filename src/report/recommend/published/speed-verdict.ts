/** The field `verdict` of the JSON: the gain in speed of the written files. */
import type { PairedVerdict } from '../../../base/stats/paired-verdict.ts'
import { metricName } from '../../../harness/measure/result/metric.ts'
import { isForSpeed } from '../../../tools/recommend/candidates/candidate.ts'
import { appliedGains, type MeasuredRecommendation } from '../../../tools/recommend/decision/recommendation.ts'
import { isMade } from '../../../tools/recommend/race/cost-rule.ts'
import { gainOf } from '../../../tools/recommend/race/gain-rule.ts'
import { chainedEffects, hasWorked } from '../../../tools/recommend/race/race-result.ts'
import { gainIn, type TestedChange, type RaceRow } from '../../../tools/recommend/race/row.ts'
import { gainRange } from '../../../tools/recommend/trials/metric-effect.ts'

/** A ratio, above 1 for better, with its 95 % interval. */
export interface RatioInterval {
  readonly ratio: number
  readonly low: number
  readonly high: number
  /** A saved result can lack it. */
  readonly verdict?: PairedVerdict
}

export type TuningVerdict =
  /** `gain` is that of the objective. A set that is confirmed on its latency can have none there. */
  | { readonly kind: 'better'; readonly gain: RatioInterval }
  /** The search found nothing better, or the validation did not confirm the gain. */
  | { readonly kind: 'already-fine'; readonly gain: RatioInterval | null }
  /** The starting configuration fails, so there is no baseline for a gain. */
  | { readonly kind: 'start-fails'; readonly what: string }
  /** No configuration ran and met the constraints. */
  | { readonly kind: 'nothing-works'; readonly what: string }

/** The rows of the verdict. A known change that needs `--accept` is the user's choice, not a result of the search. */
export function keptRows(recommendation: MeasuredRecommendation): readonly RaceRow[] {
  return appliedGains(recommendation).filter((row) => isMade(row) || row.candidate.source !== 'known')
}

/** @param kept the rows whose changes are in the files */
export function speedVerdict(
  { race, objective }: Pick<MeasuredRecommendation, 'race' | 'objective'>,
  kept: readonly RaceRow[],
): TuningVerdict {
  if (race.startFailure !== null)
    return { kind: hasWorked(race) ? 'start-fails' : 'nothing-works', what: race.startFailure }
  const metric = metricName(objective.metric)
  const gain =
    gainInterval(chainedEffects(kept), metric) ??
    gainInterval(kept[0]?.effects ?? [], (kept[0] && gainIn(kept[0]))?.metric ?? '')
  if (gain !== null) return { kind: 'better', gain }
  const tried = race.rows.find(
    ({ outcome, candidate, effects }) =>
      candidate.source === 'search' &&
      isForSpeed(candidate) &&
      effects.length > 0 &&
      outcome !== 'gain' &&
      outcome !== 'priced',
  )
  return { kind: 'already-fine', gain: gainInterval(tried?.effects ?? [], metric) }
}

function gainInterval(effects: readonly TestedChange[], metric: string): RatioInterval | null {
  const effect = effects.find((each) => each.metric === metric)
  if (effect === undefined) return null
  const { least, most } = gainRange(effect)
  return { ratio: gainOf(effect), low: least, high: most, verdict: effect.verdict }
}
