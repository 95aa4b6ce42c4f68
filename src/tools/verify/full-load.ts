/** The last phase of `verify`. Some settings give stale answers only while requests queue up in the servers. */
import { untilAborted } from '../../base/io/until-aborted.ts'
import { ZktuneError } from '../../base/kernel/errors.ts'
import { servingServers } from '../../plan/model/plan-traits.ts'
import type { RunPlan } from '../../plan/model/plan.ts'
import { plainShape } from '../../plan/workload/workload-shape.ts'
import type { Ensemble } from '../../harness/ensemble/ensemble.ts'
import { summedAnswers, type AnswerCounts } from '../../plan/workload/load/answer-counts.ts'
import { GeneratorPool } from '../../harness/measure/generators/generator-pool.ts'
import { taskOf } from '../../harness/measure/run/run-bench.ts'
import type { FullLoadChecks } from './verify-result.ts'

/** The speed is not measured, so the checks can be frequent. */
const PACE = { pauseMs: 10, operationsPerRound: 0 }
const PERIODS = 4
const LENGTH = { share: 1 / 6, minMs: 4_000, maxMs: 10_000 }
const LOAD = { sessionsPerServer: 5, inFlight: 32, valueSizeBytes: 100, keyCount: 100 }

export function fullLoadMs({ durationMs }: RunPlan): number {
  return Math.min(LENGTH.maxMs, Math.max(LENGTH.minMs, LENGTH.share * durationMs))
}

export async function checkUnderFullLoad(
  plan: RunPlan,
  ensemble: Ensemble,
  signal: AbortSignal,
): Promise<FullLoadChecks> {
  const { sessionsPerServer, ...sizes } = LOAD
  const workload = {
    ...sizes,
    name: plan.workload.name,
    mix: { get: 1, set: 1 },
    sessions: sessionsPerServer * servingServers(plan),
    shape: plainShape(sizes.valueSizeBytes),
  }
  const load = { kind: 'closed' } as const
  const task = await taskOf({ ...plan, workload, load }, ensemble, PACE)
  if (task.checks === undefined) return { periods: [], problem: 'the servers accept too few connections' }
  const periods: AnswerCounts[] = []
  await using pool = GeneratorPool.start(task, 1)
  const cut = (): void => pool.cut()
  signal.addEventListener('abort', cut, { once: true })
  try {
    await untilAborted(pool.open(), signal)
    while (periods.length < PERIODS && !signal.aborted) {
      const recorded = await pool.run({ name: 'full load', load, durationMs: fullLoadMs(plan) / PERIODS })
      periods.push(summedAnswers(recorded).answers ?? {})
    }
    return { periods, problem: null }
  } catch (error) {
    if (!(error instanceof ZktuneError)) throw error
    return { periods, problem: error.what }
  } finally {
    signal.removeEventListener('abort', cut)
  }
}
