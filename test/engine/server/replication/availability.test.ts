import { expect, test } from 'vitest'
import { Summary } from '../../../../src/engine/server/admin/summary.ts'
import { Availability } from '../../../../src/engine/server/replication/availability.ts'
import { ManualClock } from '../../../support/manual-clock.ts'

const TICK_MS = 1_000
const SYNC_LIMIT = 5

/** A server without a leader, its clock, and the number of times that its clients were disconnected. */
function begun(settings: { readonly leaderServes?: boolean; readonly isReadOnlyModeEnabled?: boolean } = {}): {
  readonly availability: Availability
  readonly clock: ManualClock
  readonly dismissals: () => number
  readonly electionTime: Summary
} {
  const clock = new ManualClock()
  const electionTime = new Summary()
  let dismissals = 0
  const availability = new Availability({
    settings: {
      tickTimeMs: TICK_MS,
      syncLimitTicks: SYNC_LIMIT,
      leaderServes: settings.leaderServes ?? true,
      isReadOnlyModeEnabled: settings.isReadOnlyModeEnabled ?? false,
    },
    clock,
    electionTime,
    unavailableTime: new Summary(),
    onServing: () => undefined,
    disconnectClients: () => dismissals++,
  })
  availability.start()
  return { availability, clock, dismissals: () => dismissals, electionTime }
}

test('clients stay connected for syncLimit ticks without a leader, then are disconnected once', () => {
  const { availability, clock, dismissals } = begun()
  availability.onLeaderFound(false)
  availability.onCaughtUp()
  expect(availability.clientAccess).toBe('all')
  availability.onLooking()
  expect(availability.clientAccess).toBe('none')
  clock.advance(SYNC_LIMIT * TICK_MS - 1)
  availability.onTurnEnd()
  expect(dismissals()).toBe(0)
  clock.advance(1)
  availability.onTurnEnd()
  availability.onTurnEnd()
  expect(dismissals()).toBe(1)
})

test('clients stay connected if a leader is found in time, and the next loss restarts the time limit', () => {
  const { availability, clock, dismissals } = begun()
  availability.onLeaderFound(false)
  availability.onLooking()
  clock.advance(SYNC_LIMIT * TICK_MS - 1)
  availability.onLeaderFound(false)
  clock.advance(1)
  availability.onTurnEnd()
  availability.onLooking()
  clock.advance(SYNC_LIMIT * TICK_MS - 1)
  availability.onTurnEnd()
  expect(dismissals()).toBe(0)
  clock.advance(1)
  availability.onTurnEnd()
  expect(dismissals()).toBe(1)
})

test('a repeated attempt of the same election neither extends the time limit nor counts as an election', () => {
  const { availability, clock, dismissals, electionTime } = begun()
  availability.onLeaderFound(false)
  expect(availability.onLooking()).toBe(true)
  clock.advance(SYNC_LIMIT * TICK_MS - 1)
  expect(availability.onLooking()).toBe(false)
  clock.advance(1)
  availability.onTurnEnd()
  expect(dismissals()).toBe(1)
  availability.onLeaderFound(false)
  expect(electionTime.count).toBe(2)
  expect(electionTime.max).toBe(SYNC_LIMIT * TICK_MS)
})

test('a leader that accepts no clients disconnects those it has', () => {
  const { availability, dismissals } = begun({ leaderServes: false })
  availability.onLeaderFound(true)
  availability.onCaughtUp()
  expect(dismissals()).toBe(1)
  expect(availability.isServing).toBe(true)
  expect(availability.clientAccess).toBe('none')
})

test('read-only clients are served after two seconds without a leader, and disconnected when there is one', () => {
  const { availability, clock, dismissals } = begun({ isReadOnlyModeEnabled: true })
  clock.advance(1_999)
  expect(availability.clientAccess).toBe('none')
  clock.advance(1)
  expect(availability.clientAccess).toBe('read-only')
  expect(dismissals()).toBe(1)
  availability.onLeaderFound(false)
  availability.onCaughtUp()
  expect(dismissals()).toBe(2)
  expect(availability.clientAccess).toBe('all')
})
