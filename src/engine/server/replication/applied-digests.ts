import { assert } from '../../../base/kernel/assert.ts'
import type { Slot } from '../../paxos/entry.ts'

const CAPACITY_FIRST = 4_096
/** Epochs whose first slot is remembered. */
const EPOCHS_MAX = 64

/**
 * The digest of the tree after each recent slot, for as many slots as the log in memory has. A server that joins
 * compares its own digest with the leader's. Four bytes per slot.
 */
export class AppliedDigests {
  #digests = new Uint32Array(CAPACITY_FIRST)
  /** The digests of the slots in [first, last]. */
  #first: number
  #last: number
  readonly #epochs: { readonly epoch: number; readonly slot: Slot }[] = []

  constructor(slot: Slot, digest: number) {
    this.#first = slot
    this.#last = slot
    this.#digests[slot % CAPACITY_FIRST] = digest
  }

  /** The tree was replaced by a snapshot of this slot. */
  restart(slot: Slot, digest: number): void {
    this.#first = slot
    this.#last = slot
    this.#digests[slot % this.#digests.length] = digest
    this.#epochs.length = 0
  }

  /** @param slot the one after the last */
  add(slot: Slot, digest: number): void {
    if (slot - this.#first >= this.#digests.length) this.#grow()
    this.#last = slot
    this.#digests[slot % this.#digests.length] = digest
  }

  /** @param slot the opening slot of the epoch */
  addEpoch(epoch: number, slot: Slot): void {
    this.#epochs.push({ epoch, slot })
    if (this.#epochs.length > EPOCHS_MAX) this.#epochs.shift()
  }

  /** Forgets the digests before `slot`. */
  trimTo(slot: Slot): void {
    this.#first = Math.min(Math.max(this.#first, slot), this.#last)
  }

  /** @returns null if the slot is too old or not applied yet */
  at(slot: Slot): number | null {
    if (slot < this.#first || slot > this.#last) return null
    return this.#digests[slot % this.#digests.length] as number
  }

  /** @returns the first slot of the next epoch after `epoch`; null if unknown */
  endOf(epoch: number): Slot | null {
    return this.#epochs.find((each) => each.epoch === epoch + 1)?.slot ?? null
  }

  #grow(): void {
    const old = this.#digests
    const grown = new Uint32Array(old.length * 2)
    for (let slot = this.#first; slot <= this.#last; slot++) {
      grown[slot % grown.length] = old[slot % old.length] as number
    }
    assert(this.#last - this.#first < grown.length, 'the digests fit')
    this.#digests = grown
  }
}
