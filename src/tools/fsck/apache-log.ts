import { adler32 } from './adler32.ts'
import { FileWindow } from './file-window.ts'

/*
 * One file of Apache's transaction log:
 *
 *   "ZKLG" │ version u32 │ dbid u64 ││ crc u64 │ length u32 │ entry │ "B" ││ … ││ zeros up to the preallocated size
 *
 * `crc` is the Adler-32 checksum of the entry. The entry begins with client id u64, xid u32, zxid u64, time u64 and
 * type u32. A server reads up to a zero length, an incomplete record or a missing "B", and continues with the next
 * file without an error. It refuses to start for a wrong checksum, an impossible length or a wrong file header.
 */
const MAGIC = 0x5a4b4c47
const FILE_HEADER_SIZE = 16
const RECORD_HEADER_SIZE = 12
const ENTRY_SIZE_MIN = 32
const ZXID_AT = 12
const END_OF_RECORD = 0x42
const TWO_32 = 2 ** 32
/** Twice the default of jute.maxbuffer, the limit for records in files. A valid checksum proves that it was raised. */
const LENGTH_MAX = 2 * 1_048_575
/** Limit on checksums while searching for records after damage, in multiples of the file size. */
const SEARCH_EFFORT = 4
const SEARCH_STEP_BYTES = 1024 * 1024
const RECORD_SIZE_MIN = RECORD_HEADER_SIZE + ENTRY_SIZE_MIN + 1
const RECORD_SIZE_MAX = RECORD_HEADER_SIZE + LENGTH_MAX + 1

/** Why reading a file stopped. `clean`: zeros or the end of the file follow the last record. */
export type LogEnding = 'clean' | 'incomplete' | 'checksum' | 'length' | 'empty' | 'short-header' | 'foreign'

interface Zxids {
  readonly first: number
  readonly last: number
  readonly count: number
}

/** Two neighbouring transactions of a file between which others are missing. */
interface ZxidGap {
  readonly before: number
  readonly after: number
  readonly offset: number
}

export interface LogScan {
  readonly file: string
  readonly sizeBytes: number
  /** From the file name. */
  readonly nameZxid: number
  readonly ending: LogEnding
  /** End of the last valid record. */
  readonly endOffset: number
  readonly zxids: Zxids | null
  /** Valid records behind the damage, which a server does not read; null: there are none. */
  readonly unreachable: (Zxids & { readonly offset: number }) | null
  readonly gaps: readonly ZxidGap[]
  /** Number of records above each of the zxids that were passed to `scanLog`. */
  readonly countAfter: (zxid: number) => number
}

/** Whether a transaction with the zxid `after` can directly follow `before`: the next one, or the first of a later epoch. */
export function follows(before: number, after: number): boolean {
  if (after === before + 1) return true
  return epochOf(after) > epochOf(before) && after % TWO_32 <= 1
}

export function epochOf(zxid: number): number {
  return Math.floor(zxid / TWO_32)
}

/** Receives the entry between `start` and `end`. The bytes are valid during the call only. */
type OnLogEntry = (bytes: Buffer, start: number, end: number) => void

/**
 * Reads one file of the log to its end.
 *
 * @param path the file
 * @param nameZxid the zxid in its name
 * @param onEntry called for each valid entry, also for those behind damage
 */
export function scanLog(path: string, nameZxid: number, onEntry: OnLogEntry | null = null): LogScan {
  const window = new FileWindow(path)
  try {
    return new LogScanner(path, nameZxid, window, onEntry).scan()
  } finally {
    window.close()
  }
}

interface Run extends Zxids {
  readonly end: number
}

class LogScanner {
  readonly #path: string
  readonly #nameZxid: number
  readonly #window: FileWindow
  readonly #onEntry: OnLogEntry | null
  readonly #gaps: ZxidGap[] = []
  /** Zxids at regular distances, to count records after any zxid without keeping all of them. */
  readonly #ranges: { readonly first: number; last: number; count: number }[] = []
  #ending: LogEnding = 'clean'

  constructor(path: string, nameZxid: number, window: FileWindow, onEntry: OnLogEntry | null) {
    this.#path = path
    this.#nameZxid = nameZxid
    this.#window = window
    this.#onEntry = onEntry
  }

  scan(): LogScan {
    const start = this.#fileHeader()
    const run = start === 0 ? null : this.#records(start)
    const end = run?.end ?? start
    const isDamaged = this.#ending !== 'clean' && this.#ending !== 'empty'
    const rest = this.#ending === 'clean' ? this.#window.nonZeroFrom(end) : null
    if (rest !== null) this.#ending = 'incomplete'
    const unreachable = isDamaged || rest !== null ? this.#search(end + 1, run?.last ?? this.#nameZxid - 1) : null
    return {
      file: this.#path,
      sizeBytes: this.#window.sizeBytes,
      nameZxid: this.#nameZxid,
      ending: this.#ending,
      endOffset: end,
      zxids: run === null || run.count === 0 ? null : run,
      unreachable,
      gaps: this.#gaps,
      countAfter: (zxid) => this.#countAfter(zxid),
    }
  }

  /** @returns the offset of the first record; 0 when the header is invalid */
  #fileHeader(): number {
    const at = this.#window.load(0, FILE_HEADER_SIZE)
    if (at < 0) this.#ending = this.#window.sizeBytes === 0 ? 'empty' : 'short-header'
    else if (this.#window.bytes.readUInt32BE(at) !== MAGIC) this.#ending = 'foreign'
    else return FILE_HEADER_SIZE
    return 0
  }

  /** Reads records until the first invalid one, and sets the reason. */
  #records(start: number): Run {
    let [first, last, count, at] = [0, 0, 0, start]
    for (;;) {
      const zxid = this.#record(at)
      if (zxid === null) return { first, last, count, end: at }
      this.#onEntry?.(this.#window.bytes, this.#entryAt, this.#entryAt + this.#recordSize - RECORD_HEADER_SIZE - 1)
      if (count === 0) first = zxid
      else if (!follows(last, zxid)) this.#gaps.push({ before: last, after: zxid, offset: at })
      this.#count(zxid)
      last = zxid
      count++
      at += this.#recordSize
    }
  }

  #recordSize = 0
  /** Index of the last entry in the bytes of the window. */
  #entryAt = 0

  /** @returns the zxid of the record at `offset`; null when there is no valid one, with the reason in `#ending` */
  #record(offset: number): number | null {
    const { sizeBytes } = this.#window
    const header = this.#window.load(offset, RECORD_HEADER_SIZE)
    if (header < 0) {
      this.#ending = offset === sizeBytes ? 'clean' : 'incomplete'
      return null
    }
    const { bytes } = this.#window
    const length = bytes.readUInt32BE(header + 8)
    if (length === 0) {
      this.#ending = 'clean'
      return null
    }
    const isLong = length > LENGTH_MAX
    const size = RECORD_HEADER_SIZE + length + 1
    const at = this.#window.load(offset, size)
    if (at < 0) {
      this.#ending = isLong ? 'length' : 'incomplete'
      return null
    }
    const record = this.#window.bytes
    const from = at + RECORD_HEADER_SIZE
    const isClosed = record[at + size - 1] === END_OF_RECORD
    const isValid =
      isClosed &&
      length >= ENTRY_SIZE_MIN &&
      record.readUInt32BE(at) === 0 &&
      record.readUInt32BE(at + 4) === adler32(record, from, from + length)
    if (isValid) {
      this.#recordSize = size
      this.#entryAt = from
      return readZxid(record, from + ZXID_AT)
    }
    this.#ending = isLong ? 'length' : isClosed ? 'checksum' : 'incomplete'
    return null
  }

  /** Searches for valid records after the damage. Only later zxids count, as old bytes of a reused file may follow. */
  #search(offset: number, after: number): LogScan['unreachable'] {
    const { sizeBytes } = this.#window
    const reason = this.#ending
    let effort = sizeBytes * SEARCH_EFFORT
    for (let at = this.#window.nonZeroFrom(offset); at !== null;) {
      // The checksum field of a record begins with four zero bytes.
      const from = Math.max(offset, at - 4)
      const length = Math.min(sizeBytes - from, SEARCH_STEP_BYTES + RECORD_SIZE_MAX)
      const start = this.#window.load(from, length)
      if (start < 0) return null
      const last = start + Math.min(length - RECORD_SIZE_MIN, SEARCH_STEP_BYTES)
      for (let index = start; index <= last; index++) {
        const entrySize = this.#plausibleEntry(index, start + length)
        if (entrySize === 0) continue
        effort -= entrySize
        if (effort < 0) return null
        const zxid = this.#record(from + index - start)
        this.#ending = reason
        if (zxid !== null && zxid > after) return this.#unreachableFrom(from + index - start)
      }
      if (length <= SEARCH_STEP_BYTES) return null
      at = this.#window.nonZeroFrom(from + SEARCH_STEP_BYTES + 1)
    }
    return null
  }

  /** @returns the size of the entry if the bytes at `index` look like a record, otherwise 0 */
  #plausibleEntry(index: number, end: number): number {
    const { bytes } = this.#window
    if (bytes[index] !== 0 || bytes[index + 1] !== 0 || bytes[index + 2] !== 0 || bytes[index + 3] !== 0) return 0
    const size = bytes.readUInt32BE(index + 8)
    if (size < ENTRY_SIZE_MIN || size > LENGTH_MAX) return 0
    const last = index + RECORD_HEADER_SIZE + size
    return last < end && bytes[last] === END_OF_RECORD ? size : 0
  }

  #unreachableFrom(offset: number): NonNullable<LogScan['unreachable']> {
    const [ending, gapCount, rangeCount] = [this.#ending, this.#gaps.length, this.#ranges.length]
    const { first, last, count } = this.#records(offset)
    this.#ending = ending
    this.#gaps.length = gapCount
    this.#ranges.length = rangeCount
    return { first, last, count, offset }
  }

  #count(zxid: number): void {
    const range = this.#ranges.at(-1)
    if (range !== undefined && zxid === range.last + 1) {
      range.last = zxid
      range.count++
    } else {
      this.#ranges.push({ first: zxid, last: zxid, count: 1 })
    }
  }

  #countAfter(zxid: number): number {
    let count = 0
    for (const { first, last } of this.#ranges) count += Math.max(0, last - Math.max(first - 1, zxid))
    return count
  }
}

function readZxid(bytes: Buffer, at: number): number {
  return bytes.readUInt32BE(at) * TWO_32 + bytes.readUInt32BE(at + 4)
}
