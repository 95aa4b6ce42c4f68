/** The promises of a recommendation. `zktune diff` compares them with the servers after the rollout. */
import { isCounted, findCost } from '../../../../harness/measure/costs/cost-metrics.ts'
import { USED_CAPACITY } from '../../../../harness/measure/result/metric.ts'
import type { CalculatedSize } from '../../../../advice/judgement/sizes/advice.ts'
import type { TestedChange } from '../../race/row.ts'
import type { BeforeAndAfter } from '../../trials/worth.ts'
import type { ValueSources } from './value-source.ts'
import type { CostRange } from '../../../../harness/measure/costs/cost-range.ts'
import type { Mark } from '../../../../harness/measure/result/bench-result.ts'
import type { ChangedLine } from '../../facts/changed-line.ts'

export interface Prediction {
  /** A cost such as `heap.live`, a latency such as `write.p50` or `write.inServer`, `capacity.used`, or `all.opsPerSecond` at full load. */
  readonly metric: string
  readonly unit: 'bytes' | 'ms' | 'us' | 'count' | 'percent' | 'per-second'
  /** Null: there is no value, as for the disk space without a purge. */
  readonly today: number | null
  /** With the changes in the files, at the load in the record of production. */
  readonly promised: number
  readonly basis: 'measured' | 'calculated'
  /** The sources of `today` and `promised`. */
  readonly sources: ValueSources
  /** `worse` is a price. `same`: nothing changes, or the trials exclude a difference. `open`: they give no verdict. */
  readonly effect: 'better' | 'worse' | 'same' | 'open'
  /** Repeated pairs of trials give the change a confidence interval. */
  readonly hasInterval?: true
  /** For crashes and restarts, which are repeated: the ranges of `today` and `promised`. */
  readonly ranges?: { readonly today: CostRange; readonly promised: CostRange }
  /** Why the test machine has inflated both values. Absent: no such cause was seen. */
  readonly mark?: Mark
  /** No trial had the changes, so `promised` repeats today's value. */
  readonly isUntested?: true
  /** Both values were measured on the built-in engine, while production runs Apache ZooKeeper. */
  readonly isOfBuiltin?: true
}

/** The `effect` of a prediction for each verdict of paired trials. */
export const EFFECT_WORDS = { better: 'better', worse: 'worse', 'no-difference': 'same', inconclusive: 'open' } as const

export function unitOf(metric: string): Prediction['unit'] {
  if (metric === USED_CAPACITY) return 'percent'
  return findCost(metric)?.unit ?? (metric.endsWith('opsPerSecond') ? 'per-second' : 'us')
}

/** For two values that trials have measured. */
export function predictionOf(both: BeforeAndAfter | TestedChange): Prediction {
  const { metric, before, after } = both
  const unit = unitOf(metric)
  const effect = after > before === (unit === 'per-second') ? 'better' : 'worse'
  return {
    metric,
    unit,
    today: before,
    promised: after,
    basis: 'measured',
    sources: { today: 'test-servers', recommended: 'test-servers' },
    effect: before === after ? 'same' : effect,
    ...('low' in both && { hasInterval: true }),
  }
}

/** Whether the change is more than two single measurements: it has an interval, or it is counted or calculated. */
export function hasEvidence({ metric, hasInterval, sources }: Prediction): boolean {
  return hasInterval === true || sources.recommended === 'calculated' || isCounted(metric)
}

export function untestedFigure(metric: string, today: number): Prediction {
  return {
    ...predictionOf({ metric, before: today, after: today }),
    sources: { today: 'test-servers', recommended: 'not-measured' },
    effect: 'open',
    isUntested: true,
  }
}

export function bothOf({ metric, today, promised }: Prediction): BeforeAndAfter {
  return { metric, before: today ?? promised, after: promised }
}

/** Today beside one recommended configuration. */
export interface Outlook {
  readonly changes: readonly ChangedLine[]
  readonly sizes: readonly OutlookSize[]
  readonly figures: readonly Prediction[]
  /** The disk writes and the restart, by calculation. Absent: the changes alter neither. */
  readonly costs?: readonly BeforeAndAfter[]
}

export interface OutlookSize extends Pick<CalculatedSize, 'key' | 'today' | 'verdict' | 'isLowerBound'> {
  /** The calculated size if today's is unknown. */
  readonly recommended: number | null
  /** Present if the files keep a size that is too small. */
  readonly needed?: number
  readonly sources: ValueSources
}

export function sourcesOfSize({ today, recommended }: Pick<OutlookSize, 'today' | 'recommended'>): ValueSources {
  const source = today === null ? 'not-measured' : 'production'
  return { today: source, recommended: recommended === today ? source : 'calculated' }
}

/** One or two pairs can show several times a latency by chance, so such a figure is no promise. */
export function isUnclearLatency({ unit, effect }: Prediction): boolean {
  return unit === 'us' && effect === 'open'
}
