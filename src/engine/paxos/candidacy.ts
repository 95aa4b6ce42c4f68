import { assert } from '../../base/kernel/assert.ts'
import type { Acceptor } from './acceptor.ts'
import type { Ballot, ReplicaId } from './ballot.ts'
import type { Effects } from './effects.ts'
import type { Entry, Slot } from './entry.ts'
import { NO_SLOT, slotOf } from './entry.ts'
import type { Fetched, PromiseMade } from './message.ts'
import type { QuorumSystem, VoterSet } from './quorum.ts'
import { bitOf } from './quorum.ts'

/** The result of phase 1: the log that this ballot continues. */
export interface Recovery {
  /** The log ballot of the chosen promise. */
  readonly logBallot: Ballot
  readonly lastSlot: Slot
  /** The highest chosen slot that any promise of the quorum reported. */
  readonly chosenSlot: Slot
}

/**
 * Phase 1 of one ballot. After a quorum of promises, the candidate takes the whole log of the best one: the highest log
 * ballot, then the longest log. It never combines logs slot by slot. It fetches the entries from that acceptor, which
 * answers only while its promise is this ballot. The entries therefore equal those that the promise would have carried.
 */
export class Candidacy {
  readonly ballot: Ballot
  readonly #self: ReplicaId
  readonly #quorum: QuorumSystem
  readonly #acceptor: Acceptor
  readonly #promises = new Map<ReplicaId, PromiseMade>()
  #promisedBy: VoterSet = 0
  #best: { readonly from: ReplicaId; readonly promise: PromiseMade } | null = null
  /** The fetched entries follow this slot. */
  #base: Slot = NO_SLOT
  #fetched: Entry[] = []
  #needsSnapshot = false
  #ticksIdle = 0

  constructor(ballot: Ballot, self: ReplicaId, quorum: QuorumSystem, acceptor: Acceptor) {
    this.ballot = ballot
    this.#self = self
    this.#quorum = quorum
    this.#acceptor = acceptor
  }

  /** The promises received so far, including this replica's own. */
  get promises(): ReadonlyMap<ReplicaId, PromiseMade> {
    return this.#promises
  }

  /** Ticks without progress. A candidate that makes none gives up. */
  get ticksIdle(): number {
    return this.#ticksIdle
  }

  tick(): void {
    // A snapshot may take long, and its transfer reports its own failure.
    if (!this.#needsSnapshot) this.#ticksIdle++
  }

  /** Whether the recovery needs this peer to continue. */
  dependsOn(peer: ReplicaId): boolean {
    return this.#best?.from === peer
  }

  /**
   * @param chosen the highest slot that this replica knows to be chosen
   * @returns the recovered log once it is complete; this replica's own log then continues it
   */
  onPromise(from: ReplicaId, promise: PromiseMade, chosen: Slot, out: Effects): Recovery | null {
    if (promise.ballot !== this.ballot) return null
    this.#ticksIdle = 0
    this.#promises.set(from, promise)
    if (!promise.isVoting) return null
    this.#promisedBy |= bitOf(this.#quorum, from)
    if (this.#best === null) {
      if (!this.#quorum.isPhase1(this.#promisedBy)) return null
      this.#best = this.#bestPromise()
    } else if (from === this.#best.from && this.#fetched.length === 0) {
      // A repeated promise reports a new start of that log: the requested entries exist only in its snapshot.
      this.#best = { from, promise }
    } else {
      return null
    }
    return this.#recover(chosen, out)
  }

  /** Receives a part of the best acceptor's log. */
  onFetched(from: ReplicaId, message: Fetched, out: Effects): Recovery | null {
    const best = this.#best
    if (best === null || from !== best.from || message.ballot !== this.ballot) return null
    if (message.after !== this.#base + this.#fetched.length) return null
    this.#ticksIdle = 0
    for (const entry of message.entries) this.#fetched.push(entry)
    if (this.#base + this.#fetched.length < best.promise.lastSlot) {
      this.#fetch(best.from, out)
      return null
    }
    this.#acceptor.switchTo(this.ballot, this.#base, this.#fetched, out)
    return this.#found(best.promise)
  }

  /** The snapshot requested by `needsSnapshot` is installed. */
  onSnapshot(chosen: Slot, out: Effects): Recovery | null {
    if (this.#best === null) return null
    this.#ticksIdle = 0
    this.#needsSnapshot = false
    this.#fetched = []
    return this.#recover(chosen, out)
  }

  #recover(chosen: Slot, out: Effects): Recovery | null {
    const best = this.#best
    assert(best !== null, 'the best promise is known before the log is recovered')
    const { promise } = best
    if (best.from === this.#self) {
      this.#acceptor.switchTo(this.ballot, this.#acceptor.log.end, [], out)
      return this.#found(promise)
    }
    // Two logs of the same ballot are prefixes of one log. Otherwise only the chosen entries are known to be common.
    const isSameLog = promise.logBallot === this.#acceptor.logBallot
    this.#base = isSameLog ? slotOf(Math.min(this.#acceptor.log.end, promise.lastSlot)) : chosen
    if (this.#base < promise.startSlot) {
      if (this.#needsSnapshot) return null
      this.#needsSnapshot = true
      out.events.push({ kind: 'needsSnapshot', from: best.from })
      return null
    }
    if (this.#base >= promise.lastSlot) {
      this.#acceptor.switchTo(this.ballot, slotOf(Math.max(this.#base, promise.lastSlot)), [], out)
      return this.#found(promise)
    }
    this.#fetch(best.from, out)
    return null
  }

  #fetch(from: ReplicaId, out: Effects): void {
    const after = slotOf(this.#base + this.#fetched.length)
    out.sendNow.push({ to: from, message: { kind: 'fetch', ballot: this.ballot, after } })
  }

  #found(promise: PromiseMade): Recovery {
    let chosen = NO_SLOT
    for (const { chosenSlot, isVoting } of this.#promises.values()) {
      if (isVoting && chosenSlot > chosen) chosen = chosenSlot
    }
    const lastSlot = this.#acceptor.log.end
    // A higher chosen slot proves that voters lost data. Without this limit, the next entries would count as chosen.
    return { logBallot: promise.logBallot, lastSlot, chosenSlot: slotOf(Math.min(chosen, lastSlot)) }
  }

  #bestPromise(): { from: ReplicaId; promise: PromiseMade } {
    let best: { from: ReplicaId; promise: PromiseMade } | null = null
    for (const [from, promise] of this.#promises) {
      if (!promise.isVoting || bitOf(this.#quorum, from) === 0) continue
      const order = best === null ? 1 : comparePromises(promise, best.promise)
      if (order > 0 || (order === 0 && from === this.#self)) best = { from, promise }
    }
    assert(best !== null, 'a quorum has at least one member')
    return best
  }
}

/** Positive when `a` has the better log to continue: by log ballot, then by length. */
export function comparePromises(
  a: { readonly logBallot: Ballot; readonly lastSlot: Slot },
  b: { readonly logBallot: Ballot; readonly lastSlot: Slot },
): number {
  return a.logBallot - b.logBallot || a.lastSlot - b.lastSlot
}
