import type { Socket } from 'node:net'
import { AssertionFailure } from '../kernel/assert.ts'
import { ZktuneError } from '../kernel/errors.ts'
import type { Connection, ConnectionHandler, TlsSession } from '../kernel/ports.ts'
import { shareReads } from './shared-reads.ts'
import { explainSystemError } from './system-error.ts'
import { explainTlsError } from './tls-error.ts'

/** Number of unsent bytes above which `write` asks the caller to wait for `onDrain`. */
const BUFFERED_MAX_BYTES = 256 * 1024

/** How long `end` waits for the other side to close, in milliseconds. */
const END_DEADLINE_MS = 5_000

/** A TCP connection, or a TLS connection after its handshake. Node represents both as sockets. */
export class RealConnection implements Connection {
  handler: ConnectionHandler = NO_HANDLER
  readonly remoteHost: string
  readonly remotePort: number
  readonly tls: TlsSession | null
  readonly #socket: Socket
  #error: Error | null = null
  #isDrainDue = false
  #isEnding = false
  #endTimer: NodeJS.Timeout | null = null

  constructor(socket: Socket, tls: TlsSession | null) {
    this.#socket = socket
    this.tls = tls
    this.remoteHost = plainHost(socket.remoteAddress)
    this.remotePort = socket.remotePort ?? 0
    const onBytes = (bytes: Buffer): void => {
      if (!this.#isEnding) this.handler.onData(bytes)
    }
    if (tls !== null || !shareReads(socket, onBytes)) socket.on('data', onBytes)
    socket.on('drain', () => {
      if (!this.#isDrainDue) return
      this.#isDrainDue = false
      this.handler.onDrain()
    })
    socket.on('error', (error) => {
      this.#error ??= this.#lost(error)
      socket.destroy() // After a TLS protocol error, Node emits `error` but leaves the socket open.
    })
    socket.on('close', () => {
      if (this.#endTimer !== null) clearTimeout(this.#endTimer)
      this.handler.onClose(this.#error)
    })
  }

  get bufferedBytes(): number {
    return this.#socket.writableLength
  }

  write(bytes: Uint8Array): boolean {
    if (this.#isEnding || !this.#socket.writable) return false // `onClose` follows
    if (this.#socket.write(bytes)) return true
    // Node returns false for every write above its high-water mark, even if the system accepted all bytes.
    if (this.#socket.writableLength <= BUFFERED_MAX_BYTES) return true
    this.#isDrainDue = true
    return false
  }

  pause(): void {
    if (!this.#isEnding) this.#socket.pause()
  }

  resume(): void {
    this.#socket.resume()
  }

  /**
   * Closes the sending direction after the last byte, then waits for the other side to close. Closing a socket with
   * unread input would reset the connection, and the other side could lose the reply that was just written.
   */
  end(): void {
    if (this.#isEnding || this.#socket.destroyed) return
    this.#isEnding = true
    this.#socket.end()
    this.#socket.resume()
    this.#endTimer = setTimeout(() => this.#socket.destroy(), END_DEADLINE_MS)
  }

  destroy(): void {
    this.#isEnding = true
    this.#socket.destroy()
  }

  #lost(cause: Error): Error {
    const { what, mend } = explainTlsError(cause) ?? explainSystemError(cause)
    return new ZktuneError('ConnectionLost', { where: endpoint(this.remoteHost, this.remotePort), what, mend, cause })
  }
}

const NO_HANDLER: ConnectionHandler = {
  onData: () => failWithoutHandler(),
  onDrain: () => failWithoutHandler(),
  onClose: () => failWithoutHandler(),
}

function failWithoutHandler(): never {
  throw new AssertionFailure('a connection needs a handler before the callback that announces it returns')
}

/** Removes the IPv6 prefix of an IPv4 client: a dual-stack listener reports it as ::ffff:10.0.0.1. */
export function plainHost(address: string | undefined): string {
  return (address ?? '').replace(/^::ffff:(?=\d+\.)/, '')
}

export function endpoint(host: string, port: number): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`
}
