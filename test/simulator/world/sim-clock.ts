import type { Clock, Timer } from '../../../src/base/kernel/ports.ts'
import type { Prng } from '../../../src/base/kernel/prng.ts'
import type { SimProcess } from './sim-process.ts'

/** Wall time at the start of every world: 2026-01-01T00:00:00Z. */
const WORLD_BEGAN_AT_MS = 1_767_225_600_000
/** A real event loop runs its timers a little late. */
const LATENESS_MAX_MS = 1

type ClockHost = Pick<SimProcess, 'scheduler' | 'later' | 'afterTurn'>

/** The clock of one machine. Its monotonic time may run too fast or too slow; its wall time may also jump. */
export class SimClock implements Clock {
  readonly #process: ClockHost
  readonly #prng: Prng | null
  #rate = 1
  #wallOffsetMs = 0
  /** The monotonic clock showed `#baseMs` at the virtual time `#baseAtMs`. */
  #baseMs: number
  #baseAtMs: number

  /** @param prng null: the clock shows the virtual time, and timers are never late */
  constructor(process: ClockHost, prng: Prng | null) {
    this.#process = process
    this.#prng = prng
    this.#baseMs = prng === null ? 0 : prng.below(1_000_000_000) + prng.float()
    this.#baseAtMs = prng === null ? 0 : process.scheduler.nowMs
  }

  nowMs(): number {
    return this.#baseMs + (this.#process.scheduler.nowMs - this.#baseAtMs) * this.#rate
  }

  wallMs(): number {
    return Math.floor(WORLD_BEGAN_AT_MS + this.#process.scheduler.nowMs + this.#wallOffsetMs)
  }

  setTimer(delayMs: number, onFire: () => void): Timer {
    const lateMs = (this.#prng?.float() ?? 0) ** 4 * LATENESS_MAX_MS
    return this.#process.later(Math.max(0, delayMs) / this.#rate + lateMs, 'timer', onFire)
  }

  afterTurn(callback: () => void): void {
    this.#process.afterTurn(callback)
  }

  /** @param rate monotonic milliseconds per virtual millisecond; existing timers are not changed */
  setRate(rate: number): void {
    this.#baseMs = this.nowMs()
    this.#baseAtMs = this.#process.scheduler.nowMs
    this.#rate = rate
  }

  /** Changes the wall clock, but not the monotonic clock. */
  jumpWall(byMs: number): void {
    this.#wallOffsetMs += byMs
  }
}
