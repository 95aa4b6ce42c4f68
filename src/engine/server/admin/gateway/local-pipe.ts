import type { Clock, Connection, ConnectionHandler } from '../../../../base/kernel/ports.ts'

/** The client's end of a pipe. The pipe never calls it from within one of the pipe's own methods. */
export interface PipeClient {
  onBytes(bytes: Uint8Array): void
  /** Called once, whichever end closed the connection. */
  onClosed(): void
}

const UNSET: ConnectionHandler = { onData: () => undefined, onDrain: () => undefined, onClose: () => undefined }

/**
 * A client connection within this process. The server treats it like any other connection from the loopback address.
 * Bytes arrive in the next turn of the event loop, as with a socket.
 */
export class LocalPipe implements Connection {
  handler = UNSET
  readonly remoteHost = '127.0.0.1'
  readonly remotePort = 0
  readonly tls = null
  bufferedBytes = 0
  readonly #clock: Clock
  readonly #client: PipeClient
  #held: Buffer[] = []
  #isPaused = false
  #isClosed = false

  constructor(clock: Clock, client: PipeClient) {
    this.#clock = clock
    this.#client = client
  }

  /** Sends from the client. The server takes ownership of the bytes. */
  send(bytes: Buffer): void {
    this.#held.push(bytes)
    this.#clock.afterTurn(() => this.#deliver())
  }

  /** Closes the client's end. */
  hangUp(): void {
    this.#close()
  }

  write(bytes: Uint8Array): boolean {
    this.bufferedBytes += bytes.length
    this.#clock.afterTurn(() => {
      this.bufferedBytes -= bytes.length
      this.#client.onBytes(bytes)
    })
    return true
  }

  pause(): void {
    this.#isPaused = true
  }

  resume(): void {
    this.#isPaused = false
    this.#clock.afterTurn(() => this.#deliver())
  }

  end(): void {
    this.#close()
  }

  destroy(): void {
    this.#close()
  }

  #deliver(): void {
    while (!this.#isPaused && !this.#isClosed) {
      const bytes = this.#held.shift()
      if (bytes === undefined) return
      this.handler.onData(bytes)
    }
  }

  #close(): void {
    if (this.#isClosed) return
    this.#isClosed = true
    this.#clock.afterTurn(() => {
      this.handler.onClose(null)
      this.#client.onClosed()
    })
  }
}
