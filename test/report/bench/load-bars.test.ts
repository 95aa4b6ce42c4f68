import { expect, test } from 'vitest'
import { loadBars } from '../../../src/report/bench/load-bars.ts'
import { CAPACITY, LATENCY, OPEN } from './bench-example.ts'

const STYLE = { hasColour: false, hasUnicode: true, columns: 80 }
const steps = [
  CAPACITY,
  ...[1_000, 4_000].map((p99) => ({ ...OPEN, opsPerSecond: p99, latencyUs: { ...LATENCY, p99 } })),
]

test('draws the p99 latency of each load step in proportion', () => {
  const bars = loadBars(steps, STYLE).slice(2)
  expect(bars).toEqual([`1,000 ops/s  ${'█'.repeat(8)} 1.000 ms`, `4,000 ops/s  ${'█'.repeat(30)} 4.000 ms`])
})

test('uses ASCII without Unicode, and draws nothing for a single step', () => {
  expect(loadBars(steps, { ...STYLE, hasUnicode: false }).join('')).toMatch(/^[\x20-\x7e]+$/)
  expect(loadBars([CAPACITY, OPEN], STYLE)).toEqual([])
})
