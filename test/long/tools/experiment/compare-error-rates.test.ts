/** The long test of the same name has more runs, and the other callers of the experiment. */
import { expect, test } from 'vitest'
import { Prng } from '../../../../src/base/kernel/prng.ts'
import {
  comparison,
  differs,
  expectSound,
  keptComparison,
  reusingComparison,
  tally,
} from '../../../tools/experiment/noisy-comparisons.ts'

test.each([
  ['decided', 0.12, 0],
  ['decided', 0.046, 0.1],
  ['decided', 0.24, 0],
  ['gate', 0.12, 0],
] as const)(
  'compare rarely finds a difference between equal sides: %s, noise %f, stalls %f',
  async (kind, noise, stalls) => expectSound(await tally(500, comparison(kind, noise, stalls))),
)

test('compare finds a loss of a tenth in many runs, despite a noise of 12 %', async () => {
  expect((await tally(600, comparison('decided', 0.12, 0, 0.9))).verdicts).toBeGreaterThanOrEqual(0.4)
})

test('equal ensembles that keep running rarely get a verdict, despite a steady difference of 10 %', async () =>
  expectSound(await tally(400, keptComparison(0.1))))

test('ensembles that keep running show a p99 that is three times lower', async () => {
  expect((await tally(60, keptComparison(0.1, 1 / 3))).verdicts).toBeGreaterThanOrEqual(0.9)
})

test('on busy cores, equal ensembles rarely get a verdict although their latency often differs by half', async () => {
  expectSound(await tally(300, keptComparison(0.5, 1, true)))
  expect((await tally(60, keptComparison(0.5))).verdicts).toBeGreaterThan(0.2)
})

test('on busy cores, ensembles that keep running show a p99 that is twenty times lower', async () => {
  expect((await tally(60, keptComparison(0.5, 1 / 20, true))).verdicts).toBeGreaterThanOrEqual(0.9)
})

test.each([
  [0.06, 0.03],
  [0.06, 0.12],
  [0.08, 0.05],
])('first pairs on the same servers rarely give equal sides a verdict: bias %f, noise %f', async (bias, noise) =>
  expectSound(await tally(500, reusingComparison(bias, noise))),
)

test('first pairs on the same servers keep that rate at twice the recorded noise', async () =>
  expectSound(await tally(2_000, reusingComparison(0.06, 0.16))))

test('first pairs on the same servers usually confirm a loss of 30 % in three pairs', () => {
  const prng = new Prng(1)
  const runs = Array.from({ length: 100 }, () => reusingComparison(0.04, 0.04, 0.7)(prng))
  expect(runs.filter(({ hasVerdict }) => !hasVerdict)).toEqual([])
  expect(runs.filter(({ pairs }) => pairs === 3).length).toBeGreaterThanOrEqual(75)
})

test('beside a gain of 40 %, equal medians rarely get a verdict, or more than eight pairs', () => {
  const prng = new Prng(1)
  const runs = Array.from({ length: 300 }, () => reusingComparison(0.04, 0.07, 1.4, 1)(prng))
  const share = (has: (run: (typeof runs)[number]) => boolean): number => runs.filter(has).length / runs.length
  expect(share(({ medians }) => medians.some(differs))).toBeLessThanOrEqual(0.02)
  expect(share(({ pairs }) => pairs <= 8)).toBeGreaterThanOrEqual(0.9)
})

test('beside a loss of 30 %, a write p50 that is a quarter higher usually gets its verdict within five pairs', () => {
  const prng = new Prng(1)
  const runs = Array.from({ length: 100 }, () => reusingComparison(0.03, 0.04, 0.7, 1.25)(prng))
  expect(
    runs.filter(({ medians, pairs }) => medians[1]?.verdict === 'worse' && pairs <= 5).length,
  ).toBeGreaterThanOrEqual(70)
})
