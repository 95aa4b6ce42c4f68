import { Prng } from '../../../src/base/kernel/prng.ts'
import type { RunPlan } from '../../../src/plan/model/plan.ts'
import type { Arm } from '../../../src/tools/compare/arm.ts'
import { comparedMetric } from '../../../src/tools/compare/compared-metric.ts'
import type { CompareRequest } from '../../../src/tools/compare/run-compare.ts'
import type { FailedTrial, MeasuredTrial, Trial, TrialRunner } from '../../../src/harness/trial/trial.ts'
import { RESULT } from '../../report/bench/bench-example.ts'
import { normal } from '../../base/stats/simulated-boots.ts'

export const THROUGHPUT = comparedMetric('throughput', 'test')

/** A configuration for comparisons; `changes` override the example plan. */
export function arm(label: string, name: string, changes: Partial<RunPlan> = {}): Arm {
  return { label, name, plan: { ...RESULT.plan, durationMs: 6_000, ...changes } }
}

export function request(arms: readonly Arm[], changes: Partial<CompareRequest> = {}): CompareRequest {
  const length = { kind: 'pairs', pairs: 10 } as const
  return { arms, metrics: [THROUGHPUT], length, minEffect: 0.05, failover: false, acrossDurability: false, ...changes }
}

export function measured(
  metrics: MeasuredTrial['metrics'],
  health: Partial<MeasuredTrial['health']> = {},
): MeasuredTrial {
  return {
    kind: 'measured',
    startedAt: '2026-11-22T20:00:00.000Z',
    tookMs: 8_000,
    folder: null,
    durability: 'synced',
    metrics,
    health: { steady: true, unsteadyBecause: null, clientLimited: null, events: [], ...health },
    result: RESULT,
  }
}

export function failed(why: FailedTrial['why'], what: string): FailedTrial {
  const { startedAt, tookMs, folder, durability } = measured({})
  return { kind: 'failed', startedAt, tookMs, folder, durability, why, what, result: null }
}

/** Simulated servers with a capacity of 10,000/s times the factor of their storage profile, with random noise per trial. */
export function servers(
  factors: Readonly<Record<string, number>>,
  noise = 0.03,
  seed = 11,
): { readonly tryOnce: TrialRunner; readonly plans: RunPlan[] } {
  const prng = new Prng(seed)
  const plans: RunPlan[] = []
  const tryOnce: TrialRunner = (plan) => {
    plans.push(plan)
    const speed = (factors[plan.profiles.storage] ?? 1) * Math.exp(noise * normal(prng))
    const trial: Trial = measured({ 'all.opsPerSecond': 10_000 * speed, 'all.p50': 500 / speed, 'all.errors': 0 })
    return Promise.resolve(trial)
  }
  return { tryOnce, plans }
}

/** Changes a plan's storage profile, which selects the factor in `servers`. */
export function storage(name: string): Partial<RunPlan> {
  return { profiles: { ...RESULT.plan.profiles, storage: name } }
}
