import { withAssignedLoad } from '../plan/assigned-flags.ts'
import { parseFault, plannedFaults } from '../../harness/fault/fault-plan.ts'
import { gather } from '../../base/kernel/problems.ts'
import type { Problem } from '../../base/kernel/problems.ts'
import type { BenchResult } from '../../harness/measure/result/bench-result.ts'
import { checkCosts, costsForFlag, usualCycleCosts } from '../../harness/measure/costs/planned-costs.ts'
import { costsAmong } from '../../harness/measure/result/metric.ts'
import { parseRateObjective, parseThreshold } from '../../harness/measure/result/threshold.ts'
import type { RunPlan } from '../../plan/model/plan.ts'
import { withProduction } from '../plan/production-source.ts'
import { runPlan, type FinishedRun, type PlanRunOptions } from '../plan/run-plan.ts'
import type { BenchFlags } from '../call/options.ts'
import { checkReleaseFlag } from '../plan/chosen-release.ts'
import { BENCH_FLAGS } from '../call/flags/measure-flags.ts'
import type { Caller } from '../call/caller.ts'
import { startNotes } from '../../plan/gaps/plan-gaps.ts'
import { planFor } from '../plan/planner.ts'
import { interruptibly } from '../../base/io/interruptibly.ts'
import { CYCLE_PERCENTILES, SPIKE_HEIGHT } from '../../harness/measure/costs/cost-metrics.ts'

interface PlannedBench {
  readonly plan: RunPlan
  readonly options: PlanRunOptions
}

/** @param problems errors that the caller has found; they are thrown together with those of the flags */
export async function bench(
  flags: BenchFlags,
  caller: Caller,
  problems: Problem[] = [],
): Promise<FinishedRun<BenchResult>> {
  const { plan, options } = await planBench(flags, caller, problems)
  for (const text of startNotes(plan)) caller.progress.note(text)
  return await runPlan(plan, flags, options, caller)
}

/** Starts no server. @throws InvalidInput with all errors, those in `problems` included */
export async function planBench(given: BenchFlags, caller: Caller, problems: Problem[]): Promise<PlannedBench> {
  const flags = withAssignedLoad(given, BENCH_FLAGS, problems)
  if (flags.metric !== undefined) {
    const what = 'this flag has an effect only with --sweep'
    problems.push({
      code: 'UsageConflict',
      where: '--metric',
      what,
      mend: 'Add --sweep, or use --plain for all metrics.',
    })
  }
  const thresholds = (flags.threshold ?? []).flatMap((text) => gather(problems, () => parseThreshold(text)) ?? [])
  if (flags.findRate !== undefined) gather(problems, () => parseRateObjective(flags.findRate ?? ''))
  for (const text of flags.fault ?? []) gather(problems, () => parseFault(text))
  const source = await withProduction(flags, caller, { command: 'bench' })
  const plan = await interruptibly(
    () => planFor('bench', source, { problems, settings: caller.settings, thresholds }),
    caller.signal,
  )
  plannedFaults(plan)
  checkReleaseFlag(flags.zookeeperVersion, plan.engine, caller.settings)
  // A threshold needs its latency, however long the cycles take.
  const needsWholeCycles = costsAmong(thresholds).some((name) => [...CYCLE_PERCENTILES, SPIKE_HEIGHT].includes(name))
  const costs = [
    ...costsForFlag(flags.costs, plan),
    ...(needsWholeCycles ? CYCLE_PERCENTILES : usualCycleCosts(flags.costs, plan)),
  ]
  checkCosts(costsAmong(thresholds), plan)
  return { plan, options: { thresholds, costs } }
}
