import { defaultNumber } from '../../config/catalogue/catalogue.ts'
import { longAt, viewOfBytes } from '../../harness/snapshot/byte-view.ts'
import { OpCode } from '../../protocol/wire/op-code.ts'
import { Adler32, adler32 } from '../../harness/snapshot/adler32.ts'
import { FileWindow } from '../../harness/snapshot/file-window.ts'
import { TYPE_AT, ZXID_AT } from './entry-body.ts'

/*
 * One file of Apache's transaction log:
 *
 *   "ZKLG" │ version u32 │ dbid u64 ││ crc u64 │ length u32 │ entry │ "B" ││ … ││ zeros up to the preallocated size
 *
 * `crc` is the Adler-32 checksum of the entry. The entry begins with client id u64, xid u32, zxid u64, time u64 and
 * type u32. A server reads up to a zero length, an incomplete record or a missing "B", and continues with the next
 * file without an error. It refuses to start for a wrong checksum, a length above its limit, an unknown type or a
 * wrong file header.
 */
const MAGIC = 0x5a4b4c47
const FILE_HEADER_SIZE = 16
export const RECORD_HEADER_SIZE = 12
const ENTRY_SIZE_MIN = 32
const DIGEST_SIZE = 12
const DIGEST_VERSION = 2
export const END_OF_RECORD = 0x42
const TWO_32 = 2 ** 32
/** The longest entry that the search after damage finds: what a server with default settings reads. */
const LENGTH_MAX = 2 * defaultNumber('jute.maxbuffer')
/** Limit on checksums while searching for records after damage, in multiples of the file size. */
const SEARCH_EFFORT = 4
const SEARCH_STEP_BYTES = 1024 * 1024
const RECORD_SIZE_MIN = RECORD_HEADER_SIZE + ENTRY_SIZE_MIN + 1
const RECORD_SIZE_MAX = RECORD_HEADER_SIZE + LENGTH_MAX + 1

/** SerializeUtils.deserializeTxn */
const TYPES: ReadonlySet<number> = new Set([
  OpCode.createSession,
  OpCode.closeSession,
  OpCode.error,
  OpCode.multi,
  OpCode.reconfig,
  OpCode.create,
  OpCode.create2,
  OpCode.createTTL,
  OpCode.createContainer,
  OpCode.delete,
  OpCode.deleteContainer,
  OpCode.setData,
  OpCode.setACL,
])

/** Why reading a file stopped. `clean`: zeros or the end of the file follow the last record. */
export type LogEnding = 'clean' | 'incomplete' | 'checksum' | 'empty' | 'short-header' | 'zeros' | 'foreign'

interface Zxids {
  readonly first: number
  readonly last: number
  readonly count: number
}

/** Transactions with consecutive zxids. */
export interface ZxidRun {
  readonly first: number
  readonly last: number
  /** The place of the first one in its file. */
  readonly offset: number
}

interface LogRecord {
  readonly offset: number
  readonly zxid: number
  /** The length of the entry. */
  readonly length: number
}

export interface LogScan {
  readonly file: string
  readonly sizeBytes: number
  /** From the file name. */
  readonly nameZxid: number
  readonly ending: LogEnding
  /** End of the last valid record. */
  readonly endOffset: number
  /** The length that stands there, without a sign; 0 if there is none. */
  readonly endLength: number
  /** The record there, if only its length or its end mark is wrong. */
  readonly misframed: LogRecord | null
  readonly zxids: Zxids | null
  /** Valid records behind the damage, which a server does not read; null: there are none. */
  readonly unreachable: (Zxids & { readonly offset: number }) | null
  /** The valid records before the damage, in the order of the file. */
  readonly runs: readonly ZxidRun[]
  readonly largest: (LogRecord & { readonly isClose: boolean }) | null
  /** The first record with a type that no server reads, and the header of its entry. */
  readonly unknown: (LogRecord & { readonly header: Buffer }) | null
  /**
   * With closeSessionTxn.enabled=false, the digest of a closeSession stands in the place of its paths. This is the
   * largest length, without a sign, that a server reads from such a digest when it expects paths.
   */
  readonly misreadLength: number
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
  readonly #runs: { readonly first: number; last: number; readonly offset: number }[] = []
  #largest: LogScan['largest'] = null
  #unknown: LogScan['unknown'] = null
  #misreadLength = 0
  #ending: LogEnding = 'clean'

  constructor(path: string, nameZxid: number, window: FileWindow, onEntry: OnLogEntry | null) {
    this.#path = path
    this.#nameZxid = nameZxid
    this.#window = window
    this.#onEntry = onEntry
  }

  scan(): LogScan {
    const start = this.#fileHeader()
    const run = start === 0 ? null : this.#records(start, true)
    const end = run?.end ?? start
    if (run !== null && this.#ending !== 'checksum')
      this.#ending = this.#window.nonZeroFrom(end) === null ? 'clean' : 'incomplete'
    const ending = this.#ending
    const header = run === null ? -1 : this.#window.load(end, RECORD_HEADER_SIZE)
    const endLength = header < 0 ? 0 : this.#window.bytes.readUInt32BE(header + 8)
    const zxids = run === null || run.count === 0 ? null : run
    const unreachable = ending === 'clean' ? null : this.#search(end + 1, zxids?.last ?? this.#nameZxid - 1)
    return {
      file: this.#path,
      sizeBytes: this.#window.sizeBytes,
      nameZxid: this.#nameZxid,
      ending,
      endOffset: end,
      endLength,
      misframed: ending === 'clean' || header < 0 ? null : this.#misframed(end, unreachable?.offset ?? null),
      zxids,
      unreachable,
      runs: this.#runs,
      largest: this.#largest,
      unknown: this.#unknown,
      misreadLength: this.#misreadLength,
    }
  }

  /** @returns the offset of the first record; 0 when the header is invalid */
  #fileHeader(): number {
    const at = this.#window.load(0, FILE_HEADER_SIZE)
    if (at < 0) this.#ending = this.#window.sizeBytes === 0 ? 'empty' : 'short-header'
    else if (this.#window.bytes.readUInt32BE(at) !== MAGIC)
      this.#ending = this.#window.nonZeroFrom(0) === null ? 'zeros' : 'foreign'
    else return FILE_HEADER_SIZE
    return 0
  }

  /** Reads records until the first invalid one, and sets the reason. @param isReached by a server */
  #records(start: number, isReached: boolean): Run {
    let first = 0
    let last = 0
    let count = 0
    let at = start
    for (;;) {
      const zxid = this.#record(at)
      if (zxid === null) return { first, last, count, end: at }
      this.#onEntry?.(this.#window.bytes, this.#entryAt, this.#entryAt + this.#recordSize - RECORD_HEADER_SIZE - 1)
      if (count === 0) first = zxid
      if (isReached) this.#note(at, zxid)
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
    const header = this.#window.load(offset, RECORD_HEADER_SIZE)
    if (header < 0) {
      this.#ending = 'incomplete'
      return null
    }
    const { bytes } = this.#window
    const length = viewOfBytes(bytes).getUint32(header + 8)
    if (length === 0) {
      this.#ending = 'clean'
      return null
    }
    const size = RECORD_HEADER_SIZE + length + 1
    // A damaged length can span the whole file, so the end mark comes first.
    const mark = length > LENGTH_MAX ? this.#window.load(offset + size - 1, 1) : null
    const isOpen = mark !== null && this.#window.bytes[mark] !== END_OF_RECORD
    const at = isOpen ? -1 : this.#window.load(offset, size)
    if (at < 0) {
      this.#ending = 'incomplete'
      return null
    }
    const record = this.#window.bytes
    const from = at + RECORD_HEADER_SIZE
    const isClosed = record[at + size - 1] === END_OF_RECORD
    const isValid =
      isClosed && length >= ENTRY_SIZE_MIN && longAt(viewOfBytes(record), at) === adler32(record, from, from + length)
    if (isValid) {
      this.#recordSize = size
      this.#entryAt = from
      return longAt(viewOfBytes(record), from + ZXID_AT)
    }
    this.#ending = isClosed ? 'checksum' : 'incomplete'
    return null
  }

  /** Searches for valid records after the damage. Only later zxids count, as old bytes of a reused file may follow. */
  #search(offset: number, after: number): LogScan['unreachable'] {
    const { sizeBytes } = this.#window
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
    const { first, last, count } = this.#records(offset, false)
    return { first, last, count, offset }
  }

  /** Finds the end of the entry at `offset` by its checksum. @param next offset of the next valid record */
  #misframed(offset: number, next: number | null): LogRecord | null {
    const size = Math.min((next ?? this.#window.sizeBytes) - offset, RECORD_SIZE_MAX)
    const at = size < RECORD_SIZE_MIN ? -1 : this.#window.load(offset, size)
    if (at < 0) return null
    const { bytes } = this.#window
    const from = at + RECORD_HEADER_SIZE
    const sum = new Adler32()
    let summedTo = from
    for (let end = from + ENTRY_SIZE_MIN; end < at + size; end++) {
      if (bytes[end] !== END_OF_RECORD && offset + end + 1 - at !== next) continue
      sum.update(bytes, summedTo, end)
      summedTo = end
      if (sum.value === bytes.readUInt32BE(at + 4))
        return { offset, zxid: longAt(viewOfBytes(bytes), from + ZXID_AT), length: end - from }
    }
    return null
  }

  /** Keeps the facts of the record that was just read. */
  #note(offset: number, zxid: number): void {
    const run = this.#runs.at(-1)
    if (run !== undefined && zxid === run.last + 1) run.last = zxid
    else this.#runs.push({ first: zxid, last: zxid, offset })
    const { bytes } = this.#window
    const length = this.#recordSize - RECORD_HEADER_SIZE - 1
    const type = viewOfBytes(bytes).getInt32(this.#entryAt + TYPE_AT)
    const isClose = type === OpCode.closeSession
    const body = this.#entryAt + ENTRY_SIZE_MIN
    if (length > (this.#largest?.length ?? 0)) this.#largest = { offset, zxid, length, isClose }
    if (!TYPES.has(type))
      this.#unknown ??= { offset, zxid, length, header: Buffer.from(bytes.subarray(this.#entryAt, body)) }
    if (isClose && length === ENTRY_SIZE_MIN + DIGEST_SIZE && bytes.readInt32BE(body) === DIGEST_VERSION) {
      const misread = bytes.readUInt32BE(body + 4) || bytes.readUInt32BE(body + 8)
      this.#misreadLength = Math.max(this.#misreadLength, misread)
    }
  }
}

/** The first bytes of every log file. */
export function logHeader(): Buffer {
  const bytes = Buffer.alloc(FILE_HEADER_SIZE)
  bytes.writeUInt32BE(MAGIC)
  bytes.writeUInt32BE(2, 4)
  return bytes
}

/** A record of a failed request, which changes nothing. @param header of the entry that it replaces */
export function failedRecord(header: Buffer): Buffer {
  const length = ENTRY_SIZE_MIN + 4
  const bytes = Buffer.alloc(RECORD_HEADER_SIZE + length + 1)
  header.copy(bytes, RECORD_HEADER_SIZE)
  bytes.writeInt32BE(OpCode.error, RECORD_HEADER_SIZE + TYPE_AT)
  bytes.writeUInt32BE(adler32(bytes, RECORD_HEADER_SIZE, RECORD_HEADER_SIZE + length), 4)
  bytes.writeUInt32BE(length, 8)
  bytes[bytes.length - 1] = END_OF_RECORD
  return bytes
}
