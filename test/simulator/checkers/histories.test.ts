import { expect, test } from 'vitest'
import { HistoryChecker } from './histories.ts'

function violationsOf(applied: readonly (readonly [string, number, string, number])[]): string[] {
  const violations: string[] = []
  const histories = new HistoryChecker((violation) => violations.push(violation))
  for (const [replica, slot, payload, digest] of applied) {
    histories.onApplied(replica, slot, Buffer.from(payload), digest)
  }
  return violations
}

test('accepts two separate histories with a common start', () => {
  expect(
    violationsOf([
      ['r1', 1, 'a', 10],
      ['r2', 1, 'a', 10],
      ['r1', 2, 'b', 20],
      ['r2', 2, 'c', 30],
    ]),
  ).toEqual([])
})

test('reports an entry that continues two histories', () => {
  expect(
    violationsOf([
      ['r1', 2, 'b', 20],
      ['r2', 2, 'c', 30],
      ['r1', 3, 'd', 21],
      ['r2', 3, 'd', 31],
    ]),
  ).toEqual(['r2 and r1 applied the same entry in slot 3 to different trees'])
})
