/** An object that expires unless it is renewed. */
interface Expiring {
  readonly timeoutMs: number
  /** In session time; only `SessionDeadlines` sets it. */
  deadlineMs: number
}

/**
 * Tracks when sessions expire, on one server's monotonic clock. Pure: the time is an argument.
 *
 * Deadlines are multiples of the tick, as in Apache's SessionTrackerImpl: (floor((now + timeout) / tick) + 1) × tick. A
 * session therefore lives for at least its timeout and at most one tick longer, and most renewals need no work.
 */
export class SessionDeadlines<T extends Expiring> {
  readonly #tickTimeMs: number
  /** Sessions by deadline. Each tracked session is in exactly one bucket, that of its deadline. */
  readonly #buckets = new Map<number, Set<T>>()
  /** The earliest deadline that may have a bucket; all earlier ones are done. */
  #nextDeadlineMs: number
  /** How far session time lags behind the clock: the total time during which this process was suspended. */
  #lostMs = 0
  #lastTickMs: number

  constructor(tickTimeMs: number, nowMs: number) {
    this.#tickTimeMs = tickTimeMs
    this.#lastTickMs = nowMs
    this.#nextDeadlineMs = Math.floor(nowMs / tickTimeMs) * tickTimeMs
  }

  add(session: T, nowMs: number): void {
    this.#enter(session, this.#deadlineOf(session, nowMs))
  }

  /** Restarts the session's timeout, after the client was heard from or the timeout changed. */
  renew(session: T, nowMs: number): void {
    const deadlineMs = this.#deadlineOf(session, nowMs)
    if (deadlineMs === session.deadlineMs) return
    this.remove(session)
    this.#enter(session, deadlineMs)
  }

  /** Does nothing if the session is not tracked. */
  remove(session: T): void {
    const bucket = this.#buckets.get(session.deadlineMs)
    if (bucket === undefined) return
    bucket.delete(session)
    if (bucket.size === 0) this.#buckets.delete(session.deadlineMs)
  }

  /**
   * Removes and returns the expired sessions. Call it once per tick, after renewing the sessions that were heard from.
   *
   * If the last call was more than two ticks ago, this process was suspended (or the machine slept), and requests that
   * clients sent meanwhile are still unread. All deadlines then move by the delay.
   *
   *
   * @param provenMs deadlines after this time do not expire yet
   */
  tick(nowMs: number, provenMs: number): T[] {
    const lateMs = nowMs - this.#lastTickMs - this.#tickTimeMs
    if (lateMs > this.#tickTimeMs) this.#lostMs += lateMs
    this.#lastTickMs = nowMs

    const throughMs = Math.min(nowMs, provenMs) - this.#lostMs
    const expired: T[] = []
    while (this.#nextDeadlineMs <= throughMs && this.#buckets.size > 0) {
      const bucket = this.#buckets.get(this.#nextDeadlineMs)
      if (bucket !== undefined) for (const session of bucket) expired.push(session)
      this.#buckets.delete(this.#nextDeadlineMs)
      this.#nextDeadlineMs += this.#tickTimeMs
    }
    return expired
  }

  /**
   * Lists sessions by the time at which they expire unless renewed, soonest first.
   *
   *
   * @returns times on the clock that the other methods use
   */
  expiries(): { readonly atMs: number; readonly sessions: readonly T[] }[] {
    return [...this.#buckets]
      .map(([deadlineMs, sessions]) => ({ atMs: deadlineMs + this.#lostMs, sessions: [...sessions] }))
      .sort((one, other) => one.atMs - other.atMs)
  }

  #deadlineOf({ timeoutMs }: T, nowMs: number): number {
    return (Math.floor((nowMs - this.#lostMs + timeoutMs) / this.#tickTimeMs) + 1) * this.#tickTimeMs
  }

  #enter(session: T, deadlineMs: number): void {
    session.deadlineMs = deadlineMs
    const bucket = this.#buckets.get(deadlineMs)
    if (bucket !== undefined) {
      bucket.add(session)
      return
    }
    // `tick` does not advance `#nextDeadlineMs` while there are no buckets, so it may have to be set again here.
    if (this.#buckets.size === 0 || deadlineMs < this.#nextDeadlineMs) this.#nextDeadlineMs = deadlineMs
    this.#buckets.set(deadlineMs, new Set([session]))
  }
}
