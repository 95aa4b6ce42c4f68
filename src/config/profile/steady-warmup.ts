/** A warm-up that lasts until the servers are steady: `--warmup steady`. */
import { isByFlag, originOf, withOrigins } from './origin.ts'
import type { RunPlan } from './plan.ts'

/** The value of `--warmup`. */
export const STEADY = 'steady'
export const STEADY_WARMUP = { leastMs: 2_000, limitMs: 60_000 } as const
/** Typical for three Apache servers on two cores. */
const USUAL_MS = 45_000

/** About how long the warm-up takes; its exact duration is known only afterwards. */
export function expectedWarmupMs({ warmupMs, warmupLimitMs }: Pick<RunPlan, 'warmupMs' | 'warmupLimitMs'>): number {
  return warmupLimitMs === undefined ? warmupMs : Math.min(warmupLimitMs, Math.max(warmupMs, USUAL_MS))
}

/** A new JVM serves a fraction of its later throughput, so without `--warmup` Apache servers warm up until they are steady. */
export function withUsualWarmup(plan: RunPlan, step?: string): RunPlan {
  const origin = originOf(plan, 'warmupMs')
  if (plan.engine !== 'apache' || !(origin.kind === 'default' || isByFlag(origin, '--thorough'))) return plan
  const steady = { ...plan, warmupLimitMs: STEADY_WARMUP.limitMs }
  return step === undefined ? steady : withOrigins(steady, { warmupMs: { kind: 'step', name: step } })
}

/** Undoes `withUsualWarmup`, for a trial that measures no speed. A warm-up that the user has asked for stays. */
export function withoutSteadyWarmup(plan: RunPlan): RunPlan {
  const { warmupLimitMs, ...fixed } = plan
  return warmupLimitMs !== undefined && originOf(plan, 'warmupMs').kind === 'default' ? fixed : plan
}
