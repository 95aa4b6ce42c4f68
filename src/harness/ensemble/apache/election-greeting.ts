/**
 * The first message on an Apache ZooKeeper election connection: long protocol version, long server id, then the
 * sender's election address as int length and text (QuorumCnxManager.InitialMessage). A receiver with a higher id
 * closes the connection and connects to that address instead, which would bypass a relay. The relay therefore replaces
 * the address with its own.
 */
const VERSIONS: ReadonlySet<bigint> = new Set([-65_536n, -65_535n])
const LENGTH_AT = 16
const TEXT_AT = 20
/** Limit of Apache ZooKeeper. */
const TEXT_MAX_BYTES = 2_048

/** Replaces the address in the first message of one connection. */
export class ElectionGreeting {
  readonly #address: string
  /** Null after the message is complete. */
  #received: Buffer | null = Buffer.alloc(0)

  /** @param address `host:port` to which the receiver should connect */
  constructor(address: string) {
    this.#address = address
  }

  /** @returns the bytes to forward; empty while the message is incomplete */
  next(bytes: Buffer): Buffer {
    if (this.#received === null) return bytes
    const received = Buffer.concat([this.#received, bytes])
    const sizeBytes = greetingBytes(received)
    if (sizeBytes === null || received.length < sizeBytes) {
      this.#received = sizeBytes === null ? null : received
      return sizeBytes === null ? received : Buffer.alloc(0)
    }
    this.#received = null
    const text = Buffer.from(this.#address, 'latin1')
    const head = Buffer.from(received.subarray(0, TEXT_AT))
    head.writeInt32BE(text.length, LENGTH_AT)
    return Buffer.concat([head, text, received.subarray(sizeBytes)])
  }

  /** @returns the received part of a message that will not be completed */
  rest(): Buffer {
    const received = this.#received ?? Buffer.alloc(0)
    this.#received = null
    return received
  }
}

/**
 * @returns size of the whole message, or the number of bytes needed to determine it; null when it is a different
 * message
 */
function greetingBytes(received: Buffer): number | null {
  if (received.length < 8) return 8
  if (!VERSIONS.has(received.readBigInt64BE(0))) return null
  if (received.length < TEXT_AT) return TEXT_AT
  const length = received.readInt32BE(LENGTH_AT)
  return length <= 0 || length > TEXT_MAX_BYTES ? null : TEXT_AT + length
}
