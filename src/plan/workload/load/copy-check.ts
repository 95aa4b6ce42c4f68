/** Whether the test servers hold and do what production does, and which metrics depend on that. */
import type { Stage, StageTimes } from '../../../config/production/latency/breakdown.ts'

/** The figures that get a verdict. */
export type CopyPart =
  | 'readsPerSecond'
  | 'writesPerSecond'
  | 'changesPerWrite'
  | 'logBytesPerSecond'
  | 'sentBytesPerSecond'
  | 'notificationsPerSecond'
  | 'znodes'
  | 'dataBytes'
  | 'watches'
  | 'connections'

/** These depend on the hardware. The CPU time is that of all servers together, without JIT compilers. */
export type CopyTime = 'readLatencyMs' | 'writeLatencyMs' | 'cpuUsPerRequest'

export interface CopyFigure {
  /** Null: unknown. */
  readonly production: number | null
  /** The value of the test servers, at the rate of the run. */
  readonly copy: number | null
  /** `unknown`: the record lacks the value. `unchecked`: the run cannot tell. Null for a time. */
  readonly verdict: 'matches' | 'differs' | 'unknown' | 'unchecked' | null
  /** The input or flag that would help, as a noun phrase; null: none is needed. With `matches`, production's value is a rough estimate. */
  readonly helps: string | null
}

export interface CopyCheck {
  /** `incomplete`: no part differs, but one is unknown or unchecked. */
  readonly verdict: 'matches' | 'differs' | 'incomplete'
  /** The request rate of the run divided by that of production. The verdicts allow for it. Null: unknown. */
  readonly speed: number | null
  readonly figures: Readonly<Record<CopyPart | CopyTime, CopyFigure>>
  /** Absent unless both have the stages of their writes, at the same rate. */
  readonly stages?: CopyStages
}

/** The mean stages of a write. */
export interface CopyStages {
  readonly production: StageTimes
  readonly copy: StageTimes
  readonly verdict: 'matches' | 'faster' | 'slower'
  /** The stage with the largest part of the difference; null with `matches`. */
  readonly stage: Stage | null
}

/** A part matches if it is within this share of production's value. */
export const COPY_TOLERANCE = 0.2

export const COPY_RATES: readonly CopyPart[] = [
  'readsPerSecond',
  'writesPerSecond',
  'logBytesPerSecond',
  'sentBytesPerSecond',
  'notificationsPerSecond',
]
export const COPY_LOAD: readonly CopyPart[] = [...COPY_RATES, 'changesPerWrite']
const TREE: readonly CopyPart[] = ['znodes', 'dataBytes']
const CLIENTS: readonly CopyPart[] = ['watches', 'connections']
export const COPY_PARTS: readonly CopyPart[] = [...COPY_LOAD, ...TREE, ...CLIENTS]

/** A server keeps its latest transactions in memory, and reads its log at a start and in an election. */
const STORED: readonly CopyPart[] = ['logBytesPerSecond', ...TREE]
const HELD: readonly CopyPart[] = [...STORED, ...CLIENTS]
const WRITTEN: readonly CopyPart[] = ['writesPerSecond', ...STORED]

/** By metric, or by its subject. All others measure requests. */
const DEPENDS_ON: Readonly<Record<string, readonly CopyPart[]>> = {
  heap: HELD,
  memory: HELD,
  disk: WRITTEN,
  snapshot: TREE,
  'snapshot.perDay': ['writesPerSecond', 'logBytesPerSecond'],
  'snapshot.latency': [...COPY_LOAD, ...TREE],
  restart: STORED,
  outage: TREE,
  failover: TREE,
  wait: HELD,
  meanWait: HELD,
  expired: HELD,
}

/** The parts that a metric such as `heap.live` or `all.p99` depends on, and that do not match. */
export function doubtsOf({ figures }: CopyCheck, metric: string): readonly CopyPart[] {
  const parts = DEPENDS_ON[metric] ?? DEPENDS_ON[metric.split('.')[0] ?? ''] ?? COPY_LOAD
  return parts.filter((part) => figures[part].verdict !== 'matches')
}

/** The check that stands for several trials of one configuration: the median one, so that one disturbed trial does not decide. */
export function leadingCopy(checks: readonly (CopyCheck | undefined)[]): CopyCheck | undefined {
  const count = ({ figures }: CopyCheck, verdict: CopyFigure['verdict']): number =>
    COPY_PARTS.filter((part) => figures[part].verdict === verdict).length
  const sorted = checks
    .filter((check) => check !== undefined)
    .sort(
      (one, other) =>
        count(one, 'differs') - count(other, 'differs') || count(other, 'matches') - count(one, 'matches'),
    )
  return sorted[Math.floor(sorted.length / 2)]
}
