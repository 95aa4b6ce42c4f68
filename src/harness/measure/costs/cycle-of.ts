/** Calculates the latencies of a snapshot cycle from a recording. It has no clock, and starts no server. */
import { mean, median } from 'simple-statistics'
import type { LatencyHistogram } from '../../../base/stats/latency-histogram.ts'
import type { SnapshotCycle } from './cost-metrics.ts'
import { cycleLatency, latencyWhere, type Recording, type SnapshotWindow } from './cycle-latency.ts'

/** By `machineMs`. */
export interface RecordedSnapshot {
  readonly server: number
  readonly startMs: number
  readonly durationMs: number
  /** The time after its end in which it was flushed to the disk. Absent: the system does that when it chooses. */
  readonly flushMs?: number
}

interface CycleConditions {
  readonly servers: number
  readonly leader: number
  readonly ratePerSecond: number
  /** The mean time from one snapshot of a server to its next. */
  readonly intervalMs: number
  /** The begin and the end of the recording, by `machineMs`. */
  readonly fromMs: number
  readonly toMs: number
  /** True: the snapshots were forced, so the latencies need weights. False: the recording has whole cycles. */
  readonly isEstimate: boolean
  /** The longest snapshot of production, which only an estimate can use; null: unknown. */
  readonly productionSnapshotMs: number | null
}

interface Cycle {
  readonly cycle: SnapshotCycle
  /** Those of one whole cycle. */
  readonly latencies: LatencyHistogram
  /** The recorded time in which no snapshot delayed requests. */
  readonly betweenMs: number
}

/** The requests that a snapshot has delayed are answered within this time after its end. */
export const TAIL_MS = 700
/** On busy cores the backlog takes longer to drain. It must not count as the time between snapshots, which has a far higher weight. */
const TAIL_SHARE = 0.25
const INTERVAL_FACTORS = [0.01, 0.02, 0.05, 0.1, 0.2, 0.3, 0.5, 1, 2, 3, 5, 10, 20, 50, 100]

/** @returns null unless the recording has a whole snapshot */
export function cycleOf(
  recording: Recording,
  snapshots: readonly RecordedSnapshot[],
  conditions: CycleConditions,
): Cycle | null {
  const { servers, leader, ratePerSecond, intervalMs, fromMs, toMs, isEstimate } = conditions
  const windows = snapshots.map((snapshot): SnapshotWindow & RecordedSnapshot => ({
    ...snapshot,
    role: snapshot.server === leader ? 'leader' : 'other',
    fromMs: snapshot.startMs,
    toMs: delaysUntilMs(snapshot),
    isWhole: snapshot.startMs >= fromMs && snapshot.startMs + snapshot.durationMs <= toMs,
  }))
  const whole = windows.filter(({ isWhole }) => isWhole)
  if (whole.length === 0) return null
  const measuredMs = mean(whole.map(({ durationMs }) => durationMs))
  const productionMs = isEstimate ? conditions.productionSnapshotMs : null
  const snapshotMs = productionMs ?? measuredMs
  // A longer snapshot delays as many requests as several of the measured ones.
  const each = snapshotMs / measuredMs
  const hasOthers = whole.some(({ role }) => role === 'other')
  const weighted = cycleLatency(recording, windows, { leader: each, other: hasOthers ? each * (servers - 1) : 0 })
  const requests = (ratePerSecond * intervalMs) / 1_000
  const slowestUs = whole.flatMap(
    (window) =>
      latencyWhere(recording, (atMs) => atMs >= window.fromMs && atMs <= window.toMs).nearestRankUs(1_000) ?? [],
  )
  const cycle: SnapshotCycle = {
    intervalMs,
    snapshotMs,
    share: Math.min(1, (servers * snapshotMs) / intervalMs),
    ...(productionMs !== null && { isOfProduction: true }),
    betweenP99Us: weighted?.between.percentileUs(990) ?? null,
    ...(slowestUs.length > 0 && { spikes: { slowestUs: median(slowestUs), everyMs: intervalMs / servers } }),
    isEstimate,
    ...(weighted && {
      atOtherIntervals: INTERVAL_FACTORS.flatMap((factor) => {
        const p99Us = weighted.ofCycle(factor * requests).nearestRankUs(990)
        return p99Us === null ? [] : { intervalMs: factor * intervalMs, p99Us }
      }),
    }),
    snapshots: whole.length,
  }
  return {
    cycle,
    // Without any time between snapshots, the recording needs no weights.
    latencies: (isEstimate ? weighted?.ofCycle(requests) : null) ?? latencyWhere(recording, () => true),
    betweenMs: (1_000 * (weighted?.between.count ?? 0)) / ratePerSecond,
  }
}

export function delaysUntilMs({ startMs, durationMs, flushMs = 0 }: RecordedSnapshot): number {
  return startMs + durationMs + flushMs + Math.max(TAIL_MS, TAIL_SHARE * durationMs)
}
