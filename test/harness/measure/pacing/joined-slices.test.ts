import { expect, test } from 'vitest'
import type { RecordedPhase } from '../../../../src/harness/load/generator-message.ts'
import { PhaseRecorder } from '../../../../src/harness/load/phase-recorder.ts'
import { backlogShare, joinedSlices } from '../../../../src/harness/measure/pacing/joined-slices.ts'
import { PhaseFigures } from '../../../../src/harness/measure/result/phase-figures.ts'
import { WireError } from '../../../../src/protocol/wire/wire-error.ts'

/** 300 ms: an error and a slow reply at its start, a reply each 10 ms after 50 ms, and one after its end. */
function slice(load: RecordedPhase['load']): RecordedPhase {
  const times = { startMs: 0, intervalMs: 50, intervalCount: 6 }
  const recorder = new PhaseRecorder({ ...times, isOpen: load.kind === 'open' })
  recorder.record('get', WireError.sessionExpired, 1, 0, 0)
  recorder.record('get', 0, 40, 0, 0)
  for (let atMs = 55; atMs < 300; atMs += 10) recorder.record('get', 0, atMs, atMs - 1, atMs - 1)
  recorder.record('get', 0, 301, 299, 299)
  const costs = { pid: 1, cpuSeconds: 0.15, eventLoopDelayMs: { p50: 0, p99: 0, max: 0 } }
  return {
    ...times,
    name: 'test',
    load,
    seconds: 0.3,
    intervals: recorder.close(),
    unansweredCount: 0,
    sending: null,
    costs,
  }
}

test.each([
  [{ kind: 'closed' }, 100, 1_000],
  [{ kind: 'open', ratePerSecond: 100, arrivals: 'constant', offset: 0 }, 104, 2_000],
] as const)('slices of %j count without their starts, but with all errors', (load, operations, max) => {
  const { boot } = PhaseFigures.ofBoot([joinedSlices([1, 2, 3, 4].map(() => slice(load)))], true)
  expect(boot).toMatchObject({ seconds: 1, operations, errors: { SESSIONEXPIRED: 4 }, latencyUs: { max } })
  expect(boot.series.points).toHaveLength(20)
  expect(boot.generators[0]?.cpuShare).toBeCloseTo(0.5)
})

/** 600 ms at 1,000 requests per second, on a server that needs 30 ms for each and serves at most `capacity` per second. */
function sliceAtRate(capacity: number): RecordedPhase {
  const times = { startMs: 0, intervalMs: 100, intervalCount: 6 }
  const recorder = new PhaseRecorder({ ...times, isOpen: true, hasLeadIn: true })
  for (let dueMs = 0; dueMs < 600; dueMs++)
    recorder.record('set', 0, 30 + dueMs * Math.max(1, 1_000 / capacity), dueMs, dueMs)
  const load = { kind: 'open', ratePerSecond: 1_000, arrivals: 'constant', offset: 0 } as const
  return { ...slice(load), ...times, seconds: 0.6, intervals: recorder.close(), carriedCount: recorder.carriedCount }
}

test('slices at a fixed rate count by due time, so their throughput never exceeds the rate', () => {
  const { boot } = PhaseFigures.ofBoot([joinedSlices([sliceAtRate(2_000), sliceAtRate(2_000)])], true)
  expect(boot.opsPerSecond).toBeCloseTo(1_000)
})

test.each([
  [2_000, 0],
  [950, 0.05],
  [700, 0.3],
])('a server with a capacity of %d per second ends its slices with a backlog of %d', (capacity, share) => {
  expect(backlogShare([[sliceAtRate(capacity)]])).toBeCloseTo(share, 2)
})
