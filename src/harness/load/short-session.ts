import { WireError } from '../../protocol/wire/wire-error.ts'
import type { TemporarySession, Visits } from './load-source.ts'

/** Time limit for opening a session. */
const CONNECT_MAX_MS = 10_000

/**
 * Opens and closes sessions in turn, for all requests of a generator together: only as many are open at the same time as
 * requests need. Opening is measured until the first reply, closing until the server's reply to it.
 */
export class ShortSessions implements Visits {
  readonly #openOne: () => TemporarySession
  readonly #ending = new AbortController()
  readonly #open: TemporarySession[] = []

  constructor(openOne: () => TemporarySession) {
    this.#openOne = openOne
  }

  /**
   * Closes an open session, or opens one if there is none.
   *
   * @param onDone receives a WireError, in a later turn; `connectionLoss` when the session could not be opened
   */
  toggle(onDone: (error: number) => void): 'connect' | 'close' {
    const session = this.#open.shift()
    if (session !== undefined) {
      session.close().then(
        () => onDone(WireError.ok),
        () => onDone(WireError.connectionLoss),
      )
      return 'close'
    }
    const opening = this.#openOne()
    opening.connected(CONNECT_MAX_MS, this.#ending.signal).then(
      () => {
        this.#open.push(opening)
        onDone(WireError.ok)
      },
      () => {
        void opening.close()
        onDone(WireError.connectionLoss)
      },
    )
    return 'connect'
  }

  /** Closes the open sessions, and stops opening others. */
  async close(): Promise<void> {
    this.#ending.abort()
    await Promise.all(this.#open.splice(0).map((session) => session.close()))
  }
}
