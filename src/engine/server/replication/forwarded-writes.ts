import type { Ballot } from '../../paxos/ballot.ts'

/**
 * Numbers the writes that a follower sends to its leader, from 1 per link and ballot. The leader detects duplicates,
 * which would be executed twice, and gaps, which would change the order.
 */
export class ForwardedWrites {
  /** Writes sent to the current leader; null: nothing may be sent on this link. */
  #sent: { readonly leader: number; readonly ballot: Ballot; count: number } | null = null
  /** Writes received from each peer while this server leads. */
  readonly #received = new Map<number, { ballot: Ballot; number: number }>()

  /** The numbering continues if the follower finds the same leader again, on the same link and in the same ballot. */
  onFollowing(leader: number, ballot: Ballot): void {
    if (this.#sent?.ballot !== ballot) this.#sent = { leader, ballot, count: 0 }
  }

  /** @returns the number for the next write; null if the link of this ballot has just ended */
  next(ballot: Ballot): number | null {
    return this.#sent?.ballot === ballot ? ++this.#sent.count : null
  }

  /** @returns null if the number is the expected one, which then counts as received; otherwise the expected number */
  onReceived(from: number, ballot: Ballot, number: number): number | null {
    const received = this.#received.get(from)
    const due = received?.ballot === ballot ? received.number + 1 : 1
    if (number !== due) return due
    this.#received.set(from, { ballot, number })
    return null
  }

  /** The link to this peer was established or lost. */
  onLinkChanged(peer: number): void {
    this.#received.delete(peer)
    if (this.#sent?.leader === peer) this.#sent = null
  }

  /** Call it when this server stops leading. */
  forgetReceived(): void {
    this.#received.clear()
  }
}
