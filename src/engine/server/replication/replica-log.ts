import { assert, unreachable } from '../../../base/kernel/assert.ts'
import { ByteReader, ByteWriter } from '../../../base/kernel/bytes.ts'
import { ZktuneError } from '../../../base/kernel/errors.ts'
import { NOTHING_RECOVERED } from '../../paxos/acceptor.ts'
import type { RecoveredState } from '../../paxos/acceptor.ts'
import type { Ballot } from '../../paxos/ballot.ts'
import { NO_BALLOT } from '../../paxos/ballot.ts'
import type { PersistRecord } from '../../paxos/effects.ts'
import type { Entry, Slot } from '../../paxos/entry.ts'
import { NO_SLOT, slotOf } from '../../paxos/entry.ts'
import type { WriteAheadLog } from '../../storage/write-ahead-log.ts'
import type { LogRecord } from '../../storage/log-recovery.ts'
import { usesZxid } from '../../tree/command.ts'

/*
 * The format of the consensus core's records in the write-ahead log. The mark of a record is the highest slot that it
 * refers to, so that a segment can be deleted once a snapshot covers it. Payloads:
 *
 *   promise       ballot                  accept, stage    the command's bytes; empty for an opening
 *   log ballot    ballot                  switch           ballot, base, last slot      (64-bit floats)
 *   chosen        slot                    vote             empty
 *   installed     slot
 */
const TYPE = {
  promise: 1,
  logBallot: 2,
  acceptCommand: 3,
  acceptOpening: 4,
  stageCommand: 5,
  stageOpening: 6,
  switch: 7,
  chosen: 8,
  vote: 9,
  installed: 10,
} as const

const NOTHING = Buffer.alloc(0)
const scratch = new ByteWriter(1024)

/** Appends a record of the consensus core to the log's current group. */
export function appendRecord(log: WriteAheadLog, record: PersistRecord): void {
  switch (record.kind) {
    case 'accept':
      return log.append(
        record.entry.kind === 'command' ? TYPE.acceptCommand : TYPE.acceptOpening,
        record.slot,
        record.entry.payload,
      )
    case 'stage':
      return log.append(
        record.entry.kind === 'command' ? TYPE.stageCommand : TYPE.stageOpening,
        record.slot,
        record.entry.payload,
      )
    case 'vote':
      return log.append(TYPE.vote, 0, NOTHING)
    case 'promise':
      return log.append(TYPE.promise, 0, scratch.float64(record.ballot).take())
    case 'switch':
      return log.append(
        TYPE.switch,
        record.lastSlot,
        scratch.float64(record.ballot).float64(record.base).float64(record.lastSlot).take(),
      )
    case 'chosen':
      return log.append(TYPE.chosen, 0, scratch.float64(record.slot).take())
    default:
      unreachable(record, 'appendRecord')
  }
}

/** The state that the next segment must repeat. */
interface Preamble {
  readonly promised: Ballot
  readonly logBallot: Ballot
  readonly isVoting: boolean
}

/**
 * The first records of each segment. Because of them, purging older segments loses neither the promise nor the log's
 * ballot.
 */
export function preambleOf({ promised, logBallot, isVoting }: Preamble): LogRecord[] {
  return [
    ...(isVoting ? [{ type: TYPE.vote, mark: 0, payload: NOTHING }] : []),
    { type: TYPE.promise, mark: 0, payload: scratch.float64(promised).take() },
    { type: TYPE.logBallot, mark: 0, payload: scratch.float64(logBallot).take() },
  ]
}

/**
 * Follows the preamble after a snapshot was received from a peer. Older segments may have entries of a replaced ballot
 * up to its slot. Without this record, they could be combined with the later entries if the snapshot is ever damaged.
 */
export function installedRecord(slot: Slot): LogRecord {
  return { type: TYPE.installed, mark: slot, payload: scratch.float64(slot).take() }
}

/**
 * Selects the records that `recoverReplica` needs in addition to a snapshot. Entries up to the snapshot's slot are
 * contained in it.
 */
export function neededAfter(snapshotSlot: Slot): (type: number, mark: number) => boolean {
  return (type, mark) => mark > snapshotSlot || (type !== TYPE.acceptCommand && type !== TYPE.acceptOpening)
}

/** Stand for the bytes of a command in `outlineOf`. */
const ANY_COMMAND = Buffer.from('command')
export const CONFIGURE_COMMAND = Buffer.from('configure')

/**
 * A copy of a record for `recoverReplica` that does not keep the bytes of a command, so that a check of a large log needs
 * little memory.
 *
 * @param record its payload may be a view
 */
export function outlineOf({ type, mark, payload }: LogRecord): LogRecord {
  const isCommand = type === TYPE.acceptCommand || type === TYPE.stageCommand
  if (!isCommand) return { type, mark, payload: Buffer.from(payload) }
  return { type, mark, payload: usesZxid(payload) ? ANY_COMMAND : CONFIGURE_COMMAND }
}

/** @returns the command in a record; null for another record */
export function commandIn({ type, payload }: Pick<LogRecord, 'type' | 'payload'>): Buffer | null {
  return type === TYPE.acceptCommand || type === TYPE.stageCommand ? payload : null
}

export interface RecoveredReplica extends RecoveredState {
  /**
   * The log exists, but the state that it continues from is missing. Only the promise in the log is valid then, and the
   * server must recover as if it had lost its disk.
   */
  readonly lacksState: boolean
  /** False if the records belong to a voter that lost its disk and had not yet received a complete log. */
  readonly hasVote: boolean
}

/**
 * Restores the state of the consensus core at its last record.
 *
 *
 * @param records all records that were read from the log, in order
 *
 * @param snapshotSlot the last slot of the snapshot; 0 without one
 *
 * @param where the log's folder, for errors
 *
 * @param mayLackState whether the state before the log may be missing if there is no snapshot
 *
 * @throws ZktuneError DamagedFile if there is a gap between snapshot and log
 */
export function recoverReplica(
  records: readonly LogRecord[],
  snapshotSlot: Slot,
  where: string,
  mayLackState = false,
): RecoveredReplica {
  const replay = new Replay(snapshotSlot, where, mayLackState && snapshotSlot === NO_SLOT)
  for (const record of records) replay.take(record)
  return replay.finish()
}

class Replay {
  readonly #snapshotSlot: Slot
  readonly #where: string
  readonly #mayLackState: boolean
  #promised = NO_BALLOT
  #logBallot = NO_BALLOT
  #hasVote = false
  /** The log has the slots in (first, first + entries.length]. */
  #first: number | null = null
  #entries: Entry[] = []
  readonly #staged = new Map<number, Entry>()
  #chosen: Slot = NO_SLOT

  constructor(snapshotSlot: Slot, where: string, mayLackState: boolean) {
    this.#snapshotSlot = snapshotSlot
    this.#where = where
    this.#mayLackState = mayLackState
  }

  take({ type, mark, payload }: LogRecord): void {
    const from = new ByteReader(payload)
    switch (type) {
      case TYPE.vote:
        this.#hasVote = true
        return
      case TYPE.promise:
        this.#promised = maxBallot(this.#promised, from.float64('promise') as Ballot)
        return
      case TYPE.logBallot:
        this.#logBallot = maxBallot(this.#logBallot, from.float64('logBallot') as Ballot)
        return
      case TYPE.acceptCommand:
        return this.#accept(mark, { kind: 'command', payload })
      case TYPE.acceptOpening:
        return this.#accept(mark, { kind: 'opening', payload })
      case TYPE.stageCommand:
        this.#staged.set(mark, { kind: 'command', payload })
        return
      case TYPE.stageOpening:
        this.#staged.set(mark, { kind: 'opening', payload })
        return
      case TYPE.switch:
        return this.#switch(from.float64('ballot') as Ballot, from.float64('base'), from.float64('lastSlot'))
      case TYPE.installed:
        return this.#install(from.float64('slot'))
      case TYPE.chosen:
        this.#chosen = slotOf(Math.max(this.#chosen, from.float64('chosen')))
        return
      default:
        throw this.#damaged(`a record has unknown type ${type}`)
    }
  }

  finish(): RecoveredReplica {
    const first = this.#first ?? this.#snapshotSlot
    const start = this.#snapshotSlot
    if (first > start && this.#mayLackState) {
      return {
        ...NOTHING_RECOVERED,
        promised: maxBallot(this.#promised, this.#logBallot),
        lacksState: true,
        hasVote: false,
      }
    }
    if (first > start) {
      throw this.#damaged(`the log begins after slot ${first}, but the newest intact snapshot ends at slot ${start}`)
    }
    const entries = this.#entries.slice(start - first)
    const end = start + entries.length
    return {
      promised: this.#promised,
      logBallot: this.#logBallot,
      startSlot: start,
      entries,
      chosenSlot: slotOf(Math.min(Math.max(this.#chosen, start), end)),
      lacksState: false,
      hasVote: this.#hasVote || this.#logBallot !== NO_BALLOT,
    }
  }

  get #end(): number | null {
    return this.#first === null ? null : this.#first + this.#entries.length
  }

  #accept(slot: number, entry: Entry): void {
    this.#joinAt(slot - 1)
    this.#entries.push(entry)
  }

  #switch(ballot: Ballot, base: number, lastSlot: number): void {
    if (this.#first === null || base < this.#first) {
      this.#first = base
      this.#entries = []
    } else {
      const end = this.#first + this.#entries.length
      if (base < end) this.#entries.length = base - this.#first
      else this.#joinAt(base)
    }
    for (let slot = base + 1; slot <= lastSlot; slot++) {
      const entry = this.#staged.get(slot)
      if (entry === undefined) throw this.#damaged(`slot ${slot} is missing in the log of a new ballot`)
      this.#entries.push(entry)
    }
    this.#staged.clear()
    this.#logBallot = ballot
    this.#promised = maxBallot(this.#promised, ballot)
  }

  /** Continues from a snapshot and keeps the accepted entries after it. */
  #install(slot: number): void {
    const behind = this.#first === null || slot < this.#first ? [] : this.#entries.slice(slot - this.#first)
    this.#first = slot
    this.#entries = behind
  }

  /** Prepares for an entry after `slot`. A gap is valid only if a snapshot covers it. */
  #joinAt(slot: number): void {
    const end = this.#end
    if (end === slot) return
    if (end !== null && (slot < end || (slot > this.#snapshotSlot && !this.#mayLackState))) {
      throw this.#damaged(`slot ${slot + 1} follows slot ${end}`)
    }
    this.#first = slot
    this.#entries = []
  }

  #damaged(what: string): ZktuneError {
    return new ZktuneError('DamagedFile', {
      where: this.#where,
      what,
      mend: 'Move this server\'s "zktune-1" folders away and restart it. It restores its state from the other servers if they have a majority.',
    })
  }
}

function maxBallot(a: Ballot, b: Ballot): Ballot {
  assert(Number.isSafeInteger(b), 'a ballot on disk is an integer')
  return a > b ? a : b
}
