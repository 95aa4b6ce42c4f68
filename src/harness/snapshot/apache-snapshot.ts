import { statSync } from 'node:fs'
import { Adler32 } from './adler32.ts'
import { longAt, viewOfBytes } from './byte-view.ts'
import { FileWindow } from './file-window.ts'
import { compressionOf, contentOf, InvalidContent, looksLoadable } from './snapshot-content.ts'
import { hasIntactTree, layoutOf, TRAILER_SIZE_MAX, type Trailer } from './snapshot-trailer.ts'

/*
 * A snapshot of Apache ZooKeeper, after decompression:
 *
 *   "ZKSN" │ version u32 │ dbid u64 │ sessions │ ACLs │ znodes │ "/" │ trailer (snapshot-trailer.ts)
 */
export const APACHE_MAGIC = 0x5a4b534e
const STAT_SIZE = 60
const OWNER_IN_STAT = 44
const TWO_32 = 2 ** 32
/** A longer string or buffer is not plausible; reading it would need as much memory. */
const LENGTH_MAX = 256 * 1024 * 1024

/** A damaged count makes the whole file look like sessions. */
const SESSIONS_MAX = 1_000_000
/** The first three bytes of the owner of a container and of a TTL znode. In a session id they are a server id and a time. */
const NO_SESSION = [0x800000, 0xff0000]

export interface SnapshotScan {
  readonly file: string
  /** From the file name. */
  readonly zxid: number
  readonly sizeBytes: number
  /** The damage; null: the snapshot is complete and its checksums match. */
  readonly damage: string | null
  /** The file ends early, as after a crash during the write. */
  readonly isCutShort: boolean
  /** A server tries to load it. It ignores files that do not even look like snapshots. */
  readonly isCandidate: boolean
  readonly znodeCount: number
  readonly sessionCount: number
  /** The highest zxid in a znode. A snapshot may contain changes that are later than its name. */
  readonly newestZxid: number
  /** The longest path, value or part of an ACL. */
  readonly largestFieldBytes: number
  /** Null: the znodes do not end properly. */
  readonly trailer: Trailer | null
  /** A path or a list is null. A server that reads up to there ends, and tries no other snapshot. */
  readonly isFatal: boolean
  /**
   * The first znode with an owner that is no session. A server that gives up on a damaged snapshot keeps the owners that it
   * has read, and deletes these znodes from the tree that it loads instead (DataTree.deserialize).
   */
  readonly orphan: string | null
}

/**
 * Receives a znode: its path is between `start` and `end`. The bytes are valid during the call only.
 *
 * @param createdBy zxid of its creation
 * @param ownerAt where `bytes` has the session of an ephemeral znode as u64, or 0 for other znodes
 */
export type OnZnode = (
  bytes: Buffer,
  start: number,
  end: number,
  valueBytes: number,
  createdBy: number,
  ownerAt: number,
) => void

/** Receives whole records, also that of the root. The bytes are valid during the call only. */
interface RecordReceiver {
  acl(record: Buffer): void
  znode?(record: Buffer): void
}

/** Whether the owner of a znode is a session, so that the znode is ephemeral. */
export function isSessionAt(bytes: Buffer, ownerAt: number): boolean {
  const view = viewOfBytes(bytes)
  const high = view.getUint32(ownerAt)
  return (high !== 0 || view.getUint32(ownerAt + 4) !== 0) && !NO_SESSION.includes(high >>> 8)
}

/** Reads a whole snapshot in pieces. @param onZnode called for each znode except the root */
export async function scanSnapshot(
  path: string,
  zxid: number,
  onZnode: OnZnode | null = null,
  compression = compressionOf(path),
  records: RecordReceiver | null = null,
): Promise<SnapshotScan> {
  const { sizeBytes, head, tail } = ends(path)
  const parser = new SnapshotParser(zxid, onZnode, records)
  const isCandidate = sizeBytes >= 10 && looksLoadable(head, tail, compression)
  let damage: string | null = null
  let isCutShort = false
  try {
    for await (const chunk of contentOf(path, compression)) parser.push(chunk)
    parser.finish()
  } catch (error) {
    if (!(error instanceof InvalidContent)) throw error
    damage = error.message
    // With a seal at its end, the file is whole, and a length in it is wrong.
    isCutShort = error.isCutShort && !(isCandidate && compression === 'none')
  }
  return {
    file: path,
    zxid,
    sizeBytes,
    damage,
    isCutShort,
    isCandidate,
    znodeCount: parser.znodeCount,
    sessionCount: parser.sessionCount,
    newestZxid: parser.newestZxid,
    largestFieldBytes: parser.largestFieldBytes,
    trailer: parser.trailer,
    isFatal: parser.isFatal,
    orphan: parser.orphan,
  }
}

/** Whether its writer has reached the end. This reads only the last bytes, unless the file is compressed. */
export async function isSealed(path: string): Promise<boolean> {
  const { head, tail } = ends(path)
  const compression = compressionOf(path)
  if (compression === 'none') return looksLoadable(head, tail, compression)
  let last: Buffer = Buffer.alloc(0)
  try {
    for await (const chunk of contentOf(path, compression))
      last = Buffer.concat([last, chunk.subarray(-tail.length)]).subarray(-tail.length)
  } catch (error) {
    if (error instanceof InvalidContent) return false
    throw error
  }
  return looksLoadable(head, last, 'none')
}

/** For a file without compression. */
export function endsWithSeal(path: string): boolean {
  const { head, tail } = ends(path)
  return looksLoadable(head, tail, 'none')
}

function ends(path: string): { readonly sizeBytes: number; readonly head: Buffer; readonly tail: Buffer } {
  const sizeBytes = statSync(path).size
  return { sizeBytes, head: FileWindow.head(path, 8), tail: FileWindow.head(path, 5, Math.max(0, sizeBytes - 5)) }
}

type Part = 'header' | 'sessions' | 'acls' | 'znodes' | 'trailer'

/** Checks the content as it arrives. Only an incomplete record stays in memory. */
class SnapshotParser {
  znodeCount = 0
  sessionCount = 0
  newestZxid = 0
  largestFieldBytes = 0
  isFatal = false
  orphan: string | null = null
  readonly #sessions = new Set<bigint>()
  readonly #zxid: number
  #bytes: Buffer = Buffer.alloc(0)
  readonly #waiting: Buffer[] = []
  #waitingBytes = 0
  /** Number of bytes that the current record needs, as far as it is known. */
  #needed = 0
  #at = 0
  #summedTo = 0
  /** Offset of `#bytes` in the content. */
  #base = 0
  readonly #sum = new Adler32()
  #part: Part = 'header'
  #left = 0
  readonly #onZnode: OnZnode | null
  readonly #records: RecordReceiver | null

  constructor(zxid: number, onZnode: OnZnode | null, records: RecordReceiver | null) {
    this.#records = records
    this.#zxid = zxid
    this.#onZnode = onZnode
  }

  push(chunk: Buffer): void {
    this.#waiting.push(chunk)
    this.#waitingBytes += chunk.length
    if (this.#bytes.length + this.#waitingBytes < this.#needed) return
    this.#bytes = this.#bytes.length + this.#waitingBytes === chunk.length ? chunk : this.#joined()
    this.#waiting.length = 0
    this.#waitingBytes = 0
    while (this.#step());
    this.#addToSum()
    this.#base += this.#at
    this.#bytes = this.#bytes.subarray(this.#at)
    this.#at = 0
    this.#summedTo = 0
  }

  #joined(): Buffer {
    return Buffer.concat([this.#bytes, ...this.#waiting])
  }

  get trailer(): Trailer | null {
    if (this.#part !== 'trailer') return null
    const bytes = Buffer.from(this.#joined().subarray(this.#at, this.#at + TRAILER_SIZE_MAX))
    return { bytes, offset: this.#base + this.#at, checksum: this.#sum.value }
  }

  finish(): void {
    const { trailer } = this
    if (trailer !== null) {
      const layout = layoutOf(trailer)
      if (layout === 'invalid')
        throw this.#invalid(
          hasIntactTree(trailer) ? 'the end after the znodes is invalid' : 'the checksum does not match',
        )
      if (layout !== 'short') return
    }
    throw new InvalidContent(`the file ends early, within its ${PART_TEXTS[this.#part]}`, true)
  }

  /** Reads one record. @returns false when more bytes are needed, or at the end */
  #step(): boolean {
    switch (this.#part) {
      case 'header':
        return this.#header()
      case 'sessions':
        return this.#left === 0 ? this.#begin('acls') : this.#session()
      case 'acls':
        return this.#left === 0 ? this.#enter('znodes') : this.#acl()
      case 'znodes':
        return this.#znode()
      case 'trailer':
        this.#addToSum()
        if (this.#has(TRAILER_SIZE_MAX)) throw this.#invalid('there is data after its end')
        return false
    }
  }

  #enter(part: Part): true {
    this.#part = part
    return true
  }

  /** Reads the number of records of the next part. */
  #begin(part: 'sessions' | 'acls'): boolean {
    if (!this.#has(4)) return false
    this.#left = Math.max(0, this.#bytes.readInt32BE(this.#at))
    this.#at += 4
    return this.#enter(part)
  }

  #header(): boolean {
    if (!this.#has(20)) return false
    if (this.#bytes.readUInt32BE(this.#at) !== APACHE_MAGIC)
      throw new InvalidContent('it is not a ZooKeeper snapshot', false)
    this.#at += 16
    return this.#begin('sessions')
  }

  #session(): boolean {
    if (!this.#take(12)) return false
    if (this.#sessions.size < SESSIONS_MAX) this.#sessions.add(this.#bytes.readBigUInt64BE(this.#at - 12))
    this.sessionCount++
    this.#left--
    return true
  }

  /** A key and a vector of permissions, scheme and id. */
  #acl(): boolean {
    if (!this.#has(12)) return false
    if (this.#bytes.readInt32BE(this.#at + 8) === -1) throw this.#fatal('an ACL has no list')
    let size = 12
    for (let count = this.#bytes.readInt32BE(this.#at + 8); count > 0; count--) {
      const scheme = this.#sized(size + 4)
      const id = scheme === null ? null : this.#sized(scheme)
      if (id === null) return false
      size = id
    }
    this.#records?.acl(this.#bytes.subarray(this.#at, this.#at + size))
    this.#at += size
    this.#left--
    return true
  }

  #znode(): boolean {
    const path = this.#sized(0)
    if (path === null) return false
    if (path === 5 && this.#bytes[this.#at + 4] === 0x2f) {
      this.#at += path
      return this.#enter('trailer')
    }
    const isOutside = path > 4 && this.#bytes[this.#at + 4] !== 0x2f
    // A server takes a path without any slash for the root, and reads on.
    if (isOutside && this.#bytes.subarray(this.#at + 4, this.#at + path).includes(0x2f))
      throw this.#invalid('a znode path does not begin with /')
    const data = this.#sized(path)
    if (data === null || !this.#has(data + 8 + STAT_SIZE)) return false
    if (path === 4 && this.#bytes[this.#at] !== 0) throw this.#fatal('a znode has no path')
    const stat = this.#at + data + 8
    const czxid = this.#long(stat)
    const mzxid = this.#long(stat + 8)
    const pzxid = this.#long(stat + 52)
    this.newestZxid = Math.max(this.newestZxid, czxid, mzxid, pzxid)
    if (path > 4 && !isOutside)
      this.#onZnode?.(this.#bytes, this.#at + 4, this.#at + path, data - path - 4, czxid, stat + OWNER_IN_STAT)
    if (path > 4 && !isOutside && this.orphan === null && this.#isOrphan(stat + OWNER_IN_STAT, czxid, pzxid))
      this.orphan = this.#bytes.toString('utf8', this.#at + 4, this.#at + path)
    this.#records?.znode?.(this.#bytes.subarray(this.#at, stat + STAT_SIZE))
    this.#at += data + 8 + STAT_SIZE
    this.znodeCount++
    return true
  }

  #isOrphan(ownerAt: number, czxid: number, pzxid: number): boolean {
    if (!isSessionAt(this.#bytes, ownerAt) || this.#sessions.size === SESSIONS_MAX) return false
    // A session that began during the snapshot is not in its list. An intact ephemeral znode has pzxid equal to czxid.
    const isLater = czxid === pzxid && czxid > this.#zxid && czxid < this.#zxid + TWO_32
    return !isLater && !this.#sessions.has(this.#bytes.readBigUInt64BE(ownerAt))
  }

  /** @returns the end of a string or buffer that starts `from` bytes into the record; null when it is incomplete */
  #sized(from: number): number | null {
    if (!this.#has(from + 4)) return null
    const length = viewOfBytes(this.#bytes).getInt32(this.#at + from)
    if (length < -1 || length > LENGTH_MAX) throw this.#invalid(`a field has the impossible length ${length}`)
    if (length > this.largestFieldBytes) this.largestFieldBytes = length
    const end = from + 4 + Math.max(0, length)
    return this.#has(end) ? end : null
  }

  #take(size: number): boolean {
    if (!this.#has(size)) return false
    this.#at += size
    return true
  }

  #has(size: number): boolean {
    this.#needed = size
    return this.#at + size <= this.#bytes.length
  }

  #long(at: number): number {
    return longAt(viewOfBytes(this.#bytes), at)
  }

  #addToSum(): void {
    this.#sum.update(this.#bytes, this.#summedTo, this.#at)
    this.#summedTo = this.#at
  }

  #fatal(what: string): InvalidContent {
    this.isFatal = true
    return this.#invalid(what)
  }

  #invalid(what: string): InvalidContent {
    return new InvalidContent(`${what}, at byte ${this.#base + this.#at} of its content`, false)
  }
}

const PART_TEXTS: Readonly<Record<Part, string>> = {
  header: 'header',
  sessions: 'sessions',
  acls: 'ACLs',
  znodes: 'znodes',
  trailer: 'last bytes',
}
