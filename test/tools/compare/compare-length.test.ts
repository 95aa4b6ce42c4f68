import { expect, test } from 'vitest'
import { judgeAlone } from '../../../src/base/stats/paired-verdict.ts'
import { endsEarly } from '../../../src/tools/compare/compare-length.ts'

const RATIOS = {
  'a settled loss': [0.1, 0.11, 0.09],
  'a settled gain': [10, 11, 9],
  'a gain': [1.2, 1.22, 1.18],
  'a possible loss': [0.3, 1.1, 0.6],
  'a possible gain': [3, 0.9, 1.6],
}

test.each([
  ['a settled loss', 'a possible loss', true],
  ['a settled loss', 'a possible gain', true],
  ['a settled loss', 'a gain', false],
  ['a settled gain', 'a gain', true],
  ['a settled gain', 'a possible gain', false],
  ['a settled gain', 'a possible loss', false],
  ['a gain', 'a gain', false],
] as const)('%s beside %s ends a comparison without flags: %s', (one, other, ends) => {
  const metrics = [one, other].map((name) => {
    const pairs = RATIOS[name].map((ratio) => [0, Math.log(ratio)] as const)
    return { ...judgeAlone({ pairs, kind: 'throughput', isHigherBetter: true }), isHigherBetter: true }
  })
  expect(endsEarly({ kind: 'decided', pairs: 10 }, 3, [metrics])).toBe(ends)
  expect(endsEarly({ kind: 'conclusive', maxTimeMs: 60_000 }, 3, [metrics])).toBe(false)
})
