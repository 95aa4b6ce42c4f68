import { WireError } from '../../../protocol/wire/wire-error.ts'
import type { LoadSession } from '../generator-world.ts'

const CONNECT_TIMEOUT_MS = 10_000

/** A session of the recording, which opens and closes at its times. */
export class ReplaySession {
  readonly #openOne: () => LoadSession
  readonly #ending = new AbortController()
  #session: LoadSession | null = null

  constructor(openOne: () => LoadSession) {
    this.#openOne = openOne
  }

  /** Connects if the recording does not say when. */
  get client(): LoadSession {
    this.#session ??= this.#openOne()
    return this.#session
  }

  /** @param onDone receives a WireError when the session is connected, or cannot connect */
  open(onDone: (error: number) => void): void {
    this.client.connected(CONNECT_TIMEOUT_MS, this.#ending.signal).then(
      () => onDone(WireError.ok),
      () => onDone(WireError.connectionLoss),
    )
  }

  close(onDone: (error: number) => void): void {
    const session = this.#session
    this.#session = null
    if (session === null) {
      // In the next turn, because no request is answered while it is sent.
      setImmediate(() => onDone(WireError.ok))
      return
    }
    session.close().then(
      () => onDone(WireError.ok),
      () => onDone(WireError.connectionLoss),
    )
  }

  /** Ends an open session, or stops opening it. */
  async end(): Promise<void> {
    this.#ending.abort()
    await this.#session?.close()
    this.#session = null
  }
}
