import { setTimeout as sleep } from 'node:timers/promises'

const BURST = 20

/**
 * Limits the rate of several sessions. They send their requests in common bursts, because operations that overlap show
 * more faults than the same number spread evenly.
 */
export class Pace {
  readonly #sliceMs: number

  /** @param perSecond operations of all sessions together */
  constructor(perSecond: number, sessions: number) {
    this.#sliceMs = (1_000 * BURST * sessions) / perSecond
  }

  /** For one session: a function that resolves when its next operation may start, or when the signal aborts. */
  forSession(signal: AbortSignal): () => Promise<void> {
    let [slice, left] = [-1, 0]
    return async () => {
      const nowMs = performance.now()
      const current = Math.floor(nowMs / this.#sliceMs)
      if (current > slice) {
        slice = current
        left = BURST
      } else if (left === 0) {
        slice++
        left = BURST
        await sleep(slice * this.#sliceMs - nowMs, undefined, { signal }).catch(() => undefined)
      }
      left--
    }
  }
}
