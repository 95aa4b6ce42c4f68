import { expect, test } from 'vitest'
import { CoreSearch, CoreUse } from '../../../src/harness/measure/core-search.ts'

/** @param busyAt share of all cores that is in use at a rate */
function searched(capacity: number, busyAt: (rate: number) => number): number | null {
  const search = new CoreSearch(capacity)
  for (let next = search.next; next !== null; next = search.next) search.report(busyAt(next))
  return search.found
}

test.each([300, 1_000, 4_000])('finds the highest rate without a fully used core: %d/s', (knee) => {
  const found = searched(10_000, (rate) => (rate <= knee ? 0.4 : 0.95))
  expect(found).toBeLessThanOrEqual(knee)
  expect(found).toBeGreaterThan(0.75 * knee)
})

test('finds no rate while other programs use all cores', () => {
  expect(searched(10_000, () => 1)).toBeNull()
})

test('measures the use of the cores', () => {
  const use = new CoreUse()
  const endMs = performance.now() + 200
  while (performance.now() < endMs);
  const share = use.read()
  expect(share).toBeGreaterThan(0)
  expect(share).toBeLessThanOrEqual(1)
})

test('tries again when another program used the cores for a moment', () => {
  let tries = 0
  expect(searched(10_000, () => (++tries <= 4 ? 1 : 0.3))).toBeGreaterThan(0)
})
