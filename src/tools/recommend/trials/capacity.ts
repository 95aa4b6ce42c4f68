/** Capacity of the recommended configuration at different concurrencies, and with servers lost. */
import { levelOf } from '../../../plan/workload/full-load.ts'
import type { ScalabilityResult } from '../../../harness/measure/result/bench-result.ts'
import { isLatency } from '../../../harness/measure/result/metric.ts'
import { isWrite } from '../../../plan/model/read-or-write.ts'
import { runBench } from '../../../harness/measure/run/run-bench.ts'
import type { RunBenchOptions } from '../../../harness/measure/run/run-bench.ts'
import type { Threshold } from '../../../harness/measure/result/threshold.ts'
import type { RunPlan, Workload } from '../../../plan/model/plan.ts'
import { saturationPoint } from '../../../base/stats/saturation.ts'
import type { LoadPoint } from '../../../base/stats/saturation.ts'
import type { ScalabilityFit } from '../../../base/stats/scalability-law.ts'

/** Throughput by concurrency, with the saturation point. */
export interface SaturationSweep {
  /** Ascending by concurrency. */
  readonly points: readonly LoadPoint[]
  /** The saturation point, not the knee of a benchmark; null when the highest concurrency still increased the throughput. */
  readonly knee: LoadPoint | null
  /** The Universal Scalability Law fitted to the same points, by requests in flight per session. */
  readonly law: ScalabilityFit
}

/** The load that an ensemble sustained with some servers lost. */
export interface CarriedLoad {
  readonly lost: number
  /** The latency limit that was met; null without a limit, when the load was the maximum throughput. */
  readonly slo: string | null
  /** Operations per second; null when no tested rate met the limit. */
  readonly opsPerSecond: number | null
  readonly writesPerSecond: number | null
  /** 99th percentile over all operations, in milliseconds; null with a limit or with too few samples. */
  readonly p99Ms: number | null
}

type CapacityOptions = Pick<RunBenchOptions, 'signal' | 'onProgress' | 'onLeftBehind' | 'hosts' | 'opens'>

/** Duration in trial lengths; longer than a trial because it is split into several parts. */
const LENGTHS_OF_TRIAL = 2
/** Minimum duration of a search for a rate, because each step needs enough samples for a percentile. */
const RATE_SEARCH_LEAST_MS = 10_000
/** Minimum for the highest number of requests in flight per session, otherwise twice that of the workload. Values are powers of two. */
const IN_FLIGHT_LEAST = 32
const POINTS_MAX = 9

/** Tests pass a fake. */
export type Bench = typeof runBench

/** @throws ZktuneError as `runBench` */
export async function measureSaturation(
  plan: RunPlan,
  options: CapacityOptions,
  bench: Bench = runBench,
): Promise<SaturationSweep> {
  const values = inFlightValues(levelOf(plan))
  const { sessions } = plan.workload
  const load = { kind: 'sweep', over: 'inFlight', values } as const
  const workload = { ...plan.workload, inFlight: values.at(-1) ?? 1 }
  const result = await bench({ ...plan, repeats: 1, workload, load }, { ...options, probesDisks: false })
  options.signal?.throwIfAborted()
  const points = result.phases.map(({ opsPerSecond, latencyUs }, index) => {
    return { concurrency: sessions * (values[index] ?? 0), opsPerSecond, p99Ms: inMs(latencyUs.p99) }
  })
  return { points, knee: saturationPoint(points), law: lawOf(result.scalability) }
}

function lawOf(fit: ScalabilityResult | null): ScalabilityFit {
  if (fit === null) return { law: null, refused: 'the concurrency was not varied' }
  // The points are left out because `points` has them with their latencies.
  return fit.law === null
    ? { law: null, refused: fit.refused ?? 'the fit is missing' }
    : { law: fit.law, refused: null }
}

/**
 * Measures the load without a lost server, and with `lost` followers stopped.
 *
 * @throws ZktuneError as `runBench`
 */
export async function measureLosses(
  plan: RunPlan,
  { lost, constraints }: { readonly lost: number; readonly constraints: readonly Threshold[] },
  options: CapacityOptions,
  bench: Bench = runBench,
): Promise<readonly CarriedLoad[]> {
  const slo = constraints.find((each) => isLatency(each) && each.comparison.startsWith('<')) ?? null
  const carried: CarriedLoad[] = []
  for (const losses of lost === 0 ? [0] : [0, lost]) {
    carried.push(slo === null ? await measureAtFullLoad(losses) : await measureUnderLimit(losses, slo))
  }
  return carried

  async function measureAtFullLoad(losses: number): Promise<CarriedLoad> {
    const { phases } = await bench(
      { ...longer(plan), load: { kind: 'closed' } },
      { ...options, losses, probesDisks: false },
    )
    options.signal?.throwIfAborted()
    const [phase] = phases
    return {
      lost: losses,
      slo: null,
      opsPerSecond: phase?.opsPerSecond ?? null,
      writesPerSecond: phase?.write?.opsPerSecond ?? null,
      p99Ms: phase === undefined ? null : inMs(phase.latencyUs.p99),
    }
  }

  async function measureUnderLimit(losses: number, { text }: Threshold): Promise<CarriedLoad> {
    const load = { kind: 'find-rate', objective: text, arrivals: 'poisson' } as const
    const long = longer(plan)
    const durationMs = Math.max(RATE_SEARCH_LEAST_MS, long.durationMs)
    const { rateSearch } = await bench({ ...long, durationMs, load }, { ...options, losses, probesDisks: false })
    options.signal?.throwIfAborted()
    const opsPerSecond = rateSearch?.ratePerSecond ?? null
    const writesPerSecond = opsPerSecond === null ? null : opsPerSecond * writeShare(plan.workload)
    return { lost: losses, slo: text, opsPerSecond, writesPerSecond, p99Ms: null }
  }
}

/** Powers of two from 1, up to at least twice the workload's requests in flight. */
export function inFlightValues({ inFlight }: Pick<Workload, 'inFlight'>): readonly number[] {
  const last = Math.max(IN_FLIGHT_LEAST, 2 * inFlight)
  const values: number[] = []
  for (let value = 1; value < 2 * last && values.length < POINTS_MAX; value *= 2) values.push(value)
  return values
}

function longer(plan: RunPlan): RunPlan {
  return { ...plan, repeats: 1, durationMs: LENGTHS_OF_TRIAL * plan.durationMs }
}

function writeShare({ mix }: Workload): number {
  const kinds = Object.entries(mix) as [keyof typeof mix, number][]
  const all = kinds.reduce((sum, [, weight]) => sum + weight, 0)
  return kinds.reduce((sum, [kind, weight]) => sum + (isWrite(kind) ? weight : 0), 0) / all
}

function inMs(us: number | null): number | null {
  return us === null ? null : us / 1_000
}
