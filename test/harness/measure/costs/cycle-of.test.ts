import { expect, test } from 'vitest'
import { LatencyHistogram } from '../../../../src/base/stats/latency-histogram.ts'
import type { Recording } from '../../../../src/harness/measure/costs/cycle-latency.ts'
import { cycleOf } from '../../../../src/harness/measure/costs/cycle-of.ts'

const US = { between: 1_000, leader: 400_000, follower: 100_000 }
/** Each lasts 1 s, and delays the 100 requests of each 100 ms. */
const SNAPSHOTS = [
  { server: 1, startMs: 4_000, durationMs: 1_000 },
  { server: 2, startMs: 7_000, durationMs: 1_000 },
]

const RECORDING: Recording = [
  {
    startMs: 0,
    intervalMs: 100,
    intervals: Array.from({ length: 100 }, (_, index) => {
      const server = SNAPSHOTS.find(({ startMs }) => 100 * index >= startMs && 100 * index < startMs + 1_000)?.server
      const latencies = new LatencyHistogram()
      for (let count = 0; count < 100; count++) latencies.record([US.between, US.leader, US.follower][server ?? 0] ?? 0)
      return { index, operations: [{ kind: 'get', response: latencies.sparse(), service: null, errors: {} }] }
    }),
  },
]

/** A cycle has 100,000 requests. */
const CONDITIONS = {
  servers: 3,
  leader: 1,
  ratePerSecond: 1_000,
  intervalMs: 100_000,
  fromMs: 0,
  toMs: 10_000,
  isEstimate: true,
  productionSnapshotMs: null,
}

/** The share of the requests of a cycle that a snapshot has delayed, in tenths of a percent. */
function delayedPerMille(changes: object): number {
  const latencies = cycleOf(RECORDING, SNAPSHOTS, { ...CONDITIONS, ...changes })?.latencies
  const ranks = Array.from({ length: 1_000 }, (_, index) => latencies?.nearestRankUs(index + 1) ?? 0)
  return ranks.filter((us) => us > 2 * US.between).length
}

test.each([
  [3, 30],
  [5, 50],
])(
  'each of %i servers delays 1,000 requests of a cycle, although only one follower was measured',
  (servers, delayed) => {
    expect(delayedPerMille({ servers })).toBe(delayed)
  },
)

test('a snapshot that takes three times as long in production delays three times as many requests', () => {
  expect(delayedPerMille({ productionSnapshotMs: 3_000 })).toBe(90)
  expect(cycleOf(RECORDING, SNAPSHOTS, { ...CONDITIONS, productionSnapshotMs: 3_000 })?.cycle).toMatchObject({
    snapshotMs: 3_000,
    isOfProduction: true,
    share: 0.09,
  })
})

test('whole cycles count as they were recorded', () => {
  expect(delayedPerMille({ isEstimate: false, productionSnapshotMs: 3_000 })).toBe(200)
})

test('a longer interval lowers the p99 and makes the spikes rarer, but not shorter', () => {
  const [usual, rare] = [100_000, 1_000_000].map((intervalMs) =>
    cycleOf(RECORDING, SNAPSHOTS, { ...CONDITIONS, intervalMs }),
  )
  expect(usual?.latencies.nearestRankUs(990)).toBeGreaterThan(0.9 * US.follower)
  expect(rare?.latencies.nearestRankUs(990)).toBeLessThan(2 * US.between)
  expect(rare?.cycle.spikes?.everyMs).toBeCloseTo(1_000_000 / 3)
  expect(rare?.cycle.spikes?.slowestUs).toBe(usual?.cycle.spikes?.slowestUs)
  expect((rare?.cycle.spikes?.slowestUs ?? 0) / 250_000).toBeCloseTo(1, 1)
})

test('gives no cycle without a whole snapshot', () => {
  expect(cycleOf(RECORDING, SNAPSHOTS, { ...CONDITIONS, fromMs: 4_500, toMs: 7_500 })).toBeNull()
})
