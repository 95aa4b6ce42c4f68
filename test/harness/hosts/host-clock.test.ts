import { expect, test } from 'vitest'
import { HostClock } from '../../../src/harness/hosts/host-clock.ts'

test('takes the offset from the answer with the shortest round trip', () => {
  const clock = new HostClock()
  // The host is 5,000 ms ahead. The first answer waited 40 ms on its way back.
  clock.add({ machineMs: 5_101, wallMs: 1_700_000_000_101 }, 100, 142, 1_700_000_000_042)
  clock.add({ machineMs: 5_201, wallMs: 1_700_000_000_201 }, 200, 202, 1_700_000_000_102)
  expect(clock.difference(202)).toEqual({ offsetMs: 5_000, uncertaintyMs: 1, wallAheadMs: 100 })
})

test('prefers a newer answer to an old one, because clocks drift', () => {
  const clock = new HostClock()
  clock.add({ machineMs: 1_000, wallMs: 0 }, 0, 2, 0)
  clock.add({ machineMs: 101_010, wallMs: 0 }, 100_000, 100_004, 0)
  expect(clock.difference(100_004).offsetMs).toBe(1_008)
})

test('reports no difference before the first answer', () => {
  expect(new HostClock().difference(0)).toEqual({ offsetMs: 0, uncertaintyMs: 0, wallAheadMs: 0 })
})
