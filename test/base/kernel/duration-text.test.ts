import { expect, test } from 'vitest'
import { durationText } from '../../../src/base/kernel/duration-text.ts'

test.each([
  [0, '0 ms'],
  [250, '250 ms'],
  [1_500, '1.5 s'],
  [59_999, '59.999 s'],
  [60_000, '1 min'],
  [150_000, '2 min 30 s'],
  [60_000_000, '16 h 40 min'],
  [86_400_000, '1 d'],
  [90_061_000, '1 d 1 h'],
])('writes %d ms as %s', (ms, text) => {
  expect(durationText(ms)).toBe(text)
})
