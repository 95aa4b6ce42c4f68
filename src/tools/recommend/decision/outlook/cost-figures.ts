/** The sizes and outages of today and of the recommended changes together. */
import { mean } from 'simple-statistics'
import { THRESHOLDS } from '../../../../base/stats/thresholds.ts'
import { estimateOf, isLongerByLog, type RaceRow } from '../../race/row.ts'
import { METRICS_OF } from '../../trials/tests.ts'
import { isBeyond, type BeforeAndAfter } from '../../trials/worth.ts'
import { gainOfAdvice } from '../whole-advice.ts'
import { EFFECT_WORDS, predictionOf, unitOf, type Prediction } from './prediction.ts'
import type { Metrics } from '../../../../harness/trial/trial.ts'
import { rangeIn } from '../../trials/range-metrics.ts'
import { isClear } from '../../race/gain-rule.ts'

export const COST_METRICS = [...new Set([...METRICS_OF.failures, ...Object.keys(THRESHOLDS.prices)])]

/** @param aims the metrics that the changes should improve */
export function costFigures(whole: RaceRow, aims: readonly string[]): readonly Prediction[] {
  const pairs = whole.pairs.filter(({ test }) => test === 'failures')
  return [...METRICS_OF.cycle, ...COST_METRICS].flatMap((metric): Prediction | [] => {
    const gain = aims.includes(metric) ? gainOfAdvice(whole, metric) : null
    if (gain?.isConfirmed === true) return predictionOf(gain)
    const estimate = METRICS_OF.cycle.includes(metric) ? gain : estimateOf({ metric, test: 'failures' }, pairs)
    const repeated = whole.effects.find((each) => each.metric === metric && isClear(each))
    if (estimate !== null) return { ...predictionOf(repeated ?? estimate), effect: verdictOn(estimate, whole) }
    // Without a purge, today's space has no limit.
    const space = metric === 'disk.space' ? pairs.flatMap(({ withChange }) => withChange[metric] ?? []) : []
    return space.length === 0 ? [] : { ...predictionOf({ metric, before: Infinity, after: mean(space) }), today: null }
  })
}

function verdictOn(estimate: BeforeAndAfter, { pairs, effects }: RaceRow): Prediction['effect'] {
  const { metric, before, after } = estimate
  const limit = THRESHOLDS.prices[metric] ?? (unitOf(metric) === 'bytes' ? THRESHOLDS.markedSize : undefined)
  if (isBeyond(estimate, limit) || (after > before && isLongerByLog(metric, pairs))) return 'worse'
  return EFFECT_WORDS[effects.find((each) => each.metric === metric)?.verdict ?? 'inconclusive']
}

/** @param pairs the trials of the figure */
export function withRanges(
  figure: Prediction,
  pairs: readonly Record<'without' | 'withChange', Metrics>[],
): Prediction {
  const [today, promised] = (['without', 'withChange'] as const).map((side) =>
    rangeIn(
      pairs.map((pair) => pair[side]),
      figure.metric,
    ),
  )
  return today && promised ? { ...figure, ranges: { today, promised } } : figure
}
