import net from 'node:net'
import tls, { type ConnectionOptions } from 'node:tls'
import { ByteReader, ByteWriter } from '../../src/base/kernel/bytes.ts'
import { readPeerMessage, writePeerMessage } from '../../src/engine/server/peers/peer-codec.ts'
import type { PeerMessage } from '../../src/engine/server/peers/peer-message.ts'

const DEADLINE_MS = 20_000

interface Reception {
  /** Everything that the server sent before it closed the connection. */
  readonly received: Buffer
  /** Whether the TLS handshake succeeded on this side. */
  readonly isSecure: boolean
}

/** @returns a message between servers, as on the wire */
export function peerFrame(message: PeerMessage): Buffer {
  const out = new ByteWriter()
  const at = out.reserve(4)
  writePeerMessage(out, message)
  out.patchInt32(at, out.size - at - 4)
  return Buffer.from(out.take())
}

/** Connects to the port for servers, sends some bytes and waits until the server closes the connection. */
export function intrude(
  to: { readonly host: string; readonly port: number },
  bytes: Uint8Array,
  secure: ConnectionOptions | null = null,
): Promise<Reception> {
  const socket =
    secure === null
      ? net.connect(to)
      : tls.connect({ ...to, checkServerIdentity: () => undefined, rejectUnauthorized: false, ...secure })
  const chunks: Buffer[] = []
  let isSecure = false
  socket.once(secure === null ? 'connect' : 'secureConnect', () => {
    isSecure = secure !== null
    socket.write(bytes)
  })
  socket.on('data', (chunk: Buffer) => chunks.push(chunk))
  socket.on('error', () => undefined) // 'close' follows
  const timer = setTimeout(() => socket.destroy(new Error('too late')), DEADLINE_MS)
  return new Promise((resolve) => {
    socket.once('close', () => {
      clearTimeout(timer)
      resolve({ received: Buffer.concat(chunks), isSecure })
    })
  })
}

/** A connection to the port for servers on which each message can depend on the answer to the one before. */
export class Talk {
  readonly #socket: net.Socket
  readonly #closed: Promise<null>
  #received = Buffer.alloc(0)
  #onData: () => void = () => undefined

  constructor(to: { readonly host: string; readonly port: number }, secure: ConnectionOptions | null = null) {
    this.#socket =
      secure === null ? net.connect(to) : tls.connect({ ...to, checkServerIdentity: () => undefined, ...secure })
    this.#socket.on('error', () => undefined) // 'close' follows
    this.#socket.setTimeout(DEADLINE_MS, () => this.#socket.destroy())
    this.#closed = new Promise((resolve) => this.#socket.once('close', () => resolve(null)))
    this.#socket.on('data', (chunk: Buffer) => {
      this.#received = Buffer.concat([this.#received, chunk])
      this.#onData()
    })
  }

  /** @returns the next message of the server; null if it closed the connection instead */
  async ask(message: PeerMessage): Promise<PeerMessage | null> {
    this.#socket.write(peerFrame(message))
    const sizeOf = (): number => (this.#received.length < 4 ? Infinity : 4 + this.#received.readInt32BE(0))
    while (this.#received.length < sizeOf()) {
      const isData = new Promise<true>((resolve) => (this.#onData = () => resolve(true)))
      if ((await Promise.race([isData, this.#closed])) === null) return null
    }
    const size = sizeOf()
    const answer = readPeerMessage(new ByteReader(this.#received.subarray(4, size)))
    this.#received = this.#received.subarray(size)
    return answer
  }

  end(): void {
    this.#socket.destroy()
  }
}
