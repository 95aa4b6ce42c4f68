import { closeSync, fstatSync, openSync, readSync } from 'node:fs'

const WINDOW_BYTES = 1024 * 1024
const ZEROS = Buffer.alloc(64 * 1024)

/** Reads a large file through one reused buffer. */
export class FileWindow {
  readonly sizeBytes: number
  /** Valid until the next call of `load`. */
  bytes: Buffer = Buffer.alloc(0)
  readonly #fd: number
  #start = 0
  #filled = 0

  constructor(path: string) {
    this.#fd = openSync(path, 'r')
    this.sizeBytes = fstatSync(this.#fd).size
  }

  /** @returns the first bytes of a file from `offset` on, at most `length` */
  static head(path: string, length: number, offset = 0): Buffer {
    const fd = openSync(path, 'r')
    try {
      const bytes = Buffer.alloc(length)
      return bytes.subarray(0, readSync(fd, bytes, 0, length, offset))
    } finally {
      closeSync(fd)
    }
  }

  /** @returns the index in `bytes` of the byte at `offset`; -1 when the file has fewer than `length` bytes from there */
  load(offset: number, length: number): number {
    if (offset + length > this.sizeBytes) return -1
    if (offset < this.#start || offset + length > this.#start + this.#filled) {
      const wanted = Math.max(length, WINDOW_BYTES)
      if (this.bytes.length < wanted) this.bytes = Buffer.allocUnsafeSlow(wanted)
      this.#start = offset
      this.#filled = 0
      while (this.#filled < wanted) {
        const count = readSync(this.#fd, this.bytes, this.#filled, wanted - this.#filled, offset + this.#filled)
        if (count === 0) break
        this.#filled += count
      }
    }
    return this.#filled < offset - this.#start + length ? -1 : offset - this.#start
  }

  /** @returns the offset of the first byte from `offset` on that is not zero; null when there is none */
  nonZeroFrom(offset: number): number | null {
    for (let at = offset; at < this.sizeBytes;) {
      const length = Math.min(ZEROS.length, this.sizeBytes - at)
      const index = this.load(at, length)
      if (index < 0) return null
      if (ZEROS.compare(this.bytes, index, index + length, 0, length) !== 0) {
        for (let step = 0; ; step++) if (this.bytes[index + step] !== 0) return at + step
      }
      at += length
    }
    return null
  }

  close(): void {
    closeSync(this.#fd)
  }
}
