import { RealClock } from '../../base/io/real-clock.ts'
import type { Schedule } from './arrivals.ts'
import { DueWaker, type FollowedSchedule } from './due-waker.ts'
import type { SendClock } from './open-loop.ts'

/** Number of clock comparisons; the one with the shortest duration is used. */
const READINGS = 50
const OFFSET_MS = offsetBetween(
  () => performance.now(),
  () => Number(process.hrtime.bigint()) / 1e6,
)

/**
 * @returns milliseconds since the machine started, with a fraction. All processes of the machine share this clock,
 * unlike `performance.now()`
 */
export function machineMs(): number {
  return performance.now() + OFFSET_MS
}

/**
 * @returns difference between the machine's clock and the clock of this process, in milliseconds
 *
 * The first reading of a clock takes up to a millisecond, which would shift two processes against each other. With such
 * a shift the wake-up thread would wake the process too early, which is useless, or too late, which delays every
 * request.
 */
export function offsetBetween(readOwnMs: () => number, readMachineMs: () => number): number {
  let narrowestMs = Infinity
  let offsetMs = 0
  for (let reading = 0; reading < READINGS; reading++) {
    const beforeMs = readOwnMs()
    const readMs = readMachineMs()
    const afterMs = readOwnMs()
    if (afterMs - beforeMs >= narrowestMs) continue
    narrowestMs = afterMs - beforeMs
    offsetMs = readMs - (beforeMs + afterMs) / 2
  }
  return offsetMs
}

/** @returns difference between `machineMs` and `performance.now()` */
export function machineOffsetMs(): number {
  return OFFSET_MS
}

/** The machine's time, which can wake this process at the times of a schedule. */
export class MachineClock extends RealClock implements SendClock, Disposable {
  #waker: DueWaker | null = null
  /** Callbacks for the end of the current wake-up; null outside of one. */
  #afterWake: (() => void)[] | null = null

  override nowMs(): number {
    return machineMs()
  }

  /** During a wake-up, runs the callback directly after `onDue`, so that due requests do not wait for the event loop. */
  override afterTurn(callback: () => void): void {
    if (this.#afterWake === null) super.afterTurn(callback)
    else this.#afterWake.push(callback)
  }

  /** Starts the thread that `follow` needs. That takes some 30 ms of CPU time, which would delay the first requests. */
  prepareToFollow(): void {
    this.#waker ??= new DueWaker(machineMs)
  }

  follow(schedule: Schedule, onDue: () => void): FollowedSchedule {
    this.#waker ??= new DueWaker(machineMs)
    return this.#waker.follow(schedule, () => this.#wake(onDue))
  }

  [Symbol.dispose](): void {
    this.#waker?.end()
    this.#waker = null
  }

  #wake(onDue: () => void): void {
    const callbacks: (() => void)[] = []
    this.#afterWake = callbacks
    onDue()
    this.#afterWake = null
    for (const callback of callbacks) callback()
  }
}
