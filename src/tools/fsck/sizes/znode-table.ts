import { viewOfBytes } from '../../../harness/snapshot/byte-view.ts'

/** The columns of a znode, each a signed 32-bit number. */
export const Column = {
  parent: 3,
  valueBytes: 4,
  pathBytes: 5,
  childCount: 6,
  /** The names of the children, each with its length field. */
  listBytes: 7,
  /** The number of children that it ever had. */
  sequence: 8,
  isEphemeral: 9,
  /** The session that owns it or has created it; 0: unknown. */
  sessionHigh: 10,
  sessionLow: 11,
  /** Since the start of the log. */
  createdSeconds: 12,
  /** The id of its folded path; 0: not looked up. */
  pattern: 13,
} as const
const HASH = 0
const CHECK = 1
/** The next row of the same bucket, or the next free one. */
const NEXT = 2
const NAME_AT = 14
/** `get` and `set` shift by 4, because V8 does not fold the constants of a bundle. */
const WIDTH = 16

export const NO_ZNODE = 0
export const ROOT = 1
export const SLASH = 0x2f
/** Before each string and each list. */
export const LENGTH_SIZE = 4

/**
 * The sizes of all znodes, in about 80 bytes each plus the name. Objects and a Map of paths take several times the memory and
 * the time. A 64-bit hash stands for a path; among ten million znodes, two share one in 3 of a million trees.
 */
export class ZnodeTable {
  /** One more than the highest row. A free row has no parent. */
  end = ROOT + 1
  #rows: Int32Array
  #buckets: Int32Array
  #free = NO_ZNODE
  #names = Buffer.alloc(2 ** 16)
  #namesEnd = 0
  #liveNameBytes = 0
  /** The last rows, which `load` has not put into their buckets. */
  #unlinkedCount = 0
  #hash = 0
  #check = 0

  /** @param expectedCount rows that stay unused take no physical memory */
  constructor(expectedCount: number) {
    this.#rows = new Int32Array(WIDTH * Math.max(1024, Math.ceil(expectedCount)))
    this.#buckets = new Int32Array(2 ** Math.ceil(Math.log2(Math.max(1024, expectedCount))))
  }

  get(znode: number, column: number): number {
    return this.#rows[(znode << 4) | column] as number
  }

  set(znode: number, column: number, value: number): void {
    this.#rows[(znode << 4) | column] = value
  }

  /** The path is between `start` and `end`. */
  find(bytes: Buffer, start: number, end: number): number {
    if (end - start <= 1) return ROOT
    if (this.#unlinkedCount > 0) this.#linkLoaded()
    this.#hashPath(bytes, start, end)
    let znode = this.#buckets[this.#hash & (this.#buckets.length - 1)] as number
    while (znode !== NO_ZNODE && !this.#hasHash(znode)) znode = this.get(znode, NEXT)
    return znode
  }

  /** 32 bits of the hash. */
  hashOf(bytes: Buffer, start: number, end: number): number {
    this.#hashPath(bytes, start, end)
    return this.#hash
  }

  /** Loads the rows of coming lookups into the CPU's cache. In a short loop, the misses overlap. It overwrites `hashes`. */
  prefetch(hashes: Int32Array, count: number): void {
    const buckets = this.#buckets
    const rows = this.#rows
    const mask = buckets.length - 1
    for (let at = 0; at < count; at++) hashes[at] = buckets[(hashes[at] as number) & mask] as number
    for (let depth = 0; depth < 2; depth++) {
      for (let at = 0; at < count; at++) {
        const row = (hashes[at] as number) << 4
        // A row can span two cache lines. Its last column is always 0.
        hashes[at] = (rows[row | NEXT] as number) | (rows[row | 15] as number)
      }
    }
  }

  findParent(bytes: Buffer, start: number, end: number): number {
    return this.find(bytes, start, lastSlash(bytes, start, end))
  }

  /** `add` for the znodes of a snapshot, before any other change. @returns NO_ZNODE if the parent is missing */
  load(bytes: Buffer, start: number, end: number): number {
    const slash = lastSlash(bytes, start, end)
    this.#hashPath(bytes, start, slash)
    // A snapshot is written depth first, so the parent is the last znode or one above it.
    let parent = this.end - 1
    while (parent > ROOT && !this.#hasHash(parent)) parent = this.get(parent, Column.parent)
    if (parent === ROOT) parent = this.find(bytes, start, slash)
    if (parent === NO_ZNODE) return NO_ZNODE
    const znode = this.#fillRow(parent, bytes, start, end)
    this.#unlinkedCount++
    return znode
  }

  /** The path must be new. */
  add(parent: number, bytes: Buffer, start: number, end: number): number {
    if (this.#unlinkedCount > 0) this.#linkLoaded()
    const znode = this.#fillRow(parent, bytes, start, end)
    this.#link(znode)
    return znode
  }

  #hasHash(znode: number): boolean {
    return this.get(znode, HASH) === this.#hash && this.get(znode, CHECK) === this.#check
  }

  /** The cache misses overlap in a loop of their own. */
  #linkLoaded(): void {
    for (let znode = this.end - this.#unlinkedCount; znode < this.end; znode++) this.#link(znode)
    this.#unlinkedCount = 0
  }

  #fillRow(parent: number, bytes: Buffer, start: number, end: number): number {
    const nameStart = start + this.get(parent, Column.pathBytes) + 1
    if (this.#namesEnd + end - nameStart > this.#names.length) this.#moveNames(end - nameStart)
    const znode = this.#newRow()
    this.#hashPath(bytes, start, end)
    this.set(znode, HASH, this.#hash)
    this.set(znode, CHECK, this.#check)
    this.set(znode, Column.parent, parent)
    this.set(znode, Column.pathBytes, end - start)
    this.set(znode, NAME_AT, this.#namesEnd)
    this.#appendName(bytes, nameStart, end)
    this.#countInParent(znode, 1)
    return znode
  }

  /** It must have no children. */
  remove(znode: number): void {
    if (this.#unlinkedCount > 0) this.#linkLoaded()
    this.#countInParent(znode, -1)
    const bucket = this.get(znode, HASH) & (this.#buckets.length - 1)
    let before = this.#buckets[bucket] as number
    if (before === znode) this.#buckets[bucket] = this.get(znode, NEXT)
    else {
      while (this.get(before, NEXT) !== znode) before = this.get(before, NEXT)
      this.set(before, NEXT, this.get(znode, NEXT))
    }
    for (let column = 0; column < WIDTH; column++) this.set(znode, column, 0)
    this.set(znode, NEXT, this.#free)
    this.#free = znode
  }

  pathOf(znode: number): string {
    let path = ''
    for (let each = znode; each > ROOT; each = this.get(each, Column.parent)) {
      const at = this.get(each, NAME_AT)
      path = `/${this.#names.toString('utf8', at, at + this.#nameBytes(each))}${path}`
    }
    return path || '/'
  }

  /** Visits all znodes except the root. */
  forEach(visit: (znode: number) => void): void {
    for (let znode = ROOT + 1; znode < this.end; znode++) if (this.get(znode, Column.parent) !== NO_ZNODE) visit(znode)
  }

  #nameBytes(znode: number): number {
    return this.get(znode, Column.pathBytes) - this.get(this.get(znode, Column.parent), Column.pathBytes) - 1
  }

  #countInParent(znode: number, sign: number): void {
    const parent = this.get(znode, Column.parent)
    const nameBytes = this.#nameBytes(znode)
    this.#liveNameBytes += sign * nameBytes
    this.set(parent, Column.childCount, this.get(parent, Column.childCount) + sign)
    this.set(parent, Column.listBytes, this.get(parent, Column.listBytes) + sign * (LENGTH_SIZE + nameBytes))
  }

  #newRow(): number {
    const free = this.#free
    if (free !== NO_ZNODE) {
      this.#free = this.get(free, NEXT)
      return free
    }
    if (this.end * WIDTH === this.#rows.length) {
      const rows = new Int32Array(2 * this.#rows.length)
      rows.set(this.#rows)
      this.#rows = rows
    }
    if (2 * this.end > this.#buckets.length) {
      this.#buckets = new Int32Array(4 * this.#buckets.length)
      this.#unlinkedCount = this.end - ROOT - 1
      this.#linkLoaded()
    }
    return this.end++
  }

  #link(znode: number): void {
    const bucket = this.get(znode, HASH) & (this.#buckets.length - 1)
    this.set(znode, NEXT, this.#buckets[bucket] as number)
    this.#buckets[bucket] = znode
  }

  #appendName(bytes: Buffer, start: number, end: number): void {
    const names = this.#names
    let to = this.#namesEnd
    for (let at = start; at < end; at++) names[to++] = bytes[at] as number
    this.#namesEnd = to
  }

  /** Makes room, and drops the names of removed znodes. */
  #moveNames(moreBytes: number): void {
    const old = this.#names
    this.#names = Buffer.alloc(Math.max(old.length, 2 * (this.#liveNameBytes + moreBytes)))
    if (this.#liveNameBytes === this.#namesEnd) return void old.copy(this.#names)
    this.#namesEnd = 0
    this.forEach((znode) => {
      const at = this.get(znode, NAME_AT)
      this.set(znode, NAME_AT, this.#namesEnd)
      this.#appendName(old, at, at + this.#nameBytes(znode))
    })
  }

  #hashPath(bytes: Buffer, start: number, end: number): void {
    const view = viewOfBytes(bytes)
    let hash = Math.imul(end - start, 0x27d4eb2f)
    let check = ~hash
    const last = end - 4
    for (let at = start; at < end; at += 4) {
      // The last word overlaps the one before it.
      const word = last < start ? bytes.readUIntLE(start, end - start) | 0 : view.getInt32(Math.min(at, last), true)
      hash = Math.imul(hash ^ word, 0x9e3779b1)
      hash ^= hash >>> 15
      check = Math.imul((check + hash) | 0, 0x85ebca6b)
      check ^= check >>> 13
    }
    this.#hash = hash ^ check
    this.#check = check
  }
}

export function lastSlash(bytes: Uint8Array, start: number, end: number): number {
  let slash = end - 1
  while (slash > start && bytes[slash] !== SLASH) slash--
  return slash
}
