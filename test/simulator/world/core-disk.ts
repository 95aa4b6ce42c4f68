import { assert, unreachable } from '../../../src/base/kernel/assert.ts'
import { NO_BALLOT, type Ballot } from '../../../src/engine/paxos/ballot.ts'
import type { RecoveredState } from '../../../src/engine/paxos/acceptor.ts'
import type { PersistRecord } from '../../../src/engine/paxos/effects.ts'
import { slotOf, type Entry } from '../../../src/engine/paxos/entry.ts'

export interface CoreSnapshot {
  readonly slot: number
  readonly state: number
}

/** State of the smallest possible state machine: a hash that depends on the whole history. */
export const EMPTY_STATE = 0x811c9dc5

/** @param value null for an entry without a command */
export function stateAfter(state: number, value: string | null): number {
  let hash = Math.imul(state ^ (value === null ? 1 : 2), 0x01000193)
  for (const character of value ?? '') hash = Math.imul(hash ^ (character.codePointAt(0) ?? 0), 0x01000193)
  return hash
}

/**
 * The disk of a core replica: the effect of all durable records, updated at once so that checkers can read it at any
 * time. It is written from the documentation of the records and shares no code with the replica.
 */
export class CoreDisk {
  snapshot: CoreSnapshot = { slot: 0, state: EMPTY_STATE }
  promised: Ballot = NO_BALLOT
  logBallot: Ballot = NO_BALLOT
  /** Flag of a new ensemble: a replica with an empty disk and this flag may vote. */
  isInitial = true
  /** Number of times the disk was wiped. */
  generation = 0
  #hasVoteRecord = false
  #hint = 0
  #end = 0
  readonly #entries = new Map<number, Entry>()
  #staged = new Map<number, Entry>()

  get end(): number {
    return Math.max(this.#end, this.snapshot.slot)
  }

  /** False for a voter that lost its disk and crashed before it had recovered. */
  get hasVote(): boolean {
    return this.isInitial || this.#hasVoteRecord || this.logBallot !== NO_BALLOT
  }

  append(record: PersistRecord): void {
    switch (record.kind) {
      case 'vote':
        this.#hasVoteRecord = true
        break
      case 'promise':
        assert(record.ballot >= this.promised, 'promises on disk must increase')
        this.promised = record.ballot
        this.#staged = new Map()
        break
      case 'accept':
        this.#accept(record.slot, record.entry)
        break
      case 'stage':
        this.#staged.set(record.slot, record.entry)
        break
      case 'switch':
        this.#switch(record.ballot, record.base, record.lastSlot)
        break
      case 'chosen':
        this.#hint = Math.max(this.#hint, record.slot)
        break
      default:
        unreachable(record, 'CoreDisk.append')
    }
  }

  /** Durable in one step. Entries covered by the snapshot are removed. */
  saveSnapshot(snapshot: CoreSnapshot): void {
    if (snapshot.slot <= this.snapshot.slot) return
    this.snapshot = snapshot
    for (const slot of this.#entries.keys()) if (slot <= snapshot.slot) this.#entries.delete(slot)
  }

  /** The entry of a slot after the snapshot. */
  entryAt(slot: number): Entry | undefined {
    return slot <= this.#end ? this.#entries.get(slot) : undefined
  }

  wipe(): void {
    this.snapshot = { slot: 0, state: EMPTY_STATE }
    this.promised = NO_BALLOT
    this.logBallot = NO_BALLOT
    this.isInitial = false
    this.#hasVoteRecord = false
    this.generation++
    this.#hint = 0
    this.#end = 0
    this.#entries.clear()
    this.#staged.clear()
  }

  recover(): RecoveredState {
    const entries: Entry[] = []
    for (let slot = this.snapshot.slot + 1; slot <= this.#end; slot++) {
      const entry = this.#entries.get(slot)
      assert(entry !== undefined, 'the log on disk must have no gaps')
      entries.push(entry)
    }
    return {
      promised: this.promised,
      logBallot: this.logBallot,
      startSlot: slotOf(this.snapshot.slot),
      entries,
      chosenSlot: slotOf(Math.max(this.snapshot.slot, Math.min(this.#hint, this.end))),
    }
  }

  /** A snapshot may become durable before older records. Slots that it covers may therefore leave a gap. */
  #accept(slot: number, entry: Entry): void {
    const joinsSnapshot = this.#end <= this.snapshot.slot && slot === this.snapshot.slot + 1
    assert(
      slot === this.#end + 1 || joinsSnapshot || slot <= this.snapshot.slot,
      'accepted slots on disk must have no gaps',
    )
    if (slot > this.snapshot.slot) this.#entries.set(slot, entry)
    this.#end = slot
  }

  #switch(ballot: Ballot, base: number, lastSlot: number): void {
    if (ballot > this.promised) this.promised = ballot
    for (let slot = base + 1; slot <= this.#end; slot++) this.#entries.delete(slot)
    for (let slot = base + 1; slot <= lastSlot; slot++) {
      const entry = this.#staged.get(slot)
      assert(entry !== undefined || slot <= this.snapshot.slot, 'a log switch needs all of its entries staged')
      if (entry !== undefined) this.#entries.set(slot, entry)
    }
    this.#end = lastSlot
    this.#staged = new Map()
    this.logBallot = ballot
  }
}
