import { sessionKey } from '../../base/kernel/session-id.ts'
import type { History } from './snapshot/history.ts'
import type { Session } from './session.ts'

/** The open sessions. Only transactions change them. */
export class SessionTable {
  readonly #sessions = new Map<number, Session>()
  readonly #history: History

  constructor(history: History) {
    this.#history = history
  }

  get size(): number {
    return this.#sessions.size
  }

  /** @returns null for an unknown or closed session */
  get(high: number, low: number): Session | null {
    const session = this.#sessions.get(sessionKey(high, low))
    return session !== undefined && session.high === (high | 0) ? session : null
  }

  /** Whether a new session may have this id. Its key, 53 of the 64 bits, must be free. */
  isFree(high: number, low: number): boolean {
    return !this.#sessions.has(sessionKey(high, low))
  }

  add(session: Session): void {
    this.#sessions.set(sessionKey(session.high, session.low), session)
  }

  remove(session: Session, zxid: number): void {
    this.#sessions.delete(sessionKey(session.high, session.low))
    session.closedZxid = zxid
    this.#history.keepSession(session)
  }

  [Symbol.iterator](): IterableIterator<Session> {
    return this.#sessions.values()
  }
}
