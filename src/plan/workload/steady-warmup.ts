/** A warm-up that lasts until the servers are steady: `--warmup steady`. */
import { originOf } from '../model/origin.ts'
import type { RunPlan } from '../model/plan.ts'

/** The value of `--warmup`. */
export const STEADY = 'steady'
export const STEADY_WARMUP = { leastMs: 2_000, limitMs: 60_000 } as const
/** Typical for three Apache servers on two cores. */
const USUAL_MS = 45_000

/** About how long the warm-up takes; its exact duration is known only afterwards. */
export function expectedWarmupMs({ warmupMs, warmupLimitMs }: Pick<RunPlan, 'warmupMs' | 'warmupLimitMs'>): number {
  return warmupLimitMs === undefined ? warmupMs : Math.min(warmupLimitMs, Math.max(warmupMs, USUAL_MS))
}

/** Removes the default wait for steady servers, for a trial that measures no speed. A warm-up that the user has asked for stays. */
export function withoutSteadyWarmup(plan: RunPlan): RunPlan {
  const { warmupLimitMs, ...fixed } = plan
  return warmupLimitMs !== undefined && originOf(plan, 'warmupMs').kind === 'default' ? fixed : plan
}
