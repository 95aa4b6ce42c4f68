import { atLevel } from '../../../plan/workload/full-load.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import type { Metric } from '../result/bench-result.ts'
import { costsAmong, isLatency } from '../result/metric.ts'

/** A calibration must not move the load at which the user's limits are judged. Costs depend on all the load of a run, so they get none. */
export function withGatedLoad(plan: RunPlan, thresholds: readonly Metric[]): RunPlan {
  const own = costsAmong(thresholds).length > 0 ? atLevel(plan, null) : plan
  return own.load.kind === 'capacity' && thresholds.some(isLatency)
    ? { ...own, load: { ...own.load, isGated: true } }
    : own
}
