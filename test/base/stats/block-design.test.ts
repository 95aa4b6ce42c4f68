import { expect, test } from 'vitest'

import { blockEffect, freedomOf } from '../../../src/base/stats/block-design.ts'

test('ignores drift between blocks', () => {
  const effect = blockEffect([
    [1, 1.5],
    [11, 11.5],
    [21, 21.5],
  ])
  expect(effect.difference).toBeCloseTo(0.5, 12)
  expect(effect.deviation).toBeCloseTo(0, 9)
})

test('gives the deviation of the differences for two configurations', () => {
  // Differences 0.1, 0.3, 0.2: mean 0.2, standard deviation 0.1.
  const effect = blockEffect([
    [0, 0.1],
    [5, 5.3],
    [7, 7.2],
  ])
  expect(effect.difference).toBeCloseTo(0.2, 12)
  expect(effect.deviation).toBeCloseTo(0.1, 9)
})

test('pools the noise of further configurations', () => {
  // The residuals are 0, -1, 1 and 0, 1, -1: a variance of 2 for each value.
  const effect = blockEffect([
    [0, 4, 8],
    [0, 6, 6],
  ])
  expect([effect.difference, effect.deviation, freedomOf(effect)]).toEqual([5, 2, 2])
})

test('returns an infinite deviation for a single block', () => {
  expect(blockEffect([[1, 2, 3]]).deviation).toBe(Infinity)
})
