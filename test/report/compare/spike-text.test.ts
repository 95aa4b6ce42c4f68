import { expect, test } from 'vitest'
import { spikeRows, spikeSentence } from '../../../src/report/compare/spike-text.ts'

/** Block 0 is the warm-up, whose spikes do not count. */
function compared(beforeMs: number, afterMs: number | null) {
  const trial = (arm: string, block: number, everyMs: number | null) => ({
    arm,
    block,
    cycle: { spikes: everyMs === null ? null : { everyMs, slowestUs: 400_000 } },
  })
  const trials = [trial('a', 0, 1), trial('a', 1, beforeMs), trial('b', 1, afterMs)]
  return [{ arms: [{ label: 'a' }, { label: 'b' }], trials } as never, { arm: 'b' } as never] as const
}

test('rarer spikes are not called shorter', () => {
  expect(spikeSentence(...compared(5000, 50_000))).toMatch(/only become rarer: .* 50 .* 5 s, .* still takes 400 ms/)
  expect(spikeSentence(...compared(50_000, 5000))).toMatch(/become more frequent/)
})

test('similar intervals get their rows, but no sentence', () => {
  expect(spikeSentence(...compared(5000, 5500))).toBeNull()
  expect(spikeRows(...compared(5000, 5500)).map((row) => row.slice(1, 3))).toEqual([
    ['5 s', '5.5 s'],
    ['400 ms', '400 ms'],
  ])
})

test('a side without spikes leaves nothing to compare', () => {
  expect(spikeRows(...compared(5000, null))).toEqual([])
})
