/**
 * Gzip with members that state their own length (RFC 1952, with an extra field as in the BGZF format of
 * bioinformatics). Each member can be read separately, and other programs can read the whole file as ordinary gzip.
 *
 *   1f 8b 08 04 │ mtime 4 │ xfl, os │ extra length 2 │ "ZK" │ 4 │ member length u32 │ deflated bytes │ crc32 │ length
 *                                                      └ the extra field, little-endian as all of gzip ┘
 */
import { constants, crc32, deflateRawSync, inflateRawSync } from 'node:zlib'
import type { Disk } from '../../base/kernel/ports.ts'

const HEADER_SIZE = 20
const FOOTER_SIZE = 8
const LENGTH_AT = 16
/**
 * Magic number, deflate, flag for an extra field; no time, no hints, unknown system; an extra field of 8 bytes: "ZK"
 * and a 4-byte value.
 */
const HEADER = Buffer.from([0x1f, 0x8b, 8, 4, 0, 0, 0, 0, 0, 0xff, 8, 0, 0x5a, 0x4b, 4, 0, 0, 0, 0, 0])

/** Uses the fastest compression level, because it blocks the event loop. */
export function gzipMember(bytes: Uint8Array): Buffer {
  const deflated = deflateRawSync(bytes, { level: constants.Z_BEST_SPEED })
  const member = Buffer.allocUnsafe(HEADER_SIZE + deflated.length + FOOTER_SIZE)
  HEADER.copy(member)
  member.writeUInt32LE(member.length, LENGTH_AT)
  deflated.copy(member, HEADER_SIZE)
  member.writeUInt32LE(crc32(bytes), member.length - FOOTER_SIZE)
  member.writeUInt32LE(bytes.length, member.length - 4)
  return member
}

/** Reads the content of a file of such members in order, with one member in memory at a time. */
export class GzipSource {
  readonly #disk: Disk
  readonly #path: string
  /** File offset of the next member. */
  offset = 0
  #bytes: Buffer = Buffer.alloc(0)

  constructor(disk: Disk, path: string) {
    this.#disk = disk
    this.#path = path
  }

  /** Whether the last member still has unread bytes. */
  get hasMore(): boolean {
    return this.#bytes.length > 0
  }

  /** @returns fewer bytes at the end of the file; null when the next member is invalid */
  take(length: number): Buffer | null {
    const parts: Buffer[] = []
    let missing = length
    for (;;) {
      const part = this.#bytes.subarray(0, missing)
      this.#bytes = this.#bytes.subarray(part.length)
      parts.push(part)
      missing -= part.length
      if (missing === 0) break
      const next = this.#readMember()
      if (next === null) return null
      if (next.length === 0) break
      this.#bytes = next
    }
    return Buffer.concat(parts)
  }

  /** Returns an empty buffer at the end of the file, and null for an invalid member. */
  #readMember(): Buffer | null {
    const header = this.#disk.read(this.#path, this.offset, HEADER_SIZE)
    if (header.length === 0) return header
    if (header.length < HEADER_SIZE || !header.subarray(0, LENGTH_AT).equals(HEADER.subarray(0, LENGTH_AT))) return null
    const length = header.readUInt32LE(LENGTH_AT)
    if (length < HEADER_SIZE + FOOTER_SIZE) return null
    const member = this.#disk.read(this.#path, this.offset, length)
    if (member.length < length) return null
    const bytes = inflated(member.subarray(HEADER_SIZE, length - FOOTER_SIZE), member.readUInt32LE(length - 4))
    if (bytes === null || crc32(bytes) !== member.readUInt32LE(length - FOOTER_SIZE)) return null
    this.offset += length
    return bytes
  }
}

/** @returns null when the input is invalid or does not inflate to exactly `length` bytes */
function inflated(deflated: Buffer, length: number): Buffer | null {
  try {
    const bytes = inflateRawSync(deflated, { maxOutputLength: Math.max(1, length) })
    return bytes.length === length && length > 0 ? bytes : null
  } catch {
    return null
  }
}
