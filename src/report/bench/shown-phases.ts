/** The phases of a result as people see them. */
import { meanInterval } from '../../base/stats/mean-interval.ts'
import { byPercentile } from '../../base/stats/percentiles.ts'
import type { BenchResult, LatencySummary, OperationResult } from '../../harness/measure/result/bench-result.ts'
import { OPERATION_KINDS } from '../../plan/model/plan.ts'

/**
 * Several runs have two values for a figure: that of all requests together in `phases`, and the mean over the runs in `headline`.
 * This gives the phases the means, so that tables and charts agree with the headline.
 */
export function withMeansOfRuns(result: BenchResult): BenchResult {
  if (result.boots.length < 2) return result
  const phases = result.phases.map((phase) => {
    const runs = result.boots.flatMap((boot) => boot.phases.filter(({ name }) => name === phase.name))
    const operations = OPERATION_KINDS.flatMap((kind) => {
      const all = phase.byOperation[kind]
      const own = runs.flatMap(({ byOperation }) => byOperation[kind] ?? [])
      return all === undefined ? [] : [[kind, averaged(all, own)] as const]
    })
    return { ...averaged(phase, runs), byOperation: Object.fromEntries(operations) }
  })
  return { ...result, phases }
}

function averaged<T extends OperationResult>(all: T, runs: readonly OperationResult[]): T {
  const latencies = runs.map((run) => run.latencyUs)
  const services = runs.flatMap((run) => run.serviceUs ?? [])
  return {
    ...all,
    opsPerSecond: meanOf(runs.map((run) => run.opsPerSecond)) ?? all.opsPerSecond,
    latencyUs: averagedLatency(all.latencyUs, latencies),
    serviceUs: all.serviceUs === null ? null : averagedLatency(all.serviceUs, services),
  }
}

function averagedLatency(all: LatencySummary, runs: readonly LatencySummary[]): LatencySummary {
  return { ...all, ...byPercentile((name) => meanOf(runs.flatMap((run) => run[name] ?? [])) ?? all[name]) }
}

/** As `headlineOf` takes it. */
function meanOf(values: readonly number[]): number | null {
  return values.every((value) => value > 0) ? (meanInterval(values)?.value ?? null) : null
}
