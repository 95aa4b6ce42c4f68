/** Single trials of today's servers under the load of production. They give facts, and judge no change. */
import { leadingCopy, type CopyCheck } from '../../../plan/workload/load/copy-check.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import type { CostResult } from '../../../harness/measure/costs/cost-metrics.ts'
import type { Metrics } from '../../../harness/trial/trial.ts'
import { productionRate } from '../facts/checked-load.ts'
import { CAPACITY, LATENCY_METRICS, mediansOf } from './latency-metrics.ts'
import { copiesOf, shortListsOf, type ShortLists } from './short-lists.ts'
import { METRICS_OF, SPIKES, type CostTest } from './tests.ts'
import type { LoggedTrial } from './logged-trial.ts'

export interface TodaysFigures {
  /** The medians of the trials. The throughput is that at full load, and the latencies are those at the rate of production. */
  readonly metrics: Metrics
  /** The rate of production divided by the capacity; null without one of them. */
  readonly usedShare: number | null
  /** Absent without the time for it. */
  readonly survey?: Survey
  /** Why that trial has failed. Absent: it has not. */
  readonly surveyFailure?: string
  /** The test servers beside production. */
  readonly copy?: CopyCheck
  readonly shortLists?: ShortLists
  /** The spikes per hour, with their cycle. Absent if snapshots do not matter, and without the time for that trial. */
  readonly cycle?: CostResult
}

/** One trial with all costs. */
export interface Survey {
  readonly metrics: Metrics
  readonly costs: readonly CostResult[]
  readonly tookMs: number
}

/** Above this share of the capacity, the room is small: a peak or the loss of a server would use it up. */
export const BUSY_SHARE = 0.5

export function todaysFigures(trials: readonly LoggedTrial[], plan: RunPlan): TodaysFigures {
  const metricsIn = (test: CostTest): readonly Metrics[] =>
    todaysTrials(trials, test).flatMap(({ outcome }) => (outcome.kind === 'measured' ? [outcome.metrics] : []))
  const full = metricsIn('full')
  const ofCosts = (['ordinary', 'latency', 'cycle', 'failures', 'hang'] as const).flatMap((test) =>
    Object.entries(mediansOf(metricsIn(test), METRICS_OF[test])),
  )
  const metrics = {
    // The first trial warms up the JVMs, and often ends before they have their full speed.
    ...mediansOf(full.length > 1 ? full.slice(1) : full, [CAPACITY]),
    ...Object.fromEntries(ofCosts),
    ...mediansOf([...metricsIn('ordinary'), ...metricsIn('latency')], LATENCY_METRICS),
  }
  const rate = productionRate(plan)
  const capacity = metrics[CAPACITY]
  const { outcome, tookMs = 0 } = todaysTrials(trials, 'failures')[0] ?? {}
  const copy = leadingCopy(copiesOf(trials, 'ordinary')) ?? leadingCopy(copiesOf(trials, 'full'))
  const cycle = todaysTrials(trials, 'cycle')
    .flatMap((trial) => (trial.outcome.kind === 'measured' ? (trial.outcome.costs ?? []) : []))
    .find(({ metric, value }) => metric === SPIKES.metric && value !== null)
  const shortLists = shortListsOf(plan.workload, trials)
  return {
    metrics,
    usedShare: rate === null || capacity === undefined ? null : rate / capacity,
    ...(outcome?.kind === 'measured' && { survey: { metrics: outcome.metrics, costs: outcome.costs ?? [], tookMs } }),
    ...(outcome?.kind === 'failed' && { surveyFailure: outcome.what }),
    ...(copy && { copy }),
    ...(shortLists && { shortLists }),
    ...(cycle && { cycle }),
  }
}

export function todaysTrials(trials: readonly LoggedTrial[], test: CostTest): readonly LoggedTrial[] {
  return trials.filter(({ check }) => check?.known?.name === null && check.known.test === test)
}

export function isBusy({ usedShare }: Pick<TodaysFigures, 'usedShare'>): boolean {
  return (usedShare ?? 0) > BUSY_SHARE
}

/** The latency then measures a queue that grows for as long as the trial lasts. */
export function isOverloaded({ usedShare }: Pick<TodaysFigures, 'usedShare'>): boolean {
  return (usedShare ?? 0) >= 1
}
