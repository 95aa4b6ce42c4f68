import { ballotOf, NO_BALLOT } from '../../paxos/ballot.ts'
import type { Ballot } from '../../paxos/ballot.ts'
import type { LogPosition } from '../../storage/watermark.ts'
import type { RecoveredReplica } from './replica-log.ts'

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
