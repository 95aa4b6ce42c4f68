import { sessionKey } from '../../../base/kernel/session-id.ts'

/** Collects the sessions with recent client activity, for the leader, which alone decides when sessions expire. */
export class TouchedSessions {
  readonly #everyMs: number
  readonly #touched = new Map<number, { readonly high: number; readonly low: number }>()
  #sinceMs = 0

  /** @param everyMs minimum time between two reports to the leader */
  constructor(everyMs: number) {
    this.#everyMs = everyMs
  }

  touch(high: number, low: number, nowMs: number): void {
    if (this.#touched.size === 0) this.#sinceMs = nowMs
    this.#touched.set(sessionKey(high, low), { high, low })
  }

  /** @returns the ids as pairs of halves, high before low; null if no report is due */
  takeDue(nowMs: number): number[] | null {
    if (this.#touched.size === 0 || nowMs - this.#sinceMs < this.#everyMs) return null
    const halves: number[] = []
    for (const { high, low } of this.#touched.values()) halves.push(high, low)
    this.#touched.clear()
    return halves
  }
}
