import { expect, test } from 'vitest'
import { CoreUse, findLightRate } from '../../../../src/harness/measure/machine/core-search.ts'

/** Seven JVMs need about two cores for 1,000 single requests a second. */
const busyOn = (cores: number) => (rate: number) => Promise.resolve(Math.min(1, rate / 500 / cores))

test.each([
  [2, 500],
  [8, 1_000],
  [16, 1_000],
])('on %i cores, the light load is %i ops/s', async (cores, rate) => {
  expect(await findLightRate(40_000, busyOn(cores))).toBe(rate)
})

test.each([
  [1_900, 500],
  [450, 200],
  [52, 20],
  [1, 1],
])('servers that handle %i ops/s get %i', async (throughput, rate) => {
  expect(await findLightRate(throughput, busyOn(16))).toBe(rate)
})

test('other programs do not lower the rate below 500 ops/s', async () => {
  expect(await findLightRate(40_000, () => Promise.resolve(1))).toBe(500)
})

test('measures the use of the cores', () => {
  const use = new CoreUse()
  const endMs = performance.now() + 200
  while (performance.now() < endMs);
  const share = use.read()
  expect(share).toBeGreaterThan(0)
  expect(share).toBeLessThanOrEqual(1)
})
