import { assert } from '../../../src/base/kernel/assert.ts'
import type { Prng } from '../../../src/base/kernel/prng.ts'

/**
 * A disk writes sectors atomically. After a power failure, any subset of the sectors of an unsynced write may survive.
 */
const SECTOR_BYTES = 512

interface Change {
  readonly sequence: number
  /** Null: the change is a resize to `position`. */
  readonly bytes: Buffer | null
  readonly position: number
  /** A sync of this change failed. As on Linux, no later sync makes it durable. */
  isDropped: boolean
}

/** A sync covers all changes with a sequence number below `before`, and the write that is part of the same call. */
export interface SyncMark {
  readonly before: number
  readonly own: number | null
}

/**
 * The contents of one file: as the operating system shows them, as they are on disk, and the unsynced changes between
 * the two.
 */
export class SimFile {
  openCount = 0
  #seen: Buffer
  #durable: Buffer
  #unsynced: Change[] = []
  #sequence = 0
  /** End of the last byte ever written. A file that was only extended takes no space behind it. */
  #usedBytes = 0

  /** @param bytes contents that are already on disk */
  constructor(bytes: Buffer = Buffer.alloc(0)) {
    this.#seen = Buffer.from(bytes)
    this.#durable = Buffer.from(bytes)
    this.#usedBytes = bytes.length
  }

  /** The contents that a power failure cannot destroy. */
  get durableBytes(): Buffer {
    return Buffer.from(this.#durable)
  }

  get usedBytes(): number {
    return this.#usedBytes
  }

  get sizeBytes(): number {
    return this.#seen.length
  }

  get unsyncedCount(): number {
    return this.#unsynced.length
  }

  /** @returns a copy */
  read(position: number, length: number): Buffer {
    return Buffer.from(this.#seen.subarray(position, position + length))
  }

  /** @returns the sequence number of the change */
  write(bytes: Buffer, position: number): number {
    this.#seen = written(this.#seen, bytes, position)
    this.#usedBytes = Math.max(this.#usedBytes, position + bytes.length)
    this.#unsynced.push({ sequence: this.#sequence, bytes, position, isDropped: false })
    return this.#sequence++
  }

  resize(sizeBytes: number): void {
    this.#seen = resized(this.#seen, sizeBytes)
    this.#usedBytes = Math.min(this.#usedBytes, sizeBytes)
    this.#unsynced.push({ sequence: this.#sequence++, bytes: null, position: sizeBytes, isDropped: false })
  }

  /** @returns the mark of this sync, which covers all changes before it */
  beginSync(): SyncMark {
    return { before: this.#sequence, own: null }
  }

  endSync(mark: SyncMark): void {
    this.#unsynced = this.#unsynced.filter((change) => {
      if (change.isDropped || !covers(mark, change)) return true
      this.#durable = applied(this.#durable, change)
      return false
    })
  }

  failSync(mark: SyncMark): void {
    for (const change of this.#unsynced) if (covers(mark, change)) change.isDropped = true
  }

  /**
   * The process died, but the machine did not. After a failed sync the operating system marks the lost pages as clean,
   * so it may show the old contents again.
   */
  loseProcess(prng: Prng): void {
    if (this.#unsynced.some((change) => change.isDropped)) this.losePower(prng)
  }

  /** The machine lost power. A random part of the unsynced changes survives. */
  losePower(prng: Prng, sectorBytes = SECTOR_BYTES): void {
    const changes = this.#unsynced
    this.#unsynced = []
    if (changes.length > 0) {
      switch (prng.below(4)) {
        case 0:
          break
        case 1:
          for (const change of changes) this.#durable = applied(this.#durable, change)
          break
        case 2:
          this.#keepPrefix(changes, prng)
          break
        default:
          this.#keepSectors(changes, prng, sectorBytes)
      }
    }
    this.#seen = Buffer.from(this.#durable)
  }

  /** Flips one bit, both in the visible and in the durable contents. */
  flipBit(byteAt: number, bit: number): void {
    assert(byteAt < this.#seen.length, 'the bit to flip must be inside the file')
    const seen = this.#seen[byteAt] as number
    this.#seen[byteAt] = seen ^ (1 << bit)
    if (byteAt < this.#durable.length) this.#durable[byteAt] = this.#seen[byteAt]
  }

  /** Replaces both the visible and the durable contents. */
  replace(bytes: Buffer): void {
    this.#seen = Buffer.from(bytes)
    this.#durable = Buffer.from(bytes)
    this.#unsynced = []
    this.#usedBytes = bytes.length
  }

  #keepPrefix(changes: readonly Change[], prng: Prng): void {
    const wholeCount = prng.below(changes.length)
    for (let index = 0; index < wholeCount; index++) this.#durable = applied(this.#durable, changes[index] as Change)
    const torn = changes[wholeCount] as Change
    if (torn.bytes !== null) {
      this.#durable = written(this.#durable, torn.bytes.subarray(0, prng.below(torn.bytes.length + 1)), torn.position)
    }
  }

  #keepSectors(changes: readonly Change[], prng: Prng, sectorBytes: number): void {
    for (const change of changes) {
      if (change.bytes === null) {
        if (prng.chance(0.5)) this.#durable = applied(this.#durable, change)
        continue
      }
      const end = change.position + change.bytes.length
      for (let from = change.position; from < end;) {
        const to = Math.min(end, (Math.floor(from / sectorBytes) + 1) * sectorBytes)
        if (prng.chance(0.5)) {
          const sector = change.bytes.subarray(from - change.position, to - change.position)
          this.#durable = written(this.#durable, sector, from)
        }
        from = to
      }
    }
  }
}

function covers({ before, own }: SyncMark, { sequence }: Change): boolean {
  return sequence < before || sequence === own
}

function applied(contents: Buffer, change: Change): Buffer {
  if (change.bytes === null) return resized(contents, change.position)
  return written(contents, change.bytes, change.position)
}

function written(contents: Buffer, bytes: Buffer, position: number): Buffer {
  if (bytes.length === 0) return contents
  const grown = contents.length < position + bytes.length ? resized(contents, position + bytes.length) : contents
  bytes.copy(grown, position)
  return grown
}

/** Truncates the contents or extends them with zeros. */
function resized(contents: Buffer, sizeBytes: number): Buffer {
  if (sizeBytes === contents.length) return contents
  const copy = Buffer.alloc(sizeBytes)
  contents.copy(copy)
  return copy
}
