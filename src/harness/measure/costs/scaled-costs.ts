/** The costs of servers that hold only a part of the state, because the whole does not fit the machine. */
import type { RunPlan } from '../../../plan/model/plan.ts'
import type { CostName, CostResult } from './cost-metrics.ts'
import { liveHeapOf } from '../../../plan/model/state-size.ts'

/** They are calculated from the snapshot of the full state. */
const OF_FULL_SNAPSHOT: readonly CostName[] = ['disk.writtenPerDay', 'disk.space']

/** By how much a snapshot of the full state is larger. */
export function snapshotFactor({ state }: Pick<RunPlan, 'state'>): number {
  return state?.scale === undefined || state.tree === null ? 1 : 1 / state.scale.share
}

/** Extrapolates the costs that are proportional to the state, and marks all that depend on it. */
export function forFullState(plan: RunPlan, costs: readonly CostResult[]): readonly CostResult[] {
  const { state, voters, observers } = plan
  if (state?.scale === undefined) return costs
  const servers = voters + observers
  const factors: Partial<Record<CostName, number>> = {
    'heap.live': liveHeapOf(state.scale.full, servers) / liveHeapOf(state, servers),
    'snapshot.size': snapshotFactor(plan),
    'snapshot.duration': snapshotFactor(plan),
  }
  return costs.map((cost) => {
    const { metric, value } = cost
    if (value === null || metric === 'snapshot.perDay') return cost
    const factor = OF_FULL_SNAPSHOT.includes(metric) ? 1 : factors[metric]
    if (factor === undefined) return { ...cost, scaled: 'lower-bound' }
    return { ...cost, value: value * factor, scaled: 'extrapolated' }
  })
}
