import { expect, test } from 'vitest'
import { measuredCores } from '../../../src/advice/sizing/cores.ts'
import { threadCostText } from '../../../src/advice/sizing/read-thread.ts'
import type { Mark } from '../../../src/harness/measure/result/bench-result.ts'
import { requestCostOf } from '../../../src/harness/measure/result/request-cost.ts'
import { parseThreshold } from '../../../src/harness/measure/result/threshold.ts'
import type { PhaseUse } from '../../../src/harness/measure/run/phase-use.ts'
import { calculatedNeeds, loadSentence } from '../../../src/report/recommend/screen/load-text.ts'
import { loadAnswer, type LoadEvidence, type RateTrials } from '../../../src/tools/recommend/design/load-answer.ts'

const COST = { cpuUs: 20, thread: { name: 'CommitProcessor', cpuUs: 5 }, syncMs: 1 }
const HELD: RateTrials = {
  ratePerSecond: 8_000,
  isHeld: true,
  p99: { value: 9_000, mark: null },
  goals: [],
  cost: null,
}
const EVIDENCE: LoadEvidence = {
  ratePerSecond: 8_000,
  peakPerSecond: 32_000,
  atPeak: { cost: COST, cause: 'all-cores' },
  trials: HELD,
  servers: 3,
  requestsPerSync: 2_000,
  userCores: null,
  isLikeProduction: true,
}

function withGoal(value: number | null, mark: Mark | null = null): Partial<LoadEvidence> {
  return { trials: { ...HELD, goals: [{ threshold: parseThreshold('p99<20ms'), value, mark }] } }
}

test.each<[string, Partial<LoadEvidence>, RegExp]>([
  ['a held rate', {}, /^Yes: your 8,000 ops\/s use 25 % of the peak of 3 servers, with a p99 of 9/],
  ['a met goal on shared cores', withGoal(12_000, 'shared-cores'), /^Yes: .*meet p99<20ms \(12/],
  ['a missed goal', withGoal(30_000), /^No: .*missed p99<20ms \(30/],
  ['a goal that the CPU limit has missed', withGoal(30_000, 'cpu-limit'), /^No: .*the CPU limit/],
  [
    'a goal that shared cores have missed',
    withGoal(30_000, 'shared-cores'),
    /^This machine cannot tell .*shared cores/,
  ],
  ['a goal without samples', withGoal(null), /^This machine cannot tell .*too few requests/],
  ['a rate that was not kept', { trials: { ...HELD, isHeld: false } }, /^This machine cannot tell .*did not keep/],
  ['no trial at the rate', { trials: null }, /^This machine cannot tell .*No time/],
  ['a rate above full cores', { ratePerSecond: 64_000 }, /^This machine cannot tell .*200 % .*shared cores/],
  [
    'a rate above a slow disk',
    { ratePerSecond: 64_000, atPeak: { cost: COST, cause: 'disk-syncs' } },
    /^No: .*syncs of the log/,
  ],
  ['a smaller copy', { isLikeProduction: false }, /^This machine cannot tell .*differs from yours/],
  ['too small a CPU limit', { userCores: 0.05 }, /^No: .*CPU time/],
  ['a CPU limit below the calculated need', { userCores: 0.2 }, /^This machine cannot tell .*CPU time/],
])('the answer for %s', (_, changed, sentence) => {
  expect(loadSentence(loadAnswer({ ...EVIDENCE, ...changed }), '3 servers')).toMatch(sentence)
})

test('a rate beyond the machine gets a lower bound of its cores, and the first thread or disk that would limit it', () => {
  const needs = (changed: Partial<LoadEvidence>): string =>
    calculatedNeeds(loadAnswer({ ...EVIDENCE, ratePerSecond: 100_000, ...changed }))
  // 2 cores, 3 without one of three servers, and twice that as headroom.
  expect(loadAnswer({ ...EVIDENCE, ratePerSecond: 100_000 }).cores).toEqual({ busy: 3, needed: 6 })
  expect(needs({})).toMatch(/^Calculated [^\d]*thread CommitProcessor .* 200,000 ops\/s$/)
  expect(needs({ requestsPerSync: 50 })).toMatch(/disk of the log .* 50,000 ops\/s, below your rate/)
})

test.each([
  ['ProcessThread(s', 'ProcessThread'],
  ['SyncThread:1', 'SyncThread'],
])('the thread %s is named without its cut end or its number', (name, shown) => {
  const atPeak = { cost: { ...COST, thread: { name, cpuUs: 5 } }, cause: 'all-cores' } as const
  expect(calculatedNeeds(loadAnswer({ ...EVIDENCE, ratePerSecond: 100_000, atPeak }))).toContain(
    `thread ${shown} would`,
  )
})

test('the higher cost of small batches counts if it exceeds the headroom', () => {
  expect(measuredCores({ atPeakUs: 20, atRateUs: 70 }, 100_000, 3)).toEqual({ busy: 3, needed: 12 })
})

test('the cost of a request is that of the busiest server without its compilers', () => {
  const servers = [{ cores: 0.9, compilerCores: 0.7 }, { cores: 0.5 }].map((each) => ({
    ...each,
    busiestThread: null,
    syncMs: null,
  }))
  expect(requestCostOf({ opsPerSecond: 10_000, use: { servers } as unknown as PhaseUse })).toEqual({ cpuUs: 50 })
})

test('the cap of the read thread names its CPU, and is left out far above the load', () => {
  expect(threadCostText(260_000, 50_000, 'measured')).toMatch(/260,000 ops\/s on cores like this machine's$/)
  expect(threadCostText(260_000, 1_000, 'measured')).not.toMatch(/\d/)
})
