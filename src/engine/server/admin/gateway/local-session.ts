import type { ByteReader, ByteWriter } from '../../../../base/kernel/bytes.ts'
import type { Clock, Connection, Timer } from '../../../../base/kernel/ports.ts'
import { PASSWORD_SIZE_BYTES } from '../../../../protocol/wire/connect.ts'
import { OpCode } from '../../../../protocol/wire/op-code.ts'
import { WireError } from '../../../../protocol/wire/wire-error.ts'
import { LocalLink } from './local-link.ts'

interface LocalSessionOptions {
  readonly clock: Clock
  /** Accepts a connection like the server's listener. */
  readonly accept: (connection: Connection) => void
  readonly timeoutMs: number
  /** After its session expires, a `shared` one creates a new session; an `own` one ends. */
  readonly kind: 'shared' | 'own'
}

interface Answer<T> {
  readonly error: number
  readonly zxid: number
  /** Null unless the error is `ok`. */
  readonly value: T | null
}

/**
 * A session of the gateway with its own server. After a connection loss it reconnects, but never repeats a request:
 * requests in progress fail with CONNECTIONLOSS.
 */
export class LocalSession {
  readonly #options: LocalSessionOptions
  #link: LocalLink | null = null
  #connecting: Promise<LocalLink | number> | null = null
  #high = 0
  #low = 0
  #password: Uint8Array = Buffer.alloc(PASSWORD_SIZE_BYTES)
  #isOver = false
  #pings: Timer | null = null

  constructor(options: LocalSessionOptions) {
    this.#options = options
  }

  /** True after the session expired or was closed; further requests fail. */
  get isOver(): boolean {
    return this.#isOver
  }

  /** @param read decodes the response record */
  async ask<T>(type: number, write: (out: ByteWriter) => void, read: (from: ByteReader) => T): Promise<Answer<T>> {
    const link = await this.#open()
    if (typeof link === 'number') return { error: link, zxid: -1, value: null }
    return await new Promise((resolve) => {
      link.request(type, write, ({ error, zxid, record }) => {
        resolve({ error, zxid, value: error === WireError.ok ? read(record) : null })
      })
    })
  }

  /**
   * Connects if necessary.
   *
   *
   * @returns WireError.ok, or the error
   */
  async connect(): Promise<number> {
    const link = await this.#open()
    return typeof link === 'number' ? link : WireError.ok
  }

  /** Closes the session, which deletes its ephemeral znodes. */
  async close(): Promise<void> {
    if (this.#isOver) return
    this.#pings?.cancel()
    if (this.#high !== 0 || this.#low !== 0) {
      await this.ask(
        OpCode.closeSession,
        () => undefined,
        () => null,
      )
    }
    this.#isOver = true
    this.#link?.hangUp()
  }

  /** For a server that stops: disconnects without closing the session, which then expires. */
  abandon(): void {
    this.#isOver = true
    this.#pings?.cancel()
    this.#link?.hangUp()
  }

  #open(): Promise<LocalLink | number> {
    if (this.#isOver) return Promise.resolve(WireError.sessionExpired)
    if (this.#link?.isOpen === true) return Promise.resolve(this.#link)
    this.#connecting ??= this.#connect().finally(() => {
      this.#connecting = null
    })
    return this.#connecting
  }

  #connect(): Promise<LocalLink | number> {
    const { clock, accept, timeoutMs, kind } = this.#options
    return new Promise((resolve) => {
      const session = { high: this.#high, low: this.#low, password: this.#password, timeoutMs }
      const link = new LocalLink(clock, accept, session, (response) => {
        if (response === null) return resolve(WireError.connectionLoss)
        if (response.timeoutMs <= 0) {
          this.#high = this.#low = 0
          if (kind === 'own') this.#isOver = true
          return resolve(kind === 'own' ? WireError.sessionExpired : this.#connect())
        }
        this.#high = response.sessionHigh
        this.#low = response.sessionLow
        this.#password = Buffer.from(response.password ?? [])
        this.#link = link
        this.#pingLater(response.timeoutMs)
        resolve(link)
      })
    })
  }

  #pingLater(timeoutMs: number): void {
    this.#pings?.cancel()
    this.#pings = this.#options.clock.setTimer(timeoutMs / 3, () => {
      if (this.#isOver) return
      if (this.#link?.isOpen === true) this.#link.ping()
      else void this.#open()
      this.#pingLater(timeoutMs)
    })
  }
}
