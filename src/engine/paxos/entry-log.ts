import { assert } from '../../base/kernel/assert.ts'
import type { Entry, Slot } from './entry.ts'
import { ENTRY_OVERHEAD_BYTES, slotOf } from './entry.ts'

const COMPACT_AT = 4096

/**
 * The in-memory log of one acceptor: the entries of the slots in (start, end]. Entries up to `start` are chosen,
 * applied and stored only in snapshots.
 */
export class EntryLog {
  #entries: Entry[] = []
  /** Number of trimmed entries that are still at the front of the array. */
  #trimmedCount = 0
  #start: number
  #end: number
  /** Cumulative size in bytes after each entry, then the totals for appended and trimmed entries. */
  #sizeThrough: number[] = []
  #sizeAppended = 0
  #sizeTrimmed = 0

  constructor(start: Slot) {
    this.#start = start
    this.#end = start
  }

  get start(): Slot {
    return slotOf(this.#start)
  }

  get end(): Slot {
    return slotOf(this.#end)
  }

  /** Approximate size of the held entries in bytes. */
  get sizeBytes(): number {
    return this.#sizeAppended - this.#sizeTrimmed
  }

  /** Size of the entries in (from, through] in bytes. */
  bytesBetween(from: number, through: number): number {
    return this.#sizeAt(through) - this.#sizeAt(from)
  }

  get(slot: number): Entry {
    assert(slot > this.#start && slot <= this.#end, 'the requested slot is in the log')
    return this.#entries[this.#trimmedCount + slot - this.#start - 1] as Entry
  }

  append(entry: Entry): Slot {
    this.#entries.push(entry)
    this.#sizeAppended += sizeOf(entry)
    this.#sizeThrough.push(this.#sizeAppended)
    this.#end++
    return slotOf(this.#end)
  }

  dropAfter(slot: Slot): void {
    assert(slot >= this.#start, 'applied entries are never dropped')
    while (this.#end > slot) {
      this.#sizeAppended -= sizeOf(this.#entries.pop() as Entry)
      this.#sizeThrough.pop()
      this.#end--
    }
  }

  /** Removes the entries up to and including `slot`. A log that ends before `slot` continues from it. */
  trimTo(slot: Slot): void {
    while (this.#start < slot && this.#start < this.#end) {
      this.#sizeTrimmed = this.#sizeThrough[this.#trimmedCount] as number
      this.#entries[this.#trimmedCount] = TRIMMED
      this.#trimmedCount++
      this.#start++
    }
    if (slot > this.#end) {
      this.#start = slot
      this.#end = slot
    }
    if (this.#trimmedCount > COMPACT_AT && this.#trimmedCount * 2 > this.#entries.length) {
      this.#entries = this.#entries.slice(this.#trimmedCount)
      this.#sizeThrough = this.#sizeThrough.slice(this.#trimmedCount)
      this.#trimmedCount = 0
    }
  }

  /**
   * The entries after `from` that fit into `sizeBytesMax`, but at least one if there is any.
   *
   * @param from at least `start`
   * @param through the last slot to return
   */
  slice(from: Slot, sizeBytesMax: number, through: Slot = this.end): Entry[] {
    assert(from >= this.#start, 'the slice starts within the log')
    assert(through <= this.#end, 'the slice ends within the log')
    const taken: Entry[] = []
    let size = 0
    for (let slot = from + 1; slot <= through; slot++) {
      const entry = this.get(slot)
      size += sizeOf(entry)
      if (size > sizeBytesMax && taken.length > 0) break
      taken.push(entry)
    }
    return taken
  }

  #sizeAt(slot: number): number {
    if (slot <= this.#start) return this.#sizeTrimmed
    return this.#sizeThrough[this.#trimmedCount + Math.min(slot, this.#end) - this.#start - 1] as number
  }
}

const TRIMMED: Entry = { kind: 'command', payload: new Uint8Array(0) }

function sizeOf(entry: Entry): number {
  return entry.payload.length + ENTRY_OVERHEAD_BYTES
}
