import { expect, test } from 'vitest'
import { machineOffsetMs } from '../../../src/harness/load/machine-clock.ts'
import type { RecordedPhase } from '../../../src/harness/load/generator-message.ts'
import { errorsIn, longestGapMs } from '../../../src/harness/measure/run/fault-run.ts'

test.each([
  ['between two operations', [100, 110, 400, 410], 290],
  ['from the fault to the first operation', [350, 360, 370], 250],
  ['at the end of the period', [100, 110, 120], 380],
  ['without any operation', [], 400],
  ['and ignores operations outside the period', [50, 110, 300, 450, 600], 190],
])('finds the longest gap %s', (_, timesMs, expected) => {
  expect(longestGapMs(timesMs, { fromMs: 100, toMs: 500 })).toBe(expected)
})

test('counts the errors of the intervals that end in the period', () => {
  const errorsAt = (index: number, errors: Record<string, number>): RecordedPhase['intervals'][number] => ({
    index,
    operations: [{ kind: 'set', errors, response: { pairs: [], minUs: null, maxUs: null, sumUs: 0 }, service: null }],
  })
  const phase = {
    startMs: machineOffsetMs() + 1_000,
    intervalMs: 100,
    intervals: [
      errorsAt(0, { CONNECTIONLOSS: 1 }),
      errorsAt(2, { CONNECTIONLOSS: 10 }),
      errorsAt(3, { CONNECTIONLOSS: 5, SESSIONEXPIRED: 2 }),
      errorsAt(9, { CONNECTIONLOSS: 100 }),
    ],
  } as unknown as RecordedPhase
  expect(errorsIn([{ recorded: [phase] }], { fromMs: 1_250, toMs: 1_800 })).toEqual({
    CONNECTIONLOSS: 15,
    SESSIONEXPIRED: 2,
  })
})
