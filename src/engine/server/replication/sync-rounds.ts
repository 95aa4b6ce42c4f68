import { NO_SLOT, type Slot } from '../../paxos/entry.ts'

/** The origin of a sync request, as stored by the leader. */
interface SyncOrigin {
  readonly replica: number
  readonly requestNumber: number
}

/**
 * Tracks unanswered syncs. A quorum round gives the leader the slot that the requesting server must have applied. That
 * server answers its client once it has.
 */
export class SyncRounds {
  #lastToken = 0
  readonly #askers = new Map<number, SyncOrigin>()
  /** Syncs of this server's clients whose slot is known, in slot order. */
  #awaitingSlot: { readonly slot: Slot; readonly requestNumber: number }[] = []

  /** On a leader: number of quorum rounds in progress, including those for clients of followers. */
  get underWayCount(): number {
    return this.#askers.size
  }

  /** @returns the token that identifies the quorum's answer */
  begin(requester: SyncOrigin): number {
    this.#lastToken++
    this.#askers.set(this.#lastToken, requester)
    return this.#lastToken
  }

  /** @returns the origin of the sync; null if it was discarded */
  end(token: number): SyncOrigin | null {
    const requester = this.#askers.get(token) ?? null
    this.#askers.delete(token)
    return requester
  }

  awaitSlot(slot: Slot, requestNumber: number): void {
    this.#awaitingSlot.push({ slot, requestNumber })
  }

  /** @param onSynced called with the request number of each sync whose slot is applied */
  onApplied(applied: Slot, onSynced: (requestNumber: number) => void): void {
    while (this.#awaitingSlot.length > 0 && (this.#awaitingSlot[0]?.slot ?? NO_SLOT) <= applied) {
      const done = this.#awaitingSlot.shift()
      if (done !== undefined) onSynced(done.requestNumber)
    }
  }

  forgetAll(): void {
    this.#askers.clear()
    this.#awaitingSlot = []
  }
}
