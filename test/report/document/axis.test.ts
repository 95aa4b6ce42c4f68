import { expect, test } from 'vitest'
import { linearAxis, logAxis } from '../../../src/report/document/axis.ts'

const valuesOf = ({ ticks }: ReturnType<typeof linearAxis>): readonly number[] => ticks.map(({ value }) => value)

test('a linear axis has round labels and includes both ends', () => {
  expect(valuesOf(linearAxis(2_798, String))).toEqual([0, 1_000, 2_000, 3_000])
  expect(valuesOf(linearAxis(0.1, String))).toEqual([0, 0.02, 0.04, 0.06, 0.08, 0.1])
  expect(linearAxis(2_798, String).place(1_500)).toBe(0.5)
})

test('a linear axis without any span still has two labels', () => {
  expect(valuesOf(linearAxis(0, String)).length).toBeGreaterThan(1)
})

test('a logarithmic axis has 1, 2 and 5 for a small span, and powers of ten for a large one', () => {
  expect(valuesOf(logAxis(3, 40, String))).toEqual([2, 5, 10, 20, 50])
  expect(valuesOf(logAxis(3, 4_000, String))).toEqual([10, 100, 1_000])
  expect(logAxis(1, 100, String).place(10)).toBeCloseTo(0.5)
})
