import { expect, test } from 'vitest'
import { checkFaults, parseFault } from '../../../src/harness/fault/fault-plan.ts'
import { defaultFaults } from '../../../src/tools/verify/default-faults.ts'
import { settingFrom } from '../../plan/saved-plan.ts'

function schedule(durationMs: number, voters = 3): readonly string[] {
  return defaultFaults({ durationMs, voters, settings: [settingFrom('tickTime', '1000', 'default')] })
}

test('pauses the leader until another one takes over, and kills all servers', () => {
  expect(schedule(60_000)).toMatchInlineSnapshot(`
    [
      "pause-leader=7s@3s",
      "kill-all=1s@18s",
      "partition-leader=7s@27s",
      "kill-leader=2s@42s",
    ]
  `)
  expect(schedule(5_000)).toMatchInlineSnapshot(`
    [
      "pause-leader=1s@0.8s",
      "kill-all=0.3s@3s",
    ]
  `)
})

test.each([
  [5_000, 1],
  [20_000, 3],
  [300_000, 1],
  [300_000, 5],
])('schedules only faults that the ensemble allows, within %i ms on %i servers', (durationMs, voters) => {
  const faults = schedule(durationMs, voters).map((text) => parseFault(text))
  checkFaults(faults, { engine: 'builtin', voters, observers: 0 })
  expect(faults.map(({ kind, target }) => `${kind} ${target}`)).toEqual(
    expect.arrayContaining(['pause leader', 'kill all']),
  )
  for (const { atMs, durationMs: lastsMs } of faults) expect(atMs + lastsMs).toBeLessThan(durationMs)
})
