import { expect, test } from 'vitest'
import { LatencyHistogram } from '../../../../src/base/stats/latency-histogram.ts'
import {
  cycleLatency,
  type Recording,
  type SnapshotWindow,
} from '../../../../src/harness/measure/costs/cycle-latency.ts'

const INTERVAL_MS = 100
const PER_INTERVAL = 100
const PER_SECOND = (1_000 * PER_INTERVAL) / INTERVAL_MS
const LEADER: SnapshotWindow = { role: 'leader', fromMs: 4_000, toMs: 6_000, isWhole: true }
const OTHER: SnapshotWindow = { role: 'other', fromMs: 7_000, toMs: 9_000, isWhole: true }

/** Ten seconds in which requests take 2 ms, or 400 ms during the snapshot of the leader, or 100 ms during the other one. */
function recording(): Recording {
  const intervals = Array.from({ length: 100 }, (_, index) => {
    const isIn = ({ fromMs, toMs }: SnapshotWindow) => index * INTERVAL_MS >= fromMs && index * INTERVAL_MS < toMs
    const latencies = new LatencyHistogram()
    const us = Math.max(2_000, isIn(LEADER) ? 400_000 : 0, isIn(OTHER) ? 100_000 : 0)
    for (let count = 0; count < PER_INTERVAL; count++) latencies.record(us)
    return { index, operations: [{ kind: 'set', response: latencies.sparse() }] }
  })
  return [{ startMs: 0, intervalMs: INTERVAL_MS, intervals }] as unknown as Recording
}

const roundedMs = (us: number | null | undefined): number => Number(((us ?? 0) / 1_000).toPrecision(1))

test.each([
  // Three snapshots of 2 s: the leader's has 4 % of the requests, or 0.4 %, or 0.04 %.
  [50, 400],
  [500, 100],
  [5_000, 2],
])('a cycle of %i s has a p99 of %i ms, and the median of the time between snapshots', (seconds, p99Ms) => {
  const whole = cycleLatency(recording(), [LEADER, OTHER], { leader: 1, other: 2 })?.ofCycle(seconds * PER_SECOND)
  expect(whole?.count).toBe(seconds * PER_SECOND)
  expect([roundedMs(whole?.nearestRankUs(500)), roundedMs(whole?.nearestRankUs(990))]).toEqual([2, p99Ms])
})

test('a snapshot that the recording has only in part counts neither as one nor as the time between', () => {
  const windows = [LEADER, { ...OTHER, isWhole: false }]
  const latencies = cycleLatency(recording(), windows, { leader: 1, other: 0 })
  expect(roundedMs(latencies?.between.nearestRankUs(999))).toBe(2)
  expect(roundedMs(latencies?.ofCycle(500 * PER_SECOND).nearestRankUs(990))).toBe(2)
  expect(cycleLatency(recording(), windows, { leader: 1, other: 2 })).toBeNull()
})

test('there is no estimate without requests between snapshots', () => {
  expect(cycleLatency(recording(), [{ ...LEADER, fromMs: 0, toMs: 10_000 }], { leader: 1, other: 0 })).toBeNull()
})
