/** Estimates the latencies of a whole snapshot cycle from a recording that has a few snapshots and some time between them. */
import { LatencyHistogram } from '../../../base/stats/latency-histogram.ts'
import { isRequest } from '../../../plan/model/read-or-write.ts'
import type { RecordedPhase } from '../../load/generator-message.ts'
import type { SnapshotCycle } from './cost-metrics.ts'

export type Recording = readonly Pick<RecordedPhase, 'startMs' | 'intervalMs' | 'intervals'>[]

/** The time in which a snapshot has delayed requests, by `machineMs`. */
export interface SnapshotWindow {
  /** A leader's snapshot delays all writes, and that of another server mostly its own clients. */
  readonly role: 'leader' | 'other'
  readonly fromMs: number
  readonly toMs: number
  /** False if the recording has only a part of it. Its requests then count nowhere. */
  readonly isWhole: boolean
}

interface CycleLatency {
  readonly between: LatencyHistogram
  /** The latencies of a cycle that has so many requests. */
  readonly ofCycle: (requests: number) => LatencyHistogram
}

/**
 * @param snapshots how many of the recorded snapshots one cycle has, by role
 * @returns null unless the recording has requests between snapshots, and a snapshot of each role that the cycle has
 */
export function cycleLatency(
  recording: Recording,
  windows: readonly SnapshotWindow[],
  snapshots: Readonly<Record<SnapshotWindow['role'], number>>,
): CycleLatency | null {
  const ordered = windows.toSorted((one, other) => one.fromMs - other.fromMs)
  const windowAt = (atMs: number): SnapshotWindow | undefined =>
    ordered.find(({ fromMs, toMs }) => atMs >= fromMs && atMs <= toMs)
  const between = latencyWhere(recording, (atMs) => windowAt(atMs) === undefined)
  const delayed = new LatencyHistogram()
  for (const role of ['leader', 'other'] as const) {
    if (snapshots[role] === 0) continue
    const own = ordered.filter((window) => window.role === role && window.isWhole)
    if (own.length === 0) return null
    const during = latencyWhere(recording, (atMs) => own.some((window) => window === windowAt(atMs)))
    addWeighted(delayed, during, snapshots[role] / own.length)
  }
  if (between.count === 0) return null
  const ofCycle = (requests: number): LatencyHistogram => {
    const whole = new LatencyHistogram()
    addWeighted(whole, delayed, 1)
    addWeighted(whole, between, Math.max(0, requests - delayed.count) / between.count)
    return whole
  }
  return { between, ofCycle }
}

/** The p99 if the measured snapshots came at this interval. @returns null if the cycle has no estimates around it */
export function p99AtInterval({ atOtherIntervals = [] }: SnapshotCycle, intervalMs: number): number | null {
  const below = atOtherIntervals.findLast((each) => each.intervalMs <= intervalMs)
  const above = atOtherIntervals.find((each) => each.intervalMs >= intervalMs)
  if (below === undefined || above === undefined) return null
  if (below === above) return below.p99Us
  const place = Math.log(intervalMs / below.intervalMs) / Math.log(above.intervalMs / below.intervalMs)
  return below.p99Us * (above.p99Us / below.p99Us) ** place
}

/** @param counts gets the middle of each interval, which has the replies that arrived in it */
export function latencyWhere(recording: Recording, counts: (atMs: number) => boolean): LatencyHistogram {
  const latencies = new LatencyHistogram()
  for (const { startMs, intervalMs, intervals } of recording) {
    for (const { index, operations } of intervals) {
      if (!counts(startMs + (index + 0.5) * intervalMs)) continue
      for (const { kind, response } of operations) if (isRequest(kind)) latencies.addSparse(response)
    }
  }
  return latencies
}

function addWeighted(sum: LatencyHistogram, part: LatencyHistogram, weight: number): void {
  if (weight === 0 || part.count === 0) return
  const { pairs, sumUs, ...ends } = part.sparse()
  // The rest of each rounding goes into the next bucket, so that a thin tail keeps its share.
  let exact = 0
  let taken = 0
  const weighted = pairs.map((value, at) => {
    if (at % 2 === 0) return value
    exact += value * weight
    const count = Math.round(exact) - taken
    taken += count
    return count
  })
  sum.addSparse({ ...ends, pairs: weighted, sumUs: sumUs * weight })
}
