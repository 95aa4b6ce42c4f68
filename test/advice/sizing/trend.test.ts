import { expect, test } from 'vitest'
import { Trend } from '../../../src/advice/sizing/trend.ts'

function growthOf(changeAt: (second: number) => number, seconds = 1_000) {
  const trend = new Trend()
  for (let second = 0; second <= seconds; second++) trend.add(1_000 * second, changeAt(second))
  return trend.steadyUntil(1_000 * seconds)
}

test.each<[string, (second: number) => number]>([
  ['from the start', () => 3],
  ['after an import', (second) => (second === 100 ? 50_000 : 3)],
  ['that starts late', (second) => (second > 700 ? 3 : 0)],
  ['beside churn', (second) => (second % 2 === 0 ? 23 : -17)],
])('finds the rate of growth %s', (_, changeAt) => {
  expect(growthOf(changeAt)?.perSecond).toBeCloseTo(3, 0)
})

test.each<[string, (second: number) => number]>([
  ['a burst at the end', (second) => (second > 990 ? 500 : 0)],
  ['a start-up', (second) => (second < 800 ? 5 : 0)],
  ['churn', (second) => (second % 2 === 0 ? 9 : -9)],
  ['a list that is emptied at times', (second) => (second % 350 === 349 ? -349 : 1)],
])('finds no growth in %s', (_, changeAt) => {
  expect(growthOf(changeAt)).toBeNull()
})

test('finds no growth in a few seconds', () => {
  expect(growthOf(() => 3, 15)).toBeNull()
})
