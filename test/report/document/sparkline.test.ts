import { expect, test } from 'vitest'
import { sparkline } from '../../../src/report/document/sparkline.ts'

test('bars are proportional to the largest value', () => {
  expect(sparkline([0, 25, 50, 75, 100])).toBe('▁▃▅▇█')
  expect(sparkline([10, 10])).toBe('██')
})

test('shows the lowest bars for zeros, and nothing without values', () => {
  expect(sparkline([0, 0])).toBe('▁▁')
  expect(sparkline([])).toBe('')
})
