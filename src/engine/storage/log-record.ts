import { crc32 } from 'node:zlib'

/**
 * One record of the log on disk. Big-endian; records start at multiples of 8 bytes.
 *
 *   byte 0        2       3      4         8         16        24      28       32
 *        ┌────────┬───────┬──────┬─────────┬─────────┬─────────┬───────┬────────┬─────────┬────────────┐
 *        │ magic  │ flags │ type │ length  │ group   │ mark    │ crc32 │ check  │ payload │ zeros to a │
 *        │ u16    │ u8    │ u8   │ u32     │ u64     │ u64     │ u32   │ u32    │ length  │ multiple   │
 *        └────────┴───────┴──────┴─────────┴─────────┴─────────┴───────┴────────┴─────────┴─of 8───────┘
 *
 * `crc32` covers the payload, `check` covers the 28 bytes before it. A header is therefore valid on its own, and it
 * proves that its group was written (see log-recovery.ts). Both checksums start from the segment's salt. Clients do not
 * know this random number, so they cannot store data that looks like a record.
 *
 * The unused part of a preallocated file contains zeros. Zeros are not a valid magic number, so they end the log.
 */
export const RECORD_ALIGNMENT = 8
export const HEADER_SIZE = 32

/** In bytes. A longer payload is a bug in the caller. */
export const PAYLOAD_MAX_BYTES = 1 << 30

/** Marks the last record of a group. */
export const FLAG_LAST = 1
/**
 * All earlier groups were synced when this group's write began, except the overtaken ones. The two bits above this one
 * hold the number of overtaken groups. The flag is absent after a group that was written without a sync.
 */
const FLAG_SYNCED_BEFORE = 2
const OVERTAKEN_SHIFT = 2
/** Maximum number of overtaken groups that the flags can state. */
export const OVERTAKEN_MAX = 3

/** The record type reserved for `storage`; log-segment.ts defines its payload. */
export const START_TYPE = 255

const MAGIC = 0x7a6b
const FLAGS_KNOWN = FLAG_LAST | FLAG_SYNCED_BEFORE | (OVERTAKEN_MAX << OVERTAKEN_SHIFT)
const TWO_32 = 2 ** 32
const MARK_HIGH_MAX = 0x1fffff

/** The fields of a header. One object is reused for all records. */
export class RecordHeader {
  flags = 0
  type = 0
  /** Payload size in bytes. */
  length = 0
  group = 0
  mark = 0
  crc = 0

  /** Size of the whole record in bytes. */
  get recordSize(): number {
    return recordSize(this.length)
  }

  get isLast(): boolean {
    return (this.flags & FLAG_LAST) !== 0
  }

  /** Number of earlier groups that may not have been synced when this group's write began; null when unknown. */
  get overtaken(): number | null {
    return (this.flags & FLAG_SYNCED_BEFORE) === 0 ? null : this.flags >>> OVERTAKEN_SHIFT
  }
}

/** @param overtaken see `RecordHeader` */
export function groupFlags(overtaken: number | null): number {
  return overtaken === null ? 0 : FLAG_SYNCED_BEFORE | (overtaken << OVERTAKEN_SHIFT)
}

/** Size of a record in bytes, including header and padding. */
export function recordSize(payloadLength: number): number {
  return HEADER_SIZE + Math.ceil(payloadLength / RECORD_ALIGNMENT) * RECORD_ALIGNMENT
}

export function writeHeader(
  view: DataView,
  at: number,
  salt: number,
  flags: number,
  type: number,
  length: number,
  group: number,
  mark: number,
  crc: number,
): void {
  view.setUint32(at, ((MAGIC << 16) | (flags << 8) | type) >>> 0)
  view.setUint32(at + 4, length)
  view.setUint32(at + 8, Math.floor(group / TWO_32))
  view.setUint32(at + 12, group >>> 0)
  view.setUint32(at + 16, Math.floor(mark / TWO_32))
  view.setUint32(at + 20, mark >>> 0)
  view.setUint32(at + 24, crc)
  view.setUint32(at + 28, checkOf(view, at, salt))
}

/**
 * Checksum of a payload. Empty payloads bypass zlib, because zlib returns 0 instead of the salt when the bytes have no
 * address, as in an empty ArrayBuffer.
 */
export function payloadCrc(payload: Uint8Array, salt: number): number {
  return payload.length === 0 ? salt >>> 0 : crc32(payload, salt)
}

/** Changes the flags of a written header. @returns the size of its record in bytes */
export function reflagHeader(view: DataView, at: number, salt: number, flags: number): number {
  view.setUint8(at + 2, flags)
  view.setUint32(at + 28, checkOf(view, at, salt))
  return recordSize(view.getUint32(at + 4))
}

/** @returns false when there is no valid header at `at`; `into` is then unchanged */
export function readHeader(view: DataView, at: number, salt: number, into: RecordHeader): boolean {
  const first = view.getUint32(at)
  if (first >>> 16 !== MAGIC || view.getUint32(at + 28) !== checkOf(view, at, salt)) return false
  const flags = (first >>> 8) & 0xff
  const length = view.getUint32(at + 4)
  const groupHigh = view.getUint32(at + 8)
  const markHigh = view.getUint32(at + 16)
  if ((flags & ~FLAGS_KNOWN) !== 0 || length > PAYLOAD_MAX_BYTES) return false
  if (groupHigh > MARK_HIGH_MAX || markHigh > MARK_HIGH_MAX) return false
  into.flags = flags
  into.type = first & 0xff
  into.length = length
  into.group = groupHigh * TWO_32 + view.getUint32(at + 12)
  into.mark = markHigh * TWO_32 + view.getUint32(at + 20)
  into.crc = view.getUint32(at + 24)
  return true
}

/** Each step is a bijection of the previous value, so a change of any single word always changes the result. */
function checkOf(view: DataView, at: number, salt: number): number {
  let check = salt | 0
  for (let offset = at; offset < at + 28; offset += 4) {
    check = Math.imul(check ^ view.getInt32(offset), 0x9e3779b1)
    check ^= check >>> 15
  }
  return check >>> 0
}
