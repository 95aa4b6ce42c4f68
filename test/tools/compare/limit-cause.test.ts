import { expect, test } from 'vitest'
import type { RunPlan } from '../../../src/plan/model/plan.ts'
import { judge, parseThreshold } from '../../../src/harness/measure/result/threshold.ts'
import type { TrialRecord } from '../../../src/tools/compare/compare-result.ts'
import { hasPassed, limitCause } from '../../../src/tools/compare/sweep/limit-cause.ts'
import { recordOf } from '../../../src/tools/compare/trial-record.ts'
import { arm, measured } from '../../harness/trial/simulated-trial.ts'
import { OPEN, resultWith } from '../../report/bench/bench-example.ts'
import { armsOf } from './simulated-machine.ts'
import { readPlan } from '../../../src/library/plan/planner.ts'

function overloaded(cause: string, ...kept: string[]): TrialRecord {
  return {
    kind: 'measured',
    errors: { UNANSWERED: 94 },
    clientLimited: null,
    bottleneck: { cause, evidence: 'as planted' },
    thresholds: kept.map((text) => ({ threshold: parseThreshold(text), value: 1, isKept: true })),
  } as unknown as TrialRecord
}

test('fast replies do not pass a try whose other requests got none, unless a threshold allows these errors', () => {
  expect(hasPassed(overloaded('all-cores', 'watch.p99<500ms'))).toBe(false)
  expect(hasPassed(overloaded('all-cores', 'watch.p99<500ms', 'errors<100'))).toBe(true)
})

test.each([
  ['all-cores', 'machine'],
  ['leader-cpu', 'zookeeper'],
  ['disk-syncs', 'unclear'],
])('the bottleneck %s is a limit of: %s', (cause, of) => {
  const causes = armsOf(['durable', 'durable']).map(({ plan }) => limitCause(overloaded(cause), plan))
  expect(causes[0]).toEqual({ of, what: 'requests fail with UNANSWERED, and as planted' })
})

const plan = armsOf(['durable', 'durable'])[0]?.plan as RunPlan
const failing = (text: string, more = {}): TrialRecord =>
  ({
    ...overloaded('all-cores'),
    errors: undefined,
    thresholds: [{ threshold: parseThreshold(text), value: 2_048, isKept: false, ...more }],
  }) as unknown as TrialRecord

test.each([
  ['throughput>5000', {}, 'machine', 'as planted'],
  ['heap.live<1KiB', {}, 'zookeeper', 'is 2 KiB'],
  ['write.p50<1ms', { ratePerSecond: 70 }, 'unclear', 'is 2.05 ms at 70 ops/s'],
])('on full cores, the cause for %s belongs to that threshold', (text, more, of, what) => {
  expect(limitCause(failing(text, more), plan)).toEqual({ of, what: expect.stringContaining(what) as string })
})

test('a missed rate fails a latency threshold, and any try', () => {
  const thresholds = ['p50<1s', 'errors==0'].map((text) => parseThreshold(text))
  const result = resultWith([{ ...OPEN, ratePerSecond: 40, opsPerSecond: 11 }])
  expect(judge(thresholds, result)).toMatchObject([
    { isKept: false, problem: 'the servers answered only 11 of 40 ops/s' },
    { isKept: true },
  ])
  expect(hasPassed(recordOf(1, arm('A', ''), { ...measured({}), result }, null))).toBe(false)
  expect(hasPassed(recordOf(1, arm('A', ''), measured({}), null))).toBe(true)
})

test.each([
  [10, 'unclear'],
  [11, 'zookeeper'],
])('a lost connection with multis of %i times 100 KiB has the cause %s', (size, of) => {
  const plan = readPlan({ workload: 'transactions', set: [`multiSize=${size}`], size: '100KiB' })
  const cause = limitCause({ ...overloaded('all-cores'), kind: 'failed', errors: { CONNECTIONLOSS: 5 } }, plan)
  expect([cause.of, cause.what.includes('jute.maxbuffer')]).toEqual([of, size > 10])
})
