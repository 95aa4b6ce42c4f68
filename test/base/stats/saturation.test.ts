import fc from 'fast-check'
import { describe, expect, test } from 'vitest'

import { saturationPoint } from '../../../src/base/stats/saturation.ts'

function points(...rates: readonly number[]) {
  return rates.map((opsPerSecond, index) => ({ concurrency: 2 ** index, opsPerSecond, p99Ms: null }))
}

describe('saturationPoint', () => {
  test('returns the lowest concurrency that reaches 95 % of the highest throughput', () => {
    expect(saturationPoint(points(100, 190, 340, 400, 410, 405))?.concurrency).toBe(8)
    expect(saturationPoint(points(100, 190, 170, 120))?.concurrency).toBe(2)
  })

  test('returns null while the last step still increases throughput', () => {
    expect(saturationPoint(points(100, 190, 370, 700))).toBeNull()
    expect(saturationPoint(points(100))).toBeNull()
    expect(saturationPoint([])).toBeNull()
  })

  test('never leaves more than 5 % of the throughput beyond the saturation point', () => {
    fc.assert(
      fc.property(fc.array(fc.integer({ min: 1, max: 100_000 }), { maxLength: 9 }), (rates) => {
        const seen = points(...rates)
        const point = saturationPoint(seen)
        if (point === null) return
        for (const { opsPerSecond } of seen) expect(opsPerSecond).toBeLessThanOrEqual(point.opsPerSecond / 0.95)
        for (const { concurrency, opsPerSecond } of seen)
          if (concurrency < point.concurrency) expect(opsPerSecond).toBeLessThan(0.95 * Math.max(...rates))
      }),
    )
  })
})
