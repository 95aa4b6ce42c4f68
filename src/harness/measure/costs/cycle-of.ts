/** Finds the spikes of snapshots in a recording. It has no clock, and starts no server. */
import { mean, median } from 'simple-statistics'
import { LatencyHistogram } from '../../../base/stats/latency-histogram.ts'
import type { SnapshotCycle } from './cost-metrics.ts'
import { isRequest } from '../../../plan/model/read-or-write.ts'
import type { RecordedPhase } from '../../load/generator-message.ts'

export type Recording = readonly Pick<RecordedPhase, 'startMs' | 'intervalMs' | 'intervals'>[]

/** By `machineMs`. */
export interface RecordedSnapshot {
  readonly server: number
  readonly startMs: number
  readonly durationMs: number
  /** The time from its end until it was flushed to the disk. Absent: the system does that when it chooses. */
  readonly flushMs?: number
}

interface CycleConditions {
  readonly servers: number
  readonly ratePerSecond: number
  /** The mean time from one snapshot of a server to its next. */
  readonly intervalMs: number
  /** The begin and the end of the recording, by `machineMs`. */
  readonly fromMs: number
  readonly toMs: number
  /** See `SnapshotCycle`. */
  readonly isEstimate: boolean
}

interface Cycle {
  readonly cycle: SnapshotCycle
  /** The recorded time in which no snapshot delayed requests. */
  readonly betweenMs: number
}

/** The requests that a snapshot has delayed are answered within this time after its end. */
export const TAIL_MS = 700
/** On busy cores the backlog takes longer to drain. It must not count as the time between snapshots. */
const TAIL_SHARE = 0.25

/** @returns null unless the recording has a whole snapshot */
export function cycleOf(
  recording: Recording,
  snapshots: readonly RecordedSnapshot[],
  conditions: CycleConditions,
): Cycle | null {
  const { servers, ratePerSecond, intervalMs, fromMs, toMs, isEstimate } = conditions
  const whole = snapshots.filter(({ startMs, durationMs }) => startMs >= fromMs && startMs + durationMs <= toMs)
  if (whole.length === 0) return null
  const delays = (snapshot: RecordedSnapshot, atMs: number): boolean =>
    atMs >= snapshot.startMs && atMs <= delaysUntilMs(snapshot)
  const between = latencyWhere(recording, (atMs) => !snapshots.some((each) => delays(each, atMs)))
  // A server does not flush its snapshot, so zktune's flush is no part of the spike.
  const slowestUs = whole.flatMap((each) => {
    const endMs = each.flushMs === undefined ? Infinity : each.startMs + each.durationMs + TAIL_MS
    return latencyWhere(recording, (atMs) => delays(each, atMs) && atMs < endMs).nearestRankUs(1_000) ?? []
  })
  const snapshotMs = mean(whole.map(({ durationMs }) => durationMs))
  const cycle: SnapshotCycle = {
    intervalMs,
    snapshotMs,
    share: Math.min(1, (servers * snapshotMs) / intervalMs),
    betweenP99Us: between.percentileUs(990),
    ...(slowestUs.length > 0 && { spikes: { slowestUs: median(slowestUs), everyMs: intervalMs / servers } }),
    isEstimate,
    snapshots: whole.length,
  }
  return { cycle, betweenMs: (1_000 * between.count) / ratePerSecond }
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

export function delaysUntilMs({ startMs, durationMs, flushMs = 0 }: RecordedSnapshot): number {
  return startMs + durationMs + flushMs + Math.max(TAIL_MS, TAIL_SHARE * durationMs)
}
