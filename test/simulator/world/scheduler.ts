import { assert } from '../../../src/base/kernel/assert.ts'
import type { Timer } from '../../../src/base/kernel/ports.ts'
import { Heap } from './heap.ts'

/**
 * Virtual time advances in steps of 1/16 ms. Coarse steps make events coincide, as in one turn of a real event loop.
 * Binary fractions keep sums exact.
 */
const STEPS_PER_MS = 16

interface ScheduledEvent extends Timer {
  readonly atMs: number
  /** Runs after all other events of the same instant. */
  readonly isLate: boolean
  readonly sequence: number
  readonly label: string
  run: (() => void) | null
}

/** The event queue of a simulated world, ordered by virtual time, then by age. */
export class Scheduler {
  /** Called before each event, for traces. */
  onEvent: ((atMs: number, label: string) => void) | null = null
  #nowMs = 0
  #sequence = 0
  #eventCount = 0
  #pendingCount = 0
  #digest = 0
  readonly #labelHashes = new Map<string, number>()
  readonly #events = new Heap<ScheduledEvent>(isBefore)

  /** Virtual milliseconds since the start of the world. */
  get nowMs(): number {
    return this.#nowMs
  }

  /** Number of events run so far. */
  get eventCount(): number {
    return this.#eventCount
  }

  /** Number of events that have neither run nor been cancelled. */
  get pendingCount(): number {
    return this.#pendingCount
  }

  /** Hash of the times and labels of all events so far. Two runs with the same seed must have the same digest. */
  get digest(): number {
    return this.#digest >>> 0
  }

  /** @param label names the host and the action, for traces; every distinct label stays in memory */
  after(delayMs: number, label: string, run: () => void): Timer {
    assert(delayMs >= 0, 'an event cannot be scheduled in the past')
    const atMs = Math.ceil((this.#nowMs + delayMs) * STEPS_PER_MS) / STEPS_PER_MS
    return this.#push(atMs, false, label, run)
  }

  /** Runs at exactly this time, without rounding. */
  at(atMs: number, label: string, run: () => void): Timer {
    return this.#push(atMs, false, label, run)
  }

  /** Lets time pass without running events. Events that become due run late. */
  spend(ms: number): void {
    this.#nowMs += ms
  }

  /** Runs at the current instant, after all its other events. */
  afterTurn(label: string, run: () => void): Timer {
    return this.#push(this.#nowMs, true, label, run)
  }

  /** Runs the next event. @returns false when the queue is empty */
  step(): boolean {
    for (;;) {
      const event = this.#events.pop()
      if (event === undefined) return false
      const run = event.run
      if (run === null) continue
      this.#nowMs = Math.max(this.#nowMs, event.atMs)
      this.#pendingCount--
      this.#note(event)
      event.run = null
      run()
      return true
    }
  }

  /** Runs all events up to and including `untilMs`, then sets the time to `untilMs`. */
  runUntil(untilMs: number): void {
    while (this.#nextAtMs() <= untilMs) this.step()
    this.#nowMs = Math.max(this.#nowMs, untilMs)
  }

  /** Runs until `isDone()`. @returns false when `limitMs` (a point in time) was reached or the queue is empty */
  runUntilDone(isDone: () => boolean, limitMs: number): boolean {
    while (!isDone()) {
      if (this.#nextAtMs() > limitMs) return false
      this.step()
    }
    return true
  }

  #nextAtMs(): number {
    for (;;) {
      const event = this.#events.peek()
      if (event === undefined) return Infinity
      if (event.run !== null) return event.atMs
      this.#events.pop()
    }
  }

  #push(atMs: number, isLate: boolean, label: string, run: () => void): Timer {
    const event: ScheduledEvent = {
      atMs,
      isLate,
      sequence: this.#sequence++,
      label,
      run,
      cancel: () => {
        if (event.run !== null) this.#pendingCount--
        event.run = null
      },
    }
    this.#pendingCount++
    this.#events.push(event)
    return event
  }

  #note(event: ScheduledEvent): void {
    this.#eventCount++
    let hash = this.#labelHashes.get(event.label)
    if (hash === undefined) {
      hash = 0x811c9dc5
      for (let index = 0; index < event.label.length; index++) {
        hash = Math.imul(hash ^ event.label.charCodeAt(index), 0x01000193)
      }
      this.#labelHashes.set(event.label, hash)
    }
    this.#digest = Math.imul(this.#digest ^ (event.atMs * STEPS_PER_MS) ^ hash, 0x9e3779b1)
    this.#digest ^= this.#digest >>> 15
    this.onEvent?.(event.atMs, event.label)
  }
}

function isBefore(left: ScheduledEvent, right: ScheduledEvent): boolean {
  if (left.atMs !== right.atMs) return left.atMs < right.atMs
  if (left.isLate !== right.isLate) return right.isLate
  return left.sequence < right.sequence
}
