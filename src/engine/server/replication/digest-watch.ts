import type { Slot } from '../../paxos/entry.ts'

/** The tree digest is compared at every multiple of this slot number. */
const EVERY_SLOTS = 1024
/** Number of own digests kept for late announcements of the leader. */
const KEPT_MAX = 16

/** Two replicas have different trees after the same slot. */
export interface Divergence {
  readonly slot: Slot
  readonly own: number
  readonly leaders: number
}

/**
 * Compares this replica's tree with the leader's at regular slots. If the leader is ahead, its digest is kept until
 * this replica reaches the slot. If this replica is ahead, it keeps its own recent digests.
 */
export class DigestWatch {
  readonly #own = new Map<number, number>()
  readonly #announced = new Map<number, number>()

  isDue(slot: Slot): boolean {
    return slot % EVERY_SLOTS === 0
  }

  /** @returns null if no difference was found */
  onApplied(slot: Slot, digest: number): Divergence | null {
    this.#own.set(slot, digest)
    this.#own.delete(slot - KEPT_MAX * EVERY_SLOTS)
    const leaders = this.#announced.get(slot)
    this.#announced.delete(slot)
    return leaders === undefined || leaders === digest ? null : { slot, own: digest, leaders }
  }

  /** @param applied the last slot applied to this replica's tree */
  onAnnounced(slot: Slot, digest: number, applied: Slot): Divergence | null {
    if (slot > applied) {
      this.#announced.set(slot, digest)
      return null
    }
    const own = this.#own.get(slot)
    return own === undefined || own === digest ? null : { slot, own, leaders: digest }
  }

  /** Discards the announcements of a leader that was replaced. */
  forgetAnnounced(): void {
    this.#announced.clear()
  }

  /** Call it when the state was replaced by a snapshot. */
  reset(): void {
    this.#own.clear()
    this.#announced.clear()
  }
}
