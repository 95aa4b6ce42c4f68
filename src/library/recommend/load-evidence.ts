/** Measures running servers as they are, below a temporary znode. */
import { ZktuneError } from '../../base/kernel/errors.ts'
import type { RunPlan } from '../../plan/model/plan.ts'
import { allMetrics } from '../../harness/measure/result/metric.ts'
import type { Evidence } from '../../tools/recommend/decision/evidence.ts'
import type { Caller } from '../call/caller.ts'
import { runPlan } from '../plan/run-plan.ts'

export async function measureLoad(plan: RunPlan, caller: Caller): Promise<Evidence> {
  const { result } = await runPlan(plan, { results: false }, {}, caller)
  if (result.partial) {
    const mend = 'Run the command again. No test data is left on the servers.'
    throw new ZktuneError('Interrupted', {
      where: 'zktune recommend',
      what: 'interrupted during the measurement',
      mend,
    })
  }
  const load = { workload: plan.workload.name, durationMs: plan.durationMs, metrics: allMetrics(result) }
  return { kind: 'load', load, seed: plan.seed }
}
