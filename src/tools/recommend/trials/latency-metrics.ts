/** The breakdown of a trial among its metrics. */
import { median } from 'simple-statistics'
import {
  STAGES,
  stagesOf,
  stageTimes,
  timeIn,
  type Breakdown,
  type Stage,
  type StageTimes,
} from '../../../config/production/latency/breakdown.ts'
import type { LatencyCause } from '../../../config/production/latency/cause.ts'
import { IN_SERVER } from '../../../harness/measure/result/metric.ts'
import type { Metrics } from '../../../harness/trial/trial.ts'

/** The mean times within the servers, in milliseconds. A kind of request without a figure has 0. */
interface Latencies {
  readonly write: StageTimes
  readonly readMs: number
}

export const CAPACITY = 'all.opsPerSecond'
export const LATENCY_METRICS = [IN_SERVER.write, IN_SERVER.read, ...STAGES.map(stageMetric)]

function latenciesOf({ write, read }: Pick<Breakdown, 'write' | 'read'>): Latencies {
  return {
    write: stagesOf(write),
    readMs: read?.meanMs ?? 0,
  }
}

export function latencyMetrics(breakdown: Breakdown): Metrics {
  const { write, read } = breakdown
  const stages = STAGES.map((stage) => [stageMetric(stage), 1_000 * latenciesOf(breakdown).write[stage]] as const)
  return {
    ...(write && { [IN_SERVER.write]: 1_000 * write.meanMs, ...Object.fromEntries(stages) }),
    ...(read && { [IN_SERVER.read]: 1_000 * read.meanMs }),
  }
}

/** The inverse of `latencyMetrics`. */
export function latenciesIn(metrics: Metrics): Latencies {
  return {
    write: stageTimes((stage) => (metrics[stageMetric(stage)] ?? 0) / 1_000),
    readMs: (metrics[IN_SERVER.read] ?? 0) / 1_000,
  }
}

/** @param stages count only for a write */
export function meanMsOf(
  { write, readMs }: Latencies,
  request: LatencyCause['request'],
  stages: readonly Stage[] = STAGES,
): number {
  return request === 'read' ? readMs : timeIn(write, stages)
}

export function mediansOf(trials: readonly Metrics[], names: readonly string[]): Metrics {
  return Object.fromEntries(
    names.flatMap((name) => {
      const values = trials.flatMap((metrics) => metrics[name] ?? [])
      return values.length === 0 ? [] : [[name, median(values)] as const]
    }),
  )
}

function stageMetric(stage: Stage): string {
  return `stage.${stage}`
}
