/** The speed of today's files beside that of the decided ones, from the pairs of a race. */
import { findCost } from '../../../../harness/measure/costs/cost-metrics.ts'
import { isClear, isConfirmedLoss, isTail, looksBetter, looksWorse } from '../../race/gain-rule.ts'
import { chainedEffects } from '../../race/race-result.ts'
import type { TestedChange } from '../../race/row.ts'
import { areGainsKnown } from '../measured-combination.ts'
import { appliedGains, proposalFor, type MeasuredRecommendation } from '../recommendation.ts'
import { wholeAdviceOf } from '../whole-advice.ts'
import { predictionOf, type Prediction } from './prediction.ts'

/** Whether the files lack a repair that all trials had. */
export function lacksRepair(recommendation: MeasuredRecommendation): boolean {
  return recommendation.race.rows.some(
    (row) => row.candidate.source === 'repair' && proposalFor(row, recommendation)?.decision !== 'applied',
  )
}

/** @returns the largest gain first; none if the files have no measured change, or if no trial had their combination */
function effectsOfFiles(recommendation: MeasuredRecommendation): readonly TestedChange[] {
  if (!areGainsKnown(recommendation))
    return (
      wholeAdviceOf(recommendation)?.effects.filter(
        ({ metric, test }) => findCost(metric) === null && test !== 'failures',
      ) ?? []
    )
  const repairs = recommendation.race.rows.filter(({ candidate }) => candidate.source === 'repair')
  const isFromStart = !lacksRepair(recommendation) && repairs.every(({ base }) => base.length === 0)
  return isFromStart ? chainedEffects([...repairs, ...appliedGains(recommendation)]) : []
}

export function raceFigures(recommendation: MeasuredRecommendation): readonly Prediction[] {
  return effectsOfFiles(recommendation).flatMap((effect, index) => {
    const isSure = isClear(effect) && (looksBetter(effect) || looksWorse(effect))
    if (effect.isRatioOnly === true || (isTail(effect) && index > 0 && !isConfirmedLoss(effect))) return []
    return isSure ? predictionOf(effect) : { ...predictionOf(effect), effect: 'open' as const }
  })
}
