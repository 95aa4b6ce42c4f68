const BURST = 20
/** Sessions with common bursts and znodes. With many more, the search for an order of their operations takes too long. */
const GROUP = 10

/** The group of a session. */
export interface SessionGroup {
  readonly index: number
  readonly count: number
}

/**
 * Limits the rate of several sessions. A group of them sends its requests in a common burst, because operations that overlap
 * show more faults than the same number spread evenly. The groups take turns.
 */
export class Pace {
  readonly #burst: number
  readonly #sliceMs: number
  readonly #groupCount: number
  /** Ends the sleep of a session, oldest first. */
  readonly #sleepers = new Set<() => void>()
  #rush = { endMs: 0, places: 0 }

  /** @param perSecond operations of all sessions together @param burst operations of one session in a row */
  constructor(perSecond: number, sessions: number, burst = BURST) {
    this.#burst = burst
    this.#sliceMs = (1_000 * burst * sessions) / perSecond
    this.#groupCount = Math.ceil(sessions / GROUP)
  }

  /** Lets a group of sessions work without a limit for this time. Sessions that wait for an answer do not count. */
  rush(durationMs: number): void {
    this.#rush = { endMs: performance.now() + durationMs, places: GROUP }
    for (const wake of [...this.#sleepers].slice(0, GROUP)) wake()
  }

  groupOf(session: number): SessionGroup {
    return { index: session % this.#groupCount, count: this.#groupCount }
  }

  /** For one session: a function that resolves when its next operation may start, or when the signal aborts. */
  forSession(index: number, signal: AbortSignal): () => Promise<void> {
    const offsetMs = (this.#sliceMs * this.groupOf(index).index) / this.#groupCount
    const sliceAt = (nowMs: number): number => Math.floor((nowMs - offsetMs) / this.#sliceMs)
    let slice = sliceAt(performance.now())
    let left = 0
    let rushEndMs = 0
    const joinsRush = (): boolean => {
      const nowMs = performance.now()
      if (rushEndMs < this.#rush.endMs && nowMs < this.#rush.endMs && this.#rush.places-- > 0)
        rushEndMs = this.#rush.endMs
      return nowMs < rushEndMs
    }
    return async () => {
      while (!signal.aborted && !joinsRush()) {
        const nowMs = performance.now()
        if (sliceAt(nowMs) > slice) [slice, left] = [sliceAt(nowMs), this.#burst]
        if (left-- > 0) return
        await this.#sleep((slice + 1) * this.#sliceMs + offsetMs - nowMs, signal)
      }
    }
  }

  #sleep(durationMs: number, signal: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      const wake = (): void => {
        clearTimeout(timer)
        signal.removeEventListener('abort', wake)
        this.#sleepers.delete(wake)
        resolve()
      }
      const timer = setTimeout(wake, Math.ceil(durationMs))
      signal.addEventListener('abort', wake)
      this.#sleepers.add(wake)
    })
  }
}
