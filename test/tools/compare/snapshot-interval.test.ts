import { expect, test } from 'vitest'
import { Prng } from '../../../src/base/kernel/prng.ts'
import { judgeAlone } from '../../../src/base/stats/paired-verdict.ts'
import type { SnapshotCycle } from '../../../src/harness/measure/costs/cost-metrics.ts'
import { p99AtInterval } from '../../../src/harness/measure/costs/cycle-latency.ts'
import type { TrialRecord } from '../../../src/tools/compare/compare-result.ts'
import { intervalEffect } from '../../../src/tools/compare/snapshot-interval.ts'

const INTERVALS_MS = { A: 50_000, B: 500_000 }

/** @param p99Ms at the interval of A, and at that of B */
function trial(arm: 'A' | 'B', block: number, p99Ms: readonly [number, number], isEstimate = true): TrialRecord {
  const atOtherIntervals = Object.values(INTERVALS_MS).map((intervalMs, at) => ({
    intervalMs,
    p99Us: 1_000 * (p99Ms[at] ?? 0),
  }))
  const cycle = { intervalMs: INTERVALS_MS[arm], isEstimate, snapshots: 2, atOtherIntervals }
  return { arm, block, kind: 'measured', metrics: { 'cycle.p99': 1 }, cycle } as unknown as TrialRecord
}

function effectOf(...p99sMs: readonly (readonly [number, number])[]) {
  const trials = p99sMs.map((each, at) => trial(at % 2 === 0 ? 'A' : 'B', 1 + Math.floor(at / 2), each))
  const pairs = Array.from({ length: trials.length / 2 }, () => [0, 0] as const)
  return intervalEffect(trials, ['A', 'B'], judgeAlone({ pairs, kind: 'time', isHigherBetter: false }))
}

test('one pair decides if both of its trials show a large effect, however much they differ from each other', () => {
  expect(effectOf([600, 200], [200, 100])).toMatchObject({
    verdict: 'better',
    isSettled: true,
    ratio: 150 / 400,
    interval: null,
    sharedSnapshots: { count: 4, lowestRatio: 1 / 3, highestRatio: 0.5 },
  })
  expect(effectOf([200, 600], [100, 200])?.verdict).toBe('worse')
})

test('a large effect in only one trial gets a second pair, and no third', () => {
  expect(effectOf([600, 200], [22, 20])).toMatchObject({ verdict: 'inconclusive', isSettled: false })
  expect(effectOf([600, 200], [22, 20], [21, 20], [500, 90])).toMatchObject({
    verdict: 'inconclusive',
    isSettled: true,
  })
  expect(effectOf([600, 200], [22, 20], [400, 20], [500, 90])?.verdict).toBe('better')
})

test('a few milliseconds are no gain, and equal values need two pairs', () => {
  expect(effectOf([12, 4], [12, 4], [12, 4], [12, 4])?.verdict).toBe('inconclusive')
  expect(effectOf([20, 20], [30, 30])?.verdict).toBe('inconclusive')
  expect(effectOf([20, 20], [30, 30], [20, 20], [30, 30])?.verdict).toBe('no-difference')
})

test('stalls in the snapshots of every tenth trial give a false gain in at most 2 % of the comparisons', () => {
  const prng = new Prng(1)
  const drawn = (): readonly [number, number] => [prng.float() < 0.1 ? 300 : 20, 20]
  const verdicts = Array.from({ length: 5_000 }, () => {
    const first = [drawn(), drawn()]
    return (effectOf(...first)?.isSettled ? effectOf(...first) : effectOf(...first, drawn(), drawn()))?.verdict
  })
  expect(verdicts.filter((verdict) => verdict === 'better').length / verdicts.length).toBeLessThanOrEqual(0.02)
})

test('two sides with whole cycles leave the verdict to ordinary pairs', () => {
  const trials = [trial('A', 1, [600, 200], false), trial('B', 1, [600, 200], false)]
  const paired = judgeAlone({ pairs: [[0, 0]], kind: 'time', isHigherBetter: false })
  expect(intervalEffect(trials, ['A', 'B'], paired)).toBeNull()
})

test('an interval between two estimates gets a value between them, and one outside gets none', () => {
  const cycle = trial('A', 1, [400, 100]).cycle as SnapshotCycle
  expect(p99AtInterval(cycle, 50_000 * Math.sqrt(10))).toBeCloseTo(200_000)
  expect(p99AtInterval(cycle, 10_000)).toBeNull()
})
