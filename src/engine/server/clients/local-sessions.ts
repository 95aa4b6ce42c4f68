import { timingSafeEqual } from 'node:crypto'
import { sessionKey } from '../../../base/kernel/session-id.ts'
import { SessionDeadlines } from '../session-deadlines.ts'

/** A session that only one server knows. */
export class LocalSession {
  readonly high: number
  readonly low: number
  readonly password: Uint8Array
  timeoutMs: number
  deadlineMs = 0

  constructor(high: number, low: number, password: Uint8Array, timeoutMs: number) {
    this.high = high
    this.low = low
    this.password = password
    this.timeoutMs = timeoutMs
  }
}

/**
 * This server's local sessions (`localSessionsEnabled`). They need no replication and end with this process, and
 * clients cannot move them to another server. They expire on this server's clock.
 */
export class LocalSessions {
  readonly #sessions = new Map<number, LocalSession>()
  readonly #deadlines: SessionDeadlines<LocalSession>

  constructor(tickTimeMs: number, nowMs: number) {
    this.#deadlines = new SessionDeadlines(tickTimeMs, nowMs)
  }

  get size(): number {
    return this.#sessions.size
  }

  [Symbol.iterator](): IterableIterator<LocalSession> {
    return this.#sessions.values()
  }

  /** @returns null if the session is not a local session of this server */
  get(high: number, low: number): LocalSession | null {
    const session = this.#sessions.get(sessionKey(high, low))
    return session !== undefined && session.high === (high | 0) ? session : null
  }

  /** @returns false if the id is in use */
  add(session: LocalSession, nowMs: number): boolean {
    const key = sessionKey(session.high, session.low)
    if (this.#sessions.has(key)) return false
    this.#sessions.set(key, session)
    this.#deadlines.add(session, nowMs)
    return true
  }

  /**
   * Attaches a reconnecting client.
   *
   *
   * @param timeoutMs replaces the session's timeout
   *
   * @returns false if the password is wrong
   */
  attach(session: LocalSession, password: Uint8Array, timeoutMs: number, nowMs: number): boolean {
    if (session.password.length !== password.length || !timingSafeEqual(session.password, password)) return false
    session.timeoutMs = timeoutMs
    this.#deadlines.renew(session, nowMs)
    return true
  }

  /** Restarts the session's timeout after a request of its client. */
  touch(high: number, low: number, nowMs: number): void {
    const session = this.get(high, low)
    if (session !== null) this.#deadlines.renew(session, nowMs)
  }

  /** Removes a session that was closed or upgraded to a global one. */
  remove(high: number, low: number): void {
    const session = this.get(high, low)
    if (session === null) return
    this.#sessions.delete(sessionKey(high, low))
    this.#deadlines.remove(session)
  }

  /**
   * Lists sessions by the time at which they expire unless renewed, soonest first. Times are on the clock of the other
   * methods.
   */
  expiries(): readonly { readonly atMs: number; readonly sessions: readonly LocalSession[] }[] {
    return this.#deadlines.expiries()
  }

  /** Removes and returns the expired sessions. */
  tick(nowMs: number): LocalSession[] {
    const expired = this.#deadlines.tick(nowMs, nowMs)
    for (const { high, low } of expired) this.#sessions.delete(sessionKey(high, low))
    return expired
  }
}
