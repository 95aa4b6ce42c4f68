import { expect, test } from 'vitest'
import type { Pair } from '../../../src/tools/experiment/paired-change.ts'
import { warmPairs } from '../../../src/tools/compare/warm-pairs.ts'

const WARM: Pair[] = [
  [10_000, 17_000],
  [10_500, 16_800],
  [9_900, 17_500],
]
const swapped = (pairs: readonly Pair[]): Pair[] => pairs.map(([one, other]) => [other, one])

test('leaves out the pairs in which the slower side was still cold, on either side', () => {
  const all: Pair[] = [[4_000, 15_000], [4_800, 16_300], ...WARM]
  expect(warmPairs(all)).toEqual(WARM)
  expect(warmPairs(swapped(all))).toEqual(swapped(WARM))
})

test.each<[string, Pair[]]>([
  ['both sides get faster alike', [[5_000, 8_500], ...WARM]],
  ['the ratio grows', [[10_000, 11_000], ...WARM]],
  ['the faster side had one lucky trial', [[10_000, 25_000], ...WARM]],
  ['the first pair contradicts the others', [[17_000, 9_000], ...WARM]],
])('keeps all pairs if %s', (_, pairs) => {
  expect(warmPairs(pairs)).toEqual(pairs)
})
