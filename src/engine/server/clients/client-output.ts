import type { Connection } from '../../../base/kernel/ports.ts'
import { ByteWriter } from '../../../base/kernel/bytes.ts'
import type { SlabArena } from '../../../base/kernel/slab-arena.ts'
import { beginFrame, endFrame, FRAME_HEADER_SIZE_BYTES } from '../../../protocol/wire/frame.ts'

/** Initial size of a connection's buffer in the arena. It grows in place while no other connection allocates. */
const PIECE_SIZE_BYTES = 1024
/**
 * Output beyond this size is sent before the end of the turn. The socket can then report that it is full, and the
 * output stays within one slab of the arena.
 */
const SEND_AT_BYTES = 48 * 1024
/**
 * A client with more unsent output is closed. Replies alone rarely reach this limit, because the server stops reading
 * from a client that does not read. Watch events can, because one request may cause many.
 */
const BUFFERED_MAX_BYTES = 64 * 1024 * 1024

/** The output of one client connection. Frames are collected and sent with one write per turn of the event loop. */
export class ClientOutput {
  readonly bytes: ByteWriter
  /** Size of the last completed frame, without its length prefix. */
  lastFrameBytes = 0
  readonly #connection: Connection
  readonly #onFilled: () => void
  #isFilled = false
  #isBlocked = false
  #frame = 0

  /**
   * @param arena shared by all connections, so that idle ones hold no buffer
   *
   * @param onFilled called when the first bytes are written to an empty output; the owner must then call `flush` soon
   */
  constructor(connection: Connection, arena: SlabArena, onFilled: () => void) {
    this.bytes = new ByteWriter(PIECE_SIZE_BYTES, arena)
    this.#connection = connection
    this.#onFilled = onFilled
  }

  /** True while the socket is full; write no more until `onDrain`. */
  get isBlocked(): boolean {
    return this.#isBlocked
  }

  beginFrame(): void {
    this.#frame = beginFrame(this.bytes)
  }

  /** Starts a frame with a ReplyHeader. */
  beginReply(xid: number, zxid: number, error: number): void {
    this.#frame = beginFrame(this.bytes)
    this.bytes.int32(xid).safeLong(zxid).int32(error)
  }

  /** Replaces the record after the header with an error. */
  failReply(error: number): void {
    this.bytes.patchInt32(this.#frame + ERROR_AT, error)
    this.bytes.truncate(this.#frame + ERROR_AT + 4)
  }

  endFrame(): void {
    endFrame(this.bytes, this.#frame)
    this.lastFrameBytes = this.bytes.size - this.#frame - FRAME_HEADER_SIZE_BYTES
    if (this.bytes.size >= SEND_AT_BYTES) this.#send()
    if (this.#isFilled) return
    this.#isFilled = true
    this.#onFilled()
  }

  /** @returns false if too much output is unsent: close the connection */
  flush(): boolean {
    this.#isFilled = false
    if (this.bytes.size > 0) this.#send()
    this.bytes.release()
    return this.#connection.bufferedBytes <= BUFFERED_MAX_BYTES
  }

  onDrain(): void {
    this.#isBlocked = false
  }

  #send(): void {
    if (!this.#connection.write(this.bytes.take())) this.#isBlocked = true
    // Usually the operating system takes everything at once, and the next connection reuses the memory.
    if (this.#connection.bufferedBytes === 0) this.bytes.recycle()
  }
}

/** After the frame's length, the xid and the zxid. */
const ERROR_AT = 4 + 4 + 8
