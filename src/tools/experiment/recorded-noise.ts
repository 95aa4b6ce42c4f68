/**
 * The noise between equal sides that keep their servers. `npm run bench -- judge` calculates these values from the recording of the same
 * name in bench/judge/noise/servers, and a test compares them.
 */
import type { RecordedNoise } from '../../base/stats/paired-verdict.ts'
import { metricKind } from '../../harness/measure/result/metric.ts'
import type { RunPlan } from '../../plan/model/plan.ts'

export type RecordedEngine = 'builtin' | 'apache'

export interface RecordedFigures {
  readonly throughput?: RecordedNoise
  readonly median: RecordedNoise
  /** The p99. */
  readonly tail?: RecordedNoise
}

/** `tree`: with a large tree. `busy`: with that tree, at a rate that fills the cores. */
export const RECORDED_NOISE = {
  builtin: { throughput: { ofPair: 0.085, ofServers: 0.055 }, median: { ofPair: 0.082, ofServers: 0.037 } },
  apache: { throughput: { ofPair: 0.082, ofServers: 0.05 }, median: { ofPair: 0.046, ofServers: 0.021 } },
  'builtin-tree': {
    throughput: { ofPair: 0.256, ofServers: 0.137 },
    median: { ofPair: 0.178, ofServers: 0.153 },
    tail: { ofPair: 0.952, ofServers: 0.426 },
  },
  'apache-tree': {
    throughput: { ofPair: 0.235, ofServers: 0.107 },
    median: { ofPair: 0.173, ofServers: 0.09 },
    tail: { ofPair: 1.384, ofServers: 0.939 },
  },
  'builtin-busy': { median: { ofPair: 0.683, ofServers: 0.305 } },
  'apache-busy': { median: { ofPair: 0.599, ofServers: 0.268 } },
} satisfies Record<string, RecordedFigures>

export function recordedEngineOf({ engine }: Pick<RunPlan, 'engine'>): RecordedEngine {
  return engine === 'apache' ? 'apache' : 'builtin'
}

/** Null: no recording has this metric, such as the spikes of a snapshot cycle. */
export function treeNoiseOf(engine: RecordedEngine, metric: string): RecordedNoise | null {
  const { throughput, median, tail } = RECORDED_NOISE[`${engine}-tree`]
  if (metricKind(metric) === 'throughput') return throughput
  if (/^(all|read|write)\.p50$/.test(metric)) return median
  return /^(all|read|write)\.p99$/.test(metric) ? tail : null
}
