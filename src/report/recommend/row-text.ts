/** The figures and the costs of a row in words. */
import { listed } from '../../base/kernel/list-text.ts'
import { changeRange, changeText, isTooWide, rateText } from '../../base/text/numbers.ts'
import { metricWords } from '../../harness/measure/result/metric.ts'
import { staleAnswersText } from '../../tools/experiment/stale-text.ts'
import { CAPACITY } from '../../tools/recommend/trials/latency-metrics.ts'
import { hasStableRatio, isSteady } from '../../tools/recommend/trials/metric-effect.ts'
import { figuresText } from '../../tools/recommend/trials/worth.ts'
import type { TestedChange, RaceRow, RowCost } from '../../tools/recommend/race/row.ts'

/** `write p50 2.8 instead of 16 ms at 200 ops/s (-82 %, 95 % interval -85 % to -79 %)` */
export function figureText(effect: TestedChange, ratePerSecond: number | null): string {
  const { metric, test, before, after } = effect
  const range = isSteady(metric) ? '' : `, ${isTooWide(effect) ? '' : '95 % interval '}${changeRange(effect)}`
  const atRate = test === 'light' && ratePerSecond !== null ? ` at ${rateText(ratePerSecond)}` : ''
  const load = test === 'full' ? ' at full load' : atRate
  // The throughput drifts between the candidates, so their absolute figures would seem to contradict each other.
  if (metric === CAPACITY || effect.isRatioOnly === true) return ratioText(effect)
  if (!hasStableRatio(metric)) return figuresText(effect)
  return `${figuresText(effect)}${load} (${changeText(after / before)}${range})`
}

/** `throughput +31 % (95 % interval +10 % to +56 %)` */
export function ratioText(effect: TestedChange): string {
  return `${metricWords(effect.metric)} ${changeText(effect.after / effect.before)} (${isTooWide(effect) ? '' : '95 % interval '}${changeRange(effect)})`
}

/** Clauses. */
export function measuredCosts({ costs }: Pick<RaceRow, 'costs'>): readonly string[] {
  const hidden = costs.flatMap((cost) => (cost.kind === 'not-excluded' ? cost.figures.metric : []))
  const clauses = costs.map((cost) => (cost.kind === 'not-excluded' ? hiddenLossText(hidden) : rowCostText(cost)))
  return [...new Set(clauses)]
}

function hiddenLossText(metrics: readonly string[]): string {
  return `the noise can hide a loss in the ${listed(metrics.map(metricWords))}`
}

export function rowCostText(cost: RowCost): string {
  switch (cost.kind) {
    case 'stale-answers':
      return staleAnswersText(cost.comparison)
    case 'loss':
    case 'small-loss':
      return figuresText(cost.figures)
    case 'possible-loss':
      return `perhaps ${figuresText(cost.figures)}`
    case 'not-excluded':
      return hiddenLossText([cost.figures.metric])
    case 'no-figure':
      return `a trial with this change gave no result for the ${metricWords(cost.metric)}`
    case 'no-time':
      return 'the budget ended before all costs were measured'
  }
}
