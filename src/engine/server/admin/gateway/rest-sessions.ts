import type { Clock, Connection, Timer } from '../../../../base/kernel/ports.ts'
import { WireError } from '../../../../protocol/wire/wire-error.ts'
import { LocalSession } from './local-session.ts'

interface RestSessionsOptions {
  readonly clock: Clock
  readonly accept: (connection: Connection) => void
  /** Fills the buffer with unpredictable bytes. */
  readonly fill: (bytes: Uint8Array) => void
}

/** Same value as in Apache's gateway. */
const TIMEOUT_MS = 30_000

interface RestSession {
  readonly session: LocalSession
  readonly expireMs: number
  timer: Timer
}

/**
 * The ZooKeeper sessions of the REST gateway: one shared by all requests, and one for each client that creates its own.
 * A client's own session ends when it was idle for the time that the client chose.
 */
export class RestSessions {
  readonly #options: RestSessionsOptions
  readonly #shared: LocalSession
  readonly #own = new Map<string, RestSession>()

  constructor(options: RestSessionsOptions) {
    this.#options = options
    this.#shared = new LocalSession({ ...options, timeoutMs: TIMEOUT_MS, kind: 'shared' })
  }

  /**
   * Restarts the session's idle time.
   *
   *
   * @param id null for the shared session
   *
   * @returns null if there is no such session
   */
  find(id: string | null): LocalSession | null {
    if (id === null) return this.#shared
    const found = this.#own.get(id)
    if (found === undefined || found.session.isOver) return null
    found.timer.cancel()
    found.timer = this.#expireLater(id, found.expireMs)
    return found.session
  }

  /** @returns the id, or the WireError that prevented the creation */
  async create(expireSeconds: number): Promise<string | number> {
    const session = new LocalSession({ ...this.#options, timeoutMs: TIMEOUT_MS, kind: 'own' })
    const error = await session.connect()
    if (error !== WireError.ok) return error
    const id = this.#newId()
    const expireMs = expireSeconds * 1000
    this.#own.set(id, { session, expireMs, timer: this.#expireLater(id, expireMs) })
    return id
  }

  async close(id: string): Promise<void> {
    const found = this.#own.get(id)
    if (found === undefined) return
    this.#own.delete(id)
    found.timer.cancel()
    await found.session.close()
  }

  /** For a server that stops. */
  stop(): void {
    this.#shared.abandon()
    for (const { session, timer } of this.#own.values()) {
      timer.cancel()
      session.abandon()
    }
    this.#own.clear()
  }

  #expireLater(id: string, expireMs: number): Timer {
    return this.#options.clock.setTimer(expireMs, () => void this.close(id))
  }

  /** A random UUID. It must be unpredictable: the id alone gives access to the session. */
  #newId(): string {
    const bytes = Buffer.alloc(16)
    this.#options.fill(bytes)
    bytes[6] = ((bytes[6] ?? 0) & 0x0f) | 0x40
    bytes[8] = ((bytes[8] ?? 0) & 0x3f) | 0x80
    return bytes.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5')
  }
}
