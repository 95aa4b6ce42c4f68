import { expect, test } from 'vitest'
import { isTooShort, lessTime, parseBudget } from '../../../src/tools/recommend/facts/budget.ts'

test.each([
  ['2m', 70_000, false],
  ['1m', 10_000, false],
  ['30s', 10_000, true],
])('a budget of %s after a warm-up of %i ms is too short for trials: %s', (text, warmupMs, expected) => {
  expect(isTooShort(lessTime(parseBudget(text, true), warmupMs))).toBe(expected)
})
