/** Decides whether a starting server may vote. A voter that lost data must not vote as if it were new. */
import { ballotOf, NO_BALLOT } from '../../paxos/ballot.ts'
import type { Ballot } from '../../paxos/ballot.ts'
import type { LogPosition } from '../../storage/watermark.ts'
import type { RecoveredReplica } from './replica-log.ts'

export interface StartFacts {
  readonly isObserver: boolean
  readonly voterCount: number
  readonly isLogEmpty: boolean
  readonly hasInitializeFlag: boolean
  readonly logEnd: LogPosition
  /** The position in the watermark file; null if unknown. */
  readonly watermark: LogPosition | null
  /** The watermark records a loss of data, and the server has not received a complete log since. */
  readonly wasRecovering: boolean
}

/** `missing` describes lost data, for a message. */
type StartDecision =
  | { readonly kind: 'refuse'; readonly missing: string }
  | {
      readonly kind: 'start'
      readonly missing: string | null
      /** The server belongs to a new ensemble and must write its first log record. */
      readonly isNew: boolean
      readonly watermark: 'keep' | 'accept' | 'begin-recovery'
      /** `if-logged`: only if the log shows that it is complete, see `RecoveredReplica.hasVote`. */
      readonly vote: 'yes' | 'if-logged' | 'no'
    }

export function voteAtStart(facts: StartFacts): StartDecision {
  const { isObserver, voterCount } = facts
  if (facts.isLogEmpty && facts.hasInitializeFlag) {
    const watermark = facts.watermark === null ? 'keep' : 'accept'
    return { kind: 'start', missing: null, isNew: true, watermark, vote: 'yes' }
  }
  const missing = missingData(facts.watermark, facts.logEnd)
  const start = { kind: 'start', missing, isNew: false } as const
  // No quorum counts an observer, so its acceptor needs no restriction.
  if (isObserver) return { ...start, watermark: missing === null ? 'keep' : 'accept', vote: 'yes' }
  // The only voter has no peer to copy from, and none to which a forgotten vote could matter.
  if (voterCount === 1)
    return missing === null ? { ...start, watermark: 'keep', vote: 'yes' } : { kind: 'refuse', missing }
  if (missing !== null) return { ...start, watermark: 'begin-recovery', vote: 'no' }
  return { ...start, watermark: 'keep', vote: facts.wasRecovering ? 'no' : 'if-logged' }
}

/**
 * @param stored the position in the watermark file; null if unknown
 * @param end the end of the log
 * @returns what is missing, for a message; null if nothing is
 */
export function missingData(stored: LogPosition | null, end: LogPosition): string | null {
  if (stored === null || end.group >= stored.group) return null
  const log = end.group === 0 ? 'the log is empty' : `the log ends at slot ${end.slot} in segment ${end.segment}`
  return `acknowledged data is missing: ${log}, but it was synced up to slot ${stored.slot} in segment ${stored.segment}`
}

/**
 * The state of a voter that lost a part of its log. It keeps what it knows to be chosen. The rest may lack entries, and
 * a promise may be missing too, so it continues like a voter that lost its disk (docs/contributing/decisions.md).
 */
export function withoutVote(recovered: RecoveredReplica, self: number): RecoveredReplica {
  const { startSlot, chosenSlot, entries, promised, logBallot } = recovered
  return {
    ...recovered,
    // Above zero, so that peers do not take this server for a new one.
    promised: Math.max(promised, logBallot, ballotOf(1, self)) as Ballot,
    logBallot: NO_BALLOT,
    entries: entries.slice(0, chosenSlot - startSlot),
    hasVote: false,
  }
}
