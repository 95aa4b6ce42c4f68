import { expect, test } from 'vitest'
import { hasMissedRate } from '../../../src/harness/measure/result/missed-rate.ts'
import { CAPACITY } from '../../report/bench/bench-example.ts'

test.each([
  ['NONODE', false],
  ['UNANSWERED', true],
  ['UNSENT', true],
])('half of the requests end as %s, so the rate is missed: %s', (code, isMissed) => {
  const phase = { ...CAPACITY, ratePerSecond: 1_000, opsPerSecond: 500, seconds: 10, errors: { [code]: 5_000 } }
  expect(hasMissedRate(phase)).toBe(isMissed)
})
