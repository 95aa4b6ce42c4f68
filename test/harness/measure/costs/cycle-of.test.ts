import { expect, test } from 'vitest'
import { LatencyHistogram } from '../../../../src/base/stats/latency-histogram.ts'
import { hasNoticedSpikes } from '../../../../src/harness/measure/costs/cost-metrics.ts'
import { cycleOf, type Recording } from '../../../../src/harness/measure/costs/cycle-of.ts'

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

const CONDITIONS = {
  servers: 3,
  ratePerSecond: 1_000,
  intervalMs: 100_000,
  fromMs: 0,
  toMs: 10_000,
  isEstimate: true,
}

test.each([3, 5])('each of %i servers causes one spike in a cycle', (servers) => {
  expect(cycleOf(RECORDING, SNAPSHOTS, { ...CONDITIONS, servers })?.cycle.spikes?.everyMs).toBe(100_000 / servers)
})

test('a longer interval makes the spikes rarer, but not shorter', () => {
  const [usual, rare] = [100_000, 1_000_000].map((intervalMs) =>
    cycleOf(RECORDING, SNAPSHOTS, { ...CONDITIONS, intervalMs }),
  )
  expect(rare?.cycle.spikes?.everyMs).toBeCloseTo(1_000_000 / 3)
  expect(rare?.cycle.spikes?.slowestUs).toBe(usual?.cycle.spikes?.slowestUs)
  expect((rare?.cycle.spikes?.slowestUs ?? 0) / 250_000).toBeCloseTo(1, 1)
})

test('a snapshot that the recording has only in part counts neither as a spike nor as the time between', () => {
  const { cycle } = cycleOf(RECORDING, SNAPSHOTS, { ...CONDITIONS, toMs: 7_500 }) ?? expect.fail()
  expect(cycle.snapshots).toBe(1)
  expect((cycle.spikes?.slowestUs ?? 0) / US.leader).toBeCloseTo(1, 1)
  expect((cycle.betweenP99Us ?? 0) / US.between).toBeCloseTo(1, 1)
})

test('there is no latency between snapshots if they fill the recording', () => {
  const found = cycleOf(RECORDING, [{ server: 1, startMs: 0, durationMs: 10_000 }], CONDITIONS)
  expect([found?.cycle.betweenP99Us, found?.betweenMs]).toEqual([null, 0])
})

test.each([
  [400, 5, 'forced', true],
  [138, 5, 'forced', false],
  [138, 5, 'own', true],
  [30, 1, 'own', false],
  [400, 200, 'own', false],
])(
  'clients notice a spike of %i ms beside a p99 of %i ms in %s snapshots: %s',
  (slowestMs, betweenMs, kind, isNoticed) => {
    const { cycle } = cycleOf(RECORDING, SNAPSHOTS, CONDITIONS) ?? expect.fail()
    const spikes = { everyMs: 1, slowestUs: 1_000 * slowestMs }
    expect(hasNoticedSpikes({ ...cycle, spikes, betweenP99Us: 1_000 * betweenMs, isEstimate: kind === 'forced' })).toBe(
      isNoticed,
    )
  },
)

test('gives no cycle without a whole snapshot', () => {
  expect(cycleOf(RECORDING, SNAPSHOTS, { ...CONDITIONS, fromMs: 4_500, toMs: 7_500 })).toBeNull()
})
