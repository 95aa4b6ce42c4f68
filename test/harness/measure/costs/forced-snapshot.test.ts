import { expect, test } from 'vitest'
import { forcedSize } from '../../../../src/harness/measure/costs/forced-snapshot.ts'

test('the size is that of the forced snapshot, beside an unfinished newer one and a larger older one', () => {
  const unfinished = { bytes: 2, ageMs: 0 }
  const forced = { bytes: 90, ageMs: 40 }
  const uncompressed = { bytes: 300, ageMs: 60_000 }
  expect(forcedSize([unfinished, forced, uncompressed], 5_000)).toBe(90)
  expect(forcedSize([forced, uncompressed], 5_000)).toBe(90)
  expect(forcedSize([], 5_000)).toBeNull()
})
