import { expect, test } from 'vitest'
import { Prng } from '../../../src/base/kernel/prng.ts'
import { Scheduler } from './scheduler.ts'
import { SimClock } from './sim-clock.ts'
import { SimProcess } from './sim-process.ts'

function machine() {
  const scheduler = new Scheduler()
  const process = new SimProcess(scheduler, 'r1', () => {})
  const clock = new SimClock(process, new Prng(1))
  process.restart()
  return { scheduler, process, clock }
}

test('callbacks of a crashed process never run, even after a restart', () => {
  const { scheduler, process, clock } = machine()
  clock.setTimer(10, () => expect.unreachable())
  clock.afterTurn(() => expect.unreachable())
  process.crash('kill')
  process.restart()
  scheduler.runUntil(100)
})

test('a paused process runs its callbacks in order when it resumes, except cancelled timers', () => {
  const { scheduler, process, clock } = machine()
  const seen: string[] = []
  process.pause(50)
  const cancelled = clock.setTimer(30, () => expect.unreachable())
  clock.setTimer(10, () => {
    seen.push('first')
    cancelled.cancel()
  })
  clock.setTimer(20, () => seen.push('second'))
  scheduler.runUntil(49)
  expect(seen).toEqual([])
  scheduler.runUntil(51)
  expect(seen).toEqual(['first', 'second'])
})

test('an exception crashes the process and is reported', () => {
  const { scheduler, process, clock } = machine()
  const failures: unknown[] = []
  process.onFailure = (error) => failures.push(error)
  clock.setTimer(1, () => {
    throw new Error('broken')
  })
  clock.setTimer(5, () => expect.unreachable())
  scheduler.runUntil(10)
  expect(process.isUp).toBe(false)
  expect(failures).toEqual([new Error('broken')])
})

test('timers never fire early, and at most about 1 ms late', () => {
  const { scheduler, clock } = machine()
  const startMs = clock.nowMs()
  for (let delayMs = 0; delayMs < 200; delayMs++) {
    clock.setTimer(delayMs, () => {
      expect(clock.nowMs() - startMs).toBeGreaterThanOrEqual(delayMs)
      expect(clock.nowMs() - startMs).toBeLessThan(delayMs + 1.1)
    })
  }
  scheduler.runUntil(300)
  expect(scheduler.eventCount).toBe(200)
})

test('a jump changes only the wall clock, and drift changes only the monotonic clock', () => {
  const { scheduler, clock } = machine()
  const startMs = clock.nowMs()
  const wallStartMs = clock.wallMs()
  clock.jumpWall(-5_000)
  clock.setRate(1.5)
  scheduler.runUntil(1_000)
  expect(clock.nowMs() - startMs).toBeCloseTo(1_500, 6)
  expect(clock.wallMs() - wallStartMs).toBe(-4_000)
})

test('a timer fires earlier in virtual time when the clock runs fast', () => {
  const { scheduler, clock } = machine()
  clock.setRate(2)
  let firedAtMs = 0
  clock.setTimer(100, () => (firedAtMs = scheduler.nowMs))
  scheduler.runUntil(200)
  expect(firedAtMs).toBeGreaterThanOrEqual(50)
  expect(firedAtMs).toBeLessThan(51.1)
})
