/** The change of a side from its baseline in their own pairs. `compare`, sweeps and all trials of `recommend` get it from here. */
import {
  judgePairs,
  type ErrorBudget,
  type PairedJudgement,
  type PairedVerdict,
} from '../../base/stats/paired-verdict.ts'
import { metricKind } from '../../harness/measure/result/metric.ts'
import { despiteFailures, underConditions, type PairConditions } from './pair-conditions.ts'

/** The correction is a factor for their ratio. It evens out the CPU time that compilers and other programs took from each. */
export type Pair = readonly [baseline: number, side: number, correction?: number]

export interface PairedMetric {
  readonly name: string
  readonly isHigherBetter: boolean
  /** All are above 0. */
  readonly values: readonly Pair[]
  readonly conditions: PairConditions
  /** See `PairedFigure`. */
  readonly weight?: number
}

export interface PairedChange {
  /** `all.opsPerSecond`, `set.p99`, `failover.withoutWritesMs`. */
  readonly metric: string
  /** Configuration / baseline: the geometric mean over the pairs. */
  readonly ratio: number | null
  /** The interval at `design.confidence`; null with fewer than two pairs. */
  readonly low: number | null
  readonly high: number | null
  readonly pairs: number
  readonly verdict: PairedVerdict
}

/** The metrics share the chance of a wrong verdict. */
export function judgeTogether<Metric extends PairedMetric>(
  metrics: readonly Metric[],
  minEffect?: number,
  budget?: ErrorBudget,
): readonly (Metric & PairedJudgement)[] {
  const figures = metrics.map(({ name, values, isHigherBetter, conditions, weight = 1 }) => {
    const pairs = values.map(([left, right, correction = 1]) => [Math.log(left), Math.log(right * correction)] as const)
    return underConditions({ pairs, kind: metricKind(name), isHigherBetter, weight }, conditions, name)
  })
  const judged = judgePairs(figures, minEffect, budget)
  return metrics.map((metric, at) => ({
    ...metric,
    ...despiteFailures(judged[at] as PairedJudgement, metric.conditions),
  }))
}

export function changeOf({ name, ratio, interval, pairs, verdict }: PairedMetric & PairedJudgement): PairedChange {
  return { metric: name, ratio, low: interval?.low ?? null, high: interval?.high ?? null, pairs, verdict }
}
