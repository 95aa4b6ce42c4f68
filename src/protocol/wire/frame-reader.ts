import { assert } from '../../base/kernel/assert.ts'
import { readInt32 } from '../../base/kernel/big-endian.ts'
import { FRAME_HEADER_SIZE_BYTES } from './frame.ts'

export interface FrameSink {
  /**
   * Receives the payload of one frame, `bytes[start, end)`. The buffer is valid only during the call.
   *
   * @returns false to pause before the next frame, until `resume`
   */
  onFrame(bytes: Buffer, start: number, end: number): boolean
}

/** Decides whether large frames may be read at the moment. */
export interface LargeFrames {
  /** Payloads larger than this many bytes are large. */
  readonly above: number
  /**
   * Called when a large frame begins and each time more of it arrives.
   *
   * @returns false to reject it; the stream then ends as after a bad length
   */
  mayRead(length: number): boolean
}

/**
 * The result of a push:
 * - `needsData`: all complete frames were delivered
 * - `stopped`: the sink paused the reader, which holds the remaining bytes
 * - `badLength`: the stream cannot be read any further, see `FrameReader.badLength`
 */
export type FrameOutcome = 'needsData' | 'stopped' | 'badLength'

const NOTHING = Buffer.alloc(0)

/** An incomplete frame up to this size gets its full buffer at once. */
const FULL_BUFFER_SIZE_MAX = 4096

/**
 * Splits a stream of chunks into frames; one instance per connection.
 *
 *   chunk  ···]  [len|payload][len|payload][len|pay     delivered in place, no copy
 *   chunk  load][len|payload]                            joined by one copy
 *
 * A chunk is valid only during the call, so the reader copies the bytes that must wait. Memory for a frame that spans
 * chunks grows with the bytes that arrive. Only small frames are allocated by their claimed length.
 */
export class FrameReader {
  readonly #sink: FrameSink
  #sizeMax: number
  readonly #reusedBufferBytes: number
  readonly #large: LargeFrames | null
  /** Payloads up to this size need no permission from `#large`. */
  #plainMax: number
  /** The next bytes to read: `#chunk` from `#position`, then `#waiting`. */
  #chunk: Buffer = NOTHING
  #position = 0
  /** Copies of the chunks that arrived while stopped, oldest first. */
  #waiting: Buffer[] = []
  /**
   * The first `#partialSize` bytes are the incomplete frame, including its length field. Filled only between reads of
   * chunks.
   */
  #partial: Buffer = NOTHING
  #partialSize = 0
  #state: FrameOutcome | 'reading' = 'needsData'
  #badLength = 0
  #behindBadLength: Buffer = NOTHING

  /**
   * @param sizeMax maximum payload size in bytes
   * @param reusedBufferBytes the buffer for frames that span chunks is reused up to this size
   */
  constructor(sizeMax: number, sink: FrameSink, large: LargeFrames | null = null, reusedBufferBytes = 0) {
    this.#reusedBufferBytes = reusedBufferBytes
    this.#sizeMax = sizeMax
    this.#large = large
    this.#plainMax = large === null ? sizeMax : Math.min(large.above, sizeMax)
    this.#sink = sink
  }

  /** Changes the maximum payload size, from the next frame on. Only for readers without `LargeFrames`. */
  setSizeMax(sizeMax: number): void {
    this.#sizeMax = sizeMax
    this.#plainMax = sizeMax
  }

  /** The invalid length after `badLength`; it may be a four-letter-word command. */
  get badLength(): number {
    return this.#badLength
  }

  /** The bytes that had arrived after the invalid length. Later bytes are ignored. */
  get bytesAfterBadLength(): Buffer {
    return this.#behindBadLength
  }

  /** Bytes that arrived and are not delivered yet. */
  get heldBytes(): number {
    let held = this.#partialSize + this.#chunk.length - this.#position
    for (const chunk of this.#waiting) held += chunk.length
    return held
  }

  /** @param chunk buffer valid only during the call */
  push(chunk: Buffer): FrameOutcome {
    assert(this.#state !== 'reading', 'push is not called from the sink')
    if (this.#state !== 'needsData') {
      // A socket may still deliver data that it had read before it was paused.
      if (this.#state === 'stopped') this.#waiting.push(Buffer.from(chunk))
      return this.#state
    }
    this.#chunk = chunk
    this.#position = 0
    const outcome = this.#read()
    if (outcome === 'stopped') {
      this.#chunk = Buffer.from(chunk.subarray(this.#position))
      this.#position = 0
    }
    return outcome
  }

  /** Continues after the sink paused the reader; no effect otherwise. */
  resume(): FrameOutcome {
    assert(this.#state !== 'reading', 'resume is not called from the sink')
    if (this.#state !== 'stopped') return this.#state
    let outcome = this.#read()
    while (outcome === 'needsData') {
      const next = this.#waiting.shift()
      if (next === undefined) break
      this.#chunk = next
      this.#position = 0
      outcome = this.#read()
    }
    return outcome
  }

  #read(): FrameOutcome {
    this.#state = 'reading'
    const outcome = this.#partialSize > 0 ? this.#finishPartial() : this.#readWhole()
    this.#state = outcome
    if (outcome !== 'stopped') {
      this.#chunk = NOTHING
      this.#position = 0
    }
    return outcome
  }

  /** Delivers the complete frames in the chunk and keeps the incomplete one at its end. */
  #readWhole(): FrameOutcome {
    const chunk = this.#chunk
    let position = this.#position
    while (chunk.length - position >= FRAME_HEADER_SIZE_BYTES) {
      const length = readInt32(chunk, position)
      if (length < 0 || (length > this.#plainMax && !this.#mayRead(length))) {
        return this.#refuse(length, chunk.subarray(position + FRAME_HEADER_SIZE_BYTES))
      }
      const start = position + FRAME_HEADER_SIZE_BYTES
      const end = start + length
      if (end > chunk.length) break
      position = end
      this.#position = end
      if (!this.#sink.onFrame(chunk, start, end)) return 'stopped'
    }
    if (position < chunk.length) {
      this.#partialSize = chunk.length - position
      if (this.#partial.length < this.#partialSize)
        this.#partial = Buffer.allocUnsafeSlow(bufferSizeFor(chunk, position))
      chunk.copy(this.#partial, 0, position)
    }
    return 'needsData'
  }

  #finishPartial(): FrameOutcome {
    if (this.#partialSize < FRAME_HEADER_SIZE_BYTES) {
      this.#takeInto(FRAME_HEADER_SIZE_BYTES)
      if (this.#partialSize < FRAME_HEADER_SIZE_BYTES) return 'needsData'
    }
    const length = readInt32(this.#partial, 0)
    if (length < 0 || (length > this.#plainMax && !this.#mayRead(length))) {
      return this.#refuse(length, this.#chunk.subarray(this.#position))
    }
    const size = FRAME_HEADER_SIZE_BYTES + length
    this.#takeInto(size)
    if (this.#partialSize < size) return 'needsData'

    const frame = this.#partial
    if (frame.length > this.#reusedBufferBytes) this.#partial = NOTHING
    this.#partialSize = 0
    if (!this.#sink.onFrame(frame, FRAME_HEADER_SIZE_BYTES, size)) return 'stopped'
    return this.#readWhole()
  }

  /** Moves bytes from the chunk until the incomplete frame has `size` bytes or the chunk is empty. */
  #takeInto(size: number): void {
    const count = Math.min(size - this.#partialSize, this.#chunk.length - this.#position)
    const needed = this.#partialSize + count
    if (needed > this.#partial.length) {
      // Twice the received size, so that a frame in many small chunks is not copied once per chunk.
      const grown = Buffer.allocUnsafeSlow(Math.min(size, needed * 2))
      this.#partial.copy(grown, 0, 0, this.#partialSize)
      this.#partial = grown
    }
    this.#chunk.copy(this.#partial, this.#partialSize, this.#position, this.#position + count)
    this.#partialSize = needed
    this.#position += count
  }

  #mayRead(length: number): boolean {
    return length <= this.#sizeMax && this.#large !== null && this.#large.mayRead(length)
  }

  #refuse(length: number, behind: Buffer): FrameOutcome {
    this.#badLength = length
    this.#behindBadLength = Buffer.from(behind)
    this.#waiting = []
    this.#partial = NOTHING
    this.#partialSize = 0
    return 'badLength'
  }
}

/** @returns the buffer size for the frame that begins at `position` and continues after the chunk */
function bufferSizeFor(chunk: Buffer, position: number): number {
  const arrived = chunk.length - position
  const size = arrived < FRAME_HEADER_SIZE_BYTES ? 0 : FRAME_HEADER_SIZE_BYTES + readInt32(chunk, position)
  return size <= FULL_BUFFER_SIZE_MAX ? Math.max(size, arrived) : arrived
}
