/** Slab size. Small, because one chunk that a socket has not sent yet keeps its whole slab in memory. */
const SLAB_SIZE_BYTES = 64 * 1024

/** Unused slabs kept for reuse; the garbage collector frees any others. */
const SPARE_SLABS_MAX = 16

/** A block of memory that is allocated from its beginning to its end. */
export class Slab {
  readonly bytes: Buffer = Buffer.allocUnsafeSlow(SLAB_SIZE_BYTES)
  readonly view: DataView = viewOf(this.bytes)
  /** Offset of the next allocation. */
  position = 0
  /** Allocated bytes that are not freed yet. When it is 0, the whole slab can be reused. */
  usedBytes = 0
}

/**
 * Shared memory for writers. Each writer allocates a piece of a slab, fills it and frees the rest, so that idle writers
 * hold no memory. Written bytes are reused only after their writer frees them, because the receiver may still read
 * them. Reuse matters: when memory outside the JavaScript heap is dropped at the rate of the replies, the garbage
 * collector marks the whole heap several times a second.
 */
export class SlabArena {
  #slab: Slab | null = null
  readonly #spare: Slab[] = []

  /** Allocates in one slab. @returns null when `sizeBytes` is too large for the arena */
  take(sizeBytes: number): Piece | null {
    if (sizeBytes > SLAB_SIZE_BYTES / 2) return null
    let slab = this.#slab
    if (slab === null || slab.position + sizeBytes > SLAB_SIZE_BYTES)
      this.#slab = slab = this.#spare.pop() ?? new Slab()
    taken.slab = slab
    taken.start = slab.position
    slab.position += sizeBytes
    slab.usedBytes += sizeBytes
    return taken
  }

  /** @returns memory that is written once and never freed; large sizes get a buffer of their own */
  piece(sizeBytes: number): Buffer {
    const piece = this.take(sizeBytes)
    if (piece === null) return Buffer.allocUnsafeSlow(sizeBytes)
    return piece.slab.bytes.subarray(piece.start, piece.start + sizeBytes)
  }

  /** Extends the piece that ends at `end`. @returns false when the space behind it is not free */
  extend(slab: Slab, end: number, bySizeBytes: number): boolean {
    if (slab !== this.#slab || end !== slab.position || end + bySizeBytes > SLAB_SIZE_BYTES) return false
    slab.position += bySizeBytes
    slab.usedBytes += bySizeBytes
    return true
  }

  /** Frees the bytes from `start` to `end` of a piece: they were not written, or their receiver has read them. */
  free(slab: Slab, start: number, end: number): void {
    slab.usedBytes -= end - start
    if (slab.usedBytes === 0) {
      slab.position = 0
      if (slab !== this.#slab && this.#spare.length < SPARE_SLABS_MAX) this.#spare.push(slab)
    } else if (end === slab.position) {
      slab.position = start
    }
  }
}

/** A DataView reads and writes numbers in one or two instructions; Buffer methods go byte by byte. */
export function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
}

/** A piece of a slab. */
interface Piece {
  slab: Slab
  /** Offset of its first byte. */
  start: number
}

/** `take` always returns this object; callers must read it immediately. */
const taken: Piece = { slab: new Slab(), start: 0 }
