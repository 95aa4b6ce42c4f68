import { expect, test } from 'vitest'
import { exitCodeOf } from '../../../src/cli/compare/compare-command.ts'
import type { Trial } from '../../../src/harness/trial/trial.ts'
import { answerOf } from '../../../src/report/compare/compare-answer.ts'
import { sweepAnswer } from '../../../src/report/compare/sweep/sweep-answer.ts'
import { sweepCsv } from '../../../src/report/compare/sweep/sweep-csv.ts'
import type { SweptResult } from '../../../src/report/compare/sweep/sweep-figures.ts'
import { runCompare, type CompareRequest } from '../../../src/tools/compare/run-compare.ts'
import { arm, failed, measured, request } from '../../harness/trial/simulated-trial.ts'
import { CAPACITY, resultWith } from '../../report/bench/bench-example.ts'
import { readPlan } from '../../../src/library/plan/planner.ts'

const ARMS = [arm('A', 'old'), arm('B', 'new', { splitsLog: true })]

function withErrors(count: number): Trial {
  const result = resultWith([{ ...CAPACITY, errors: count === 0 ? {} : { NOAUTH: count } }])
  return { ...measured({ 'all.opsPerSecond': 1_000, 'all.errors': count }), result }
}

function compared(before: Trial, after: Trial, changes: Partial<CompareRequest> = {}) {
  return runCompare(request(ARMS, changes), {}, (plan) => Promise.resolve(plan.splitsLog ? after : before))
}

test.each([
  [0, 1, 'worse', 3],
  [1, 500, 'worse', 3],
  [5, 0, 'better', 0],
  [5, 6, 'no-difference', 0],
])('judges %d against %d failed requests as %s, and starts with the error', async (before, after, verdict, code) => {
  const result = await compared(withErrors(before), withErrors(after))
  expect(result.comparisons).toMatchObject([{ verdict }])
  expect(exitCodeOf(result, ['worse'])).toBe(code)
  expect(result.comparisons.map((each) => answerOf(result, each))[0]).toMatch(/^[^.]*NOAUTH, because an ACL/)
})

test('starts a curve with the error, and counts it in the CSV', async () => {
  const sweep = { kind: 'curve', axes: [{ key: 'splitLog', values: ['false', 'true'] }], flags: {} } as const
  const result = (await compared(withErrors(0), withErrors(2), { sweep })) as SweptResult
  expect(sweepAnswer(result)).toMatch(/^At new, 20 requests failed with NOAUTH/)
  expect(sweepCsv(result).trim()).toMatch(/NOAUTH.*,20$/)
})

test('blames both sides for a failure of both', async () => {
  const result = await compared(failed('did-not-boot', 'no disk'), failed('did-not-boot', 'no disk'))
  expect(result.comparisons.map((each) => answerOf(result, each))).toEqual(['Both old and new failed: no disk'])
})

test('fails if the baseline does not start', async () => {
  expect(exitCodeOf(await compared(failed('did-not-boot', 'no disk'), withErrors(0)), [])).toBe(1)
})

test('calls no figure of a side with failed requests better', async () => {
  const faster = { ...withErrors(9), metrics: { 'all.opsPerSecond': 2_000, 'all.errors': 9 } }
  const { comparisons } = await compared(withErrors(0), faster)
  expect(comparisons[0]?.figures[0]).toMatchObject({ metric: 'all.opsPerSecond', verdict: 'inconclusive' })
})

test.each([
  [false, 'no-difference'],
  [true, 'worse'],
])('repeats a lost connection without slices; lost again: %s', async (isLostAgain, verdict) => {
  const lost = { ...withErrors(5), result: resultWith([{ ...CAPACITY, errors: { CONNECTIONLOSS: 5 } }]) }
  const closed = readPlan({ closed: true })
  const arms = ARMS.map((each) => ({ ...each, plan: { ...closed, splitsLog: each.plan.splitsLog } }))
  const result = await runCompare(request(arms), {}, (plan, { pacing }) =>
    Promise.resolve(plan.splitsLog && (isLostAgain || pacing?.slices !== undefined) ? lost : withErrors(0)),
  )
  expect(result).toMatchObject({ voided: [{ reason: 'lost-connection' }], comparisons: [{ verdict }] })
})

test.each([1, 64])(
  '%i failed requests in one trial of the baseline are named, and make no side better',
  async (count) => {
    let trials = 0
    const result = await runCompare(request(ARMS), {}, (plan) =>
      Promise.resolve(withErrors(!plan.splitsLog && ++trials === 3 ? count : 0)),
    )
    expect(result.comparisons).toMatchObject([{ verdict: 'no-difference' }])
    expect(result.comparisons.map((each) => answerOf(result, each))[0]).toContain(`With old, ${count} request`)
  },
)

test('names the side that stalled', async () => {
  let trials = 0
  const result = await runCompare(request(ARMS), {}, (plan) =>
    Promise.resolve(measured({ 'all.opsPerSecond': plan.splitsLog && ++trials === 3 ? 200 : 1_000 })),
  )
  expect(result.comparisons.map((each) => answerOf(result, each))[0]).toContain('new stalled in 1 of 10 trials')
})
