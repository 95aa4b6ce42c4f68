/** The ranges of repeated crashes and restarts among the metrics of a trial. */
import type { CostResult } from '../../../harness/measure/costs/cost-metrics.ts'
import type { Metrics } from '../../../harness/trial/trial.ts'

export type CostRange = NonNullable<CostResult['range']>

export function rangeMetrics(costs: readonly CostResult[]): Metrics {
  return Object.fromEntries(
    costs.flatMap(({ metric, range }) => Object.entries(range ?? {}).map(([end, ms]) => [`${metric}.${end}`, ms])),
  )
}

/** @returns undefined if no trial has repeated that measurement */
export function rangeIn(trials: readonly Metrics[], metric: string): CostRange | undefined {
  const ends = trials.flatMap((each) => ['low', 'high'].flatMap((end) => each[`${metric}.${end}`] ?? []))
  return ends.length === 0 ? undefined : { low: Math.min(...ends), high: Math.max(...ends) }
}
