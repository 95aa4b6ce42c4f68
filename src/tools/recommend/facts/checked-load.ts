/** The loads at which a result is checked, besides the load of the search. */
import { requestsPerSecond } from '../../../config/production/derived-figures.ts'
import { atLevel } from '../../../plan/workload/full-load.ts'
import { hasStatedLoad } from '../../../plan/model/plan-traits.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'

/**
 * - `full`: as many requests as the servers take
 * - `ordinary`: the recorded rate of the workload if it has one, otherwise one request per session
 */
export type CheckedLoad = 'full' | 'ordinary'

type LoadedPlan = Pick<RunPlan, 'load' | 'workload'>

/** The request rate of production per second, from a recording; null without one. */
export function recordedRate({ load, workload }: LoadedPlan): number | null {
  return workload.ratePerSecond ?? (load.kind === 'replay' ? load.ratePerSecond / load.speed : null)
}

/** The same from the record of production, if there is one. The load of the trials has a lower and an upper limit. */
export function productionRate(plan: RunPlan): number | null {
  // The record then has only the writes.
  if (hasStatedLoad(plan)) return recordedRate(plan)
  return (plan.production && requestsPerSecond(plan.production)) ?? recordedRate(plan)
}

/** Whether the trials of a plan have the full load already. */
export function hasFullLoad({ load }: RunPlan): boolean {
  return load.kind !== 'open' && load.kind !== 'replay'
}

export function planAtLoad(plan: RunPlan, load: CheckedLoad, rate = recordedRate(plan)): RunPlan {
  if (load === 'full') return { ...plan, load: { kind: 'closed' } }
  if (rate === null)
    return { ...atLevel(plan, null), load: { kind: 'closed' }, workload: { ...plan.workload, inFlight: 1 } }
  return { ...plan, load: { kind: 'open', ratePerSecond: rate, arrivals: 'poisson' } }
}
