/** The long test of the same name has more runs, and the other callers of the experiment. */
import { expect, test } from 'vitest'
import { comparison, expectSound, tally } from './noisy-comparisons.ts'

test.each([
  ['decided', 0.12, 0],
  ['decided', 0.046, 0.1],
  ['gate', 0.12, 0],
] as const)(
  'compare rarely finds a difference between equal sides: %s, noise %f, stalls %f',
  async (kind, noise, stalls) => expectSound(await tally(500, comparison(kind, noise, stalls))),
)

test('compare finds a loss of a tenth in many runs, despite a noise of 12 %', async () => {
  expect((await tally(300, comparison('decided', 0.12, 0, 0.9))).verdicts).toBeGreaterThanOrEqual(0.4)
})
