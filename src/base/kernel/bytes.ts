/**
 * Jute primitives (Apache ZooKeeper's record encoding) over one buffer: big-endian integers, length-prefixed bytes and
 * strings, -1 for null. Messages between servers use the same primitives.
 *
 * Reads return views; the caller copies what it keeps. Each length is checked against the remaining bytes before any
 * allocation, so a frame cannot cause an allocation larger than itself.
 */

import { readFloat64, readInt32, readUint32 } from './big-endian.ts'
import { compactBytes } from './byte-string.ts'
import type { CompactBytes } from './byte-string.ts'
import { viewOf, type Slab, type SlabArena } from './slab-arena.ts'

const TWO_32 = 2 ** 32
const HIGH_SAFE_MAX = 0x1fffff
const HIGH_SAFE_MIN = -0x200000

/** The bytes are not a valid record of the expected type. */
export class DecodeError extends Error {
  override readonly name = 'DecodeError'
}

const NOTHING = Buffer.alloc(0)
const NOTHING_VIEW = viewOf(NOTHING)

export class ByteReader {
  #bytes: Buffer
  #start: number
  #position: number
  #end: number

  constructor(bytes: Buffer, start = 0, end = bytes.length) {
    this.#bytes = bytes
    this.#start = start
    this.#position = start
    this.#end = end
  }

  /** Points the reader at other bytes, so that each connection needs only one reader. */
  reset(bytes: Buffer, start: number, end: number): this {
    this.#bytes = bytes
    this.#start = start
    this.#position = start
    this.#end = end
    return this
  }

  /** A second reader for the remaining bytes. */
  fork(): ByteReader {
    return new ByteReader(this.#bytes, this.#position, this.#end)
  }

  get remaining(): number {
    return this.#end - this.#position
  }

  byte(field: string): number {
    const at = this.#advance(1, field)
    return this.#bytes[at] as number
  }

  /** Any byte except 0 is true, as in Apache's reader. */
  boolean(field: string): boolean {
    return this.byte(field) !== 0
  }

  int32(field: string): number {
    return readInt32(this.#bytes, this.#advance(4, field))
  }

  uint32(field: string): number {
    return readUint32(this.#bytes, this.#advance(4, field))
  }

  float64(field: string): number {
    return readFloat64(this.#bytes, this.#advance(8, field))
  }

  /** A 64-bit integer that must fit a `number` without loss. */
  safeLong(field: string): number {
    const at = this.#advance(8, field)
    const high = readInt32(this.#bytes, at)
    const low = readUint32(this.#bytes, at + 4)
    if (high > HIGH_SAFE_MAX || high < HIGH_SAFE_MIN) {
      throw new DecodeError(`byte ${at - this.#start} of the frame: ${field} does not fit 53 bits`)
    }
    return high * TWO_32 + low
  }

  /**
   * A 64-bit integer sent by a client, clamped to the safe range. Use it only for comparisons. It never throws for
   * large values.
   */
  clampedLong(field: string): number {
    const at = this.#advance(8, field)
    const value = readInt32(this.#bytes, at) * TWO_32 + readUint32(this.#bytes, at + 4)
    return Math.max(Number.MIN_SAFE_INTEGER, Math.min(Number.MAX_SAFE_INTEGER, value))
  }

  long(field: string): bigint {
    return this.#bytes.readBigInt64BE(this.#advance(8, field))
  }

  /** A view. @returns null for the length -1, which differs from empty */
  buffer(field: string): Buffer | null {
    const length = this.#length(field)
    if (length === -1) return null
    const at = this.#advance(length, field)
    return this.#bytes.subarray(at, at + length)
  }

  /** Like `buffer`, but returns a copy that the caller may keep. */
  copy(field: string): Buffer | null {
    const view = this.buffer(field)
    return view === null ? null : Buffer.from(view)
  }

  /** Like `copy`, in the compact form for values that stay in memory. Creates no intermediate view. */
  compact(field: string): CompactBytes | null {
    const length = this.#length(field)
    if (length === -1) return null
    const at = this.#advance(length, field)
    return compactBytes(this.#bytes, at, at + length)
  }

  nullableString(field: string): string | null {
    const length = this.#length(field)
    if (length === -1) return null
    const at = this.#advance(length, field)
    return this.#bytes.toString('utf8', at, at + length)
  }

  string(field: string): string {
    const text = this.nullableString(field)
    if (text === null) throw new DecodeError(`byte ${this.#position - this.#start} of the frame: ${field} is null`)
    return text
  }

  /**
   * The element count of a vector. -1 means null; other negative counts read as 0.
   *
   * @param elementSizeMin smallest size of an element in bytes; a count that cannot fit the remaining bytes is rejected
   *   before the caller allocates
   */
  count(field: string, elementSizeMin: number): number {
    const count = this.int32(field)
    if (count < -1) return 0
    if (count > 0 && count * elementSizeMin > this.remaining) {
      throw new DecodeError(
        `byte ${this.#position - 4 - this.#start} of the frame: ${field} claims ${count} elements in ${this.remaining} bytes`,
      )
    }
    return count
  }

  /** The remaining bytes, as a view. */
  rest(): Buffer {
    const view = this.#bytes.subarray(this.#position, this.#end)
    this.#position = this.#end
    return view
  }

  skip(count: number, field: string): void {
    this.#advance(count, field)
  }

  #length(field: string): number {
    const length = this.int32(field)
    if (length < -1) {
      throw new DecodeError(`byte ${this.#position - 4 - this.#start} of the frame: ${field} has the length ${length}`)
    }
    return length
  }

  #advance(count: number, field: string): number {
    const at = this.#position
    if (at + count > this.#end) {
      throw new DecodeError(
        `byte ${at - this.#start} of the frame: ${field} needs ${count} bytes but ${this.#end - at} are left`,
      )
    }
    this.#position = at + count
    return at
  }
}

/**
 * Appends to a growing slab. `take()` returns the written bytes and continues behind them in the slab. A buffer passed
 * to a socket is therefore never overwritten, unless `recycle()` states that the socket has finished with it.
 */
export class ByteWriter {
  #slab: Buffer
  #view: DataView
  readonly #slabSize: number
  readonly #arena: SlabArena | null
  /** The arena slab that holds the writer's space; null when the writer allocated its own memory. */
  #arenaSlab: Slab | null = null
  /** Start of the writer's space in the slab. Bytes between it and `#start` were returned by `take()`. */
  #first = 0
  #start = 0
  #position = 0
  /** End of the writer's space in the slab. */
  #end = 0

  /**
   * @param slabSize bytes to allocate at a time
   * @param arena source of the memory; null makes the writer allocate its own slabs
   */
  constructor(slabSize = 64 * 1024, arena: SlabArena | null = null) {
    this.#slabSize = slabSize
    this.#arena = arena
    // Allocated on the first write: most of ten thousand idle connections write nothing.
    this.#slab = NOTHING
    this.#view = NOTHING_VIEW
  }

  /** Bytes written since the last `take()`. */
  get size(): number {
    return this.#position - this.#start
  }

  byte(value: number): this {
    const at = this.#claim(1)
    this.#slab[at] = value
    return this
  }

  boolean(value: boolean): this {
    return this.byte(value ? 1 : 0)
  }

  int32(value: number): this {
    const at = this.#claim(4)
    this.#view.setInt32(at, value)
    return this
  }

  uint32(value: number): this {
    const at = this.#claim(4)
    this.#view.setUint32(at, value)
    return this
  }

  float64(value: number): this {
    const at = this.#claim(8)
    this.#view.setFloat64(at, value)
    return this
  }

  /** @param value a safe integer, either sign */
  safeLong(value: number): this {
    const at = this.#claim(8)
    const high = Math.floor(value / TWO_32)
    this.#view.setInt32(at, high)
    this.#view.setUint32(at + 4, value - high * TWO_32)
    return this
  }

  long(value: bigint): this {
    const at = this.#claim(8)
    this.#slab.writeBigInt64BE(BigInt.asIntN(64, value), at)
    return this
  }

  buffer(bytes: CompactBytes | null): this {
    if (bytes === null) return this.int32(-1)
    this.int32(bytes.length)
    if (typeof bytes !== 'string') return this.raw(bytes)
    const at = this.#claim(bytes.length)
    this.#slab.write(bytes, at, bytes.length, 'latin1')
    return this
  }

  string(text: string | null): this {
    if (text === null) return this.int32(-1)
    const size = Buffer.byteLength(text)
    const at = this.#claim(4 + size)
    this.#view.setInt32(at, size)
    this.#slab.write(text, at + 4, size, 'utf8')
    return this
  }

  /** Writes the bytes without a length prefix. */
  raw(bytes: Uint8Array): this {
    const at = this.#claim(bytes.length)
    this.#slab.set(bytes, at)
    return this
  }

  /**
   * Reserves space for a value that is written later.
   *
   * @returns its offset for `patchInt32`
   */
  reserve(count: number): number {
    return this.#claim(count) - this.#start
  }

  /** @param offset relative to the last `take()` */
  patchInt32(offset: number, value: number): void {
    this.#view.setInt32(this.#start + offset, value)
  }

  /** Drops everything from `offset` on (relative to the last `take()`), to undo a partly written record. */
  truncate(offset: number): void {
    this.#position = this.#start + offset
  }

  /** @returns the bytes written since the last call; they are never overwritten unless `recycle()` is called */
  take(): Buffer {
    const taken = this.#slab.subarray(this.#start, this.#position)
    this.#start = this.#position
    return taken
  }

  /** Memory reserved for future writes, in bytes. */
  get heldBytes(): number {
    return this.#end - this.#start
  }

  /** Returns the unused space to the arena. Call it only after `take()`. */
  release(): void {
    this.#freeFrom(this.#position)
    this.#dropSpace()
  }

  /**
   * Returns all space to the arena, or reuses it when the writer allocated it. Call it only after `take()`, when nobody
   * reads the returned bytes any more.
   */
  recycle(): void {
    if (this.#arenaSlab === null && this.#slab.length <= this.#slabSize) {
      this.#start = this.#position = this.#first
      return
    }
    this.#freeFrom(this.#first)
    this.#dropSpace()
  }

  #freeFrom(start: number): void {
    if (this.#arenaSlab !== null && this.#arena !== null) this.#arena.free(this.#arenaSlab, start, this.#end)
  }

  #dropSpace(): void {
    this.#slab = NOTHING
    this.#view = NOTHING_VIEW
    this.#arenaSlab = null
    this.#first = this.#start = this.#position = this.#end = 0
  }

  #claim(count: number): number {
    if (this.#position + count > this.#end) this.#grow(count)
    const at = this.#position
    this.#position = at + count
    return at
  }

  #grow(count: number): void {
    const arena = this.#arena
    const moreBytes = Math.max(this.#slabSize, count)
    if (arena !== null && this.#arenaSlab !== null && arena.extend(this.#arenaSlab, this.#end, moreBytes)) {
      this.#end += moreBytes
      return
    }
    const pending = this.#position - this.#start
    const sizeBytes = Math.max(this.#slabSize, (pending + count) * 2)
    const piece = arena?.take(sizeBytes) ?? null
    const slab = piece === null ? Buffer.allocUnsafeSlow(sizeBytes) : piece.slab.bytes
    const first = piece === null ? 0 : piece.start
    this.#slab.copy(slab, first, this.#start, this.#position)
    this.#freeFrom(this.#start) // Bytes that `take()` returned earlier stay valid.
    this.#slab = slab
    this.#view = piece === null ? viewOf(slab) : piece.slab.view
    this.#arenaSlab = piece === null ? null : piece.slab
    this.#first = this.#start = first
    this.#position = first + pending
    this.#end = first + sizeBytes
  }
}
