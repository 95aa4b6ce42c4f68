import { describe, expect, test } from 'vitest'
import { retransmissionMs } from '../../../src/harness/ensemble/link-direction.ts'
import { Prng } from '../../../src/base/kernel/prng.ts'

const LINK = { delayMs: 30, lossPercent: 1 }

function waits(sizeBytes: number, count: number, link = LINK): readonly number[] {
  const prng = new Prng(11)
  return Array.from({ length: count }, () => retransmissionMs(sizeBytes, link, prng))
}

describe('the delay of a lost segment', () => {
  test('is zero without losses', () => {
    expect(new Set(waits(100, 1_000, { delayMs: 30, lossPercent: 0 }))).toEqual(new Set([0]))
  })

  test('is the round trip plus 200 ms for a single packet, and doubles when it is lost again', () => {
    const found = waits(100, 100_000)
    expect(found.filter((waitMs) => waitMs > 0).length / found.length).toBeCloseTo(0.01, 2)
    expect([...new Set(found)].sort((a, b) => a - b).slice(0, 3)).toEqual([0, 260, 780])
  })

  test('is one round trip when enough later segments arrive', () => {
    const found = waits(10 * 1_448, 10_000)
    expect([...new Set(found)].sort((a, b) => a - b).slice(0, 3)).toEqual([0, 60, 580])
    // 1 - 0.99^10: any of the ten packets may be lost.
    expect(found.filter((waitMs) => waitMs > 0).length / found.length).toBeCloseTo(0.096, 1)
  })

  test('is the same for the same seed', () => {
    expect(waits(5_000, 500)).toEqual(waits(5_000, 500))
  })
})
