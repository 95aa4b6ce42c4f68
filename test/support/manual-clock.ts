import type { Timer } from '../../src/base/kernel/ports.ts'
import { Scheduler } from '../simulator/world/scheduler.ts'
import { SimClock } from '../simulator/world/sim-clock.ts'

/** The simulator's clock outside a world: it advances only when the test says so, and its timers are exact. */
export class ManualClock extends SimClock {
  readonly #scheduler: Scheduler

  constructor(startMs = 0) {
    const scheduler = new Scheduler()
    scheduler.spend(startMs)
    super(
      {
        scheduler,
        later: (delayMs, what, callback) => scheduler.at(scheduler.nowMs + delayMs, what, callback),
        afterTurn: (callback) => void scheduler.afterTurn('turn', callback),
      },
      null,
    )
    this.#scheduler = scheduler
  }

  /** Number of timers and `afterTurn` callbacks that wait. */
  get pendingCount(): number {
    return this.#scheduler.pendingCount
  }

  at(atMs: number, onFire: () => void): Timer {
    return this.#scheduler.at(atMs, 'timer', onFire)
  }

  /** Advances to the next timer or `afterTurn` callback and runs only that one. */
  step(): void {
    this.#scheduler.step()
  }

  /** Runs all callbacks that are due, including those that they add. */
  endTurn(): void {
    this.advance(0)
  }

  advance(byMs: number): void {
    this.runUntil(this.nowMs() + byMs)
  }

  runUntil(untilMs: number): void {
    this.#scheduler.runUntil(untilMs)
  }

  /** Simulates work that takes this long: no timer fires. */
  spend(ms: number): void {
    this.#scheduler.spend(ms)
  }
}
