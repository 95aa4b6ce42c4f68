import { expect, test } from 'vitest'
import { failuresIn, growthIn, type Sample } from './steadiness.ts'

const MIB = 2 ** 20

function samples(change: (index: number) => Partial<Sample>): Sample[] {
  return Array.from({ length: 30 }, (_, index) => ({
    seconds: index * 5,
    memoryBytes: 300 * MIB,
    handles: 120,
    diskBytes: 200 * MIB,
    requests: 10_000,
    p99Ms: 8,
    failures: 0,
    isDisturbed: false,
    ...change(index),
  }))
}

test('a run with constant figures is steady, whatever happens during kills and warm-up', () => {
  const noisy = samples((index) => ({
    memoryBytes: index < 8 ? index * 40 * MIB : 300 * MIB,
    ...(index % 6 === 0 ? { isDisturbed: true, p99Ms: 5_000, handles: 900 } : {}),
  }))
  expect(growthIn(noisy)).toEqual([])
})

test.each([
  ['memoryBytes', (index: number) => (300 + 20 * index) * MIB, 'bytes of memory'],
  ['handles', (index: number) => 120 + 2 * index, 'open files'],
  ['diskBytes', (index: number) => (200 + 50 * index) * MIB, 'bytes on disk'],
  ['p99Ms', (index: number) => 8 * 2 ** (index / 5), '99th percentile'],
] as const)('growth of %s is reported', (figure, value, text) => {
  const growing = growthIn(samples((index) => ({ [figure]: value(index) })))
  expect(growing).toHaveLength(1)
  expect(growing[0]).toContain(text)
})

test('reports failed requests, except around a kill', () => {
  const failing = samples((index) => ({ failures: index < 2 ? 3 : 0, isDisturbed: index === 0 }))
  expect(failuresIn(failing)).toEqual([expect.stringMatching(/^3 requests failed without a kill/)])
})
