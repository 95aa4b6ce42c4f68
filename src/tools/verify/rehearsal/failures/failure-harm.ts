/** Whether the new files come through a failure worse than the old ones. */
import { counted, percent, seconds } from '../../../../base/text/numbers.ts'
import type { FailureName } from '../../../../config/catalogue/failures.ts'
import type { FailureOutcome } from './failure-result.ts'

export interface Harm {
  /** `wait` and `stale-reads` also depend on the other work of this machine. */
  readonly kind: 'breakdown' | 'lost-writes' | 'sessions' | 'stale-reads' | 'wait'
  /** A clause. */
  readonly what: string
}

/** A wait counts if it is longer than this, and this many times as long as before. */
const WAIT = { harmlessMs: 1_000, times: 2 }
/** A lost vote or a connection that finds the queue full is tried again after a second, and a client waits for a whole burst. */
const HARMLESS_WAITS_MS: Readonly<Partial<Record<FailureName, number>>> = {
  'leader-crash': 3_000,
  'write-burst': 3_000,
  'reconnect-storm': 2_000,
  'login-burst': 2_000,
}
/** The leader of Apache ZooKeeper answers `sync` on its own, so a few reads are stale with any settings. */
const STALE = { harmlessReads: 5, harmlessShare: 0.02, times: 4 }

/** @param before null: compares with a flawless outcome @returns the gravest harm; null: none */
export function harmOf(name: FailureName, before: FailureOutcome | null, after: FailureOutcome): Harm | null {
  // The other results of a broken ensemble mean nothing.
  const wasBroken = before !== null && before.breakdown !== null
  if (wasBroken && (before.endedServers > 0 || after.endedServers === 0)) return null
  if (after.breakdown !== null) return { kind: 'breakdown', what: after.breakdown }
  if (after.lostWrites > (before?.lostWrites ?? 0))
    return { kind: 'lost-writes', what: `a server lost ${counted(after.lostWrites, 'acknowledged write')}` }
  if (after.expiredSessions > (before?.expiredSessions ?? 0))
    return { kind: 'sessions', what: `${counted(after.expiredSessions, 'session')} expired` }
  if (after.lostWatches > (before?.lostWatches ?? 0))
    return { kind: 'sessions', what: `${counted(after.lostWatches, 'client')} missed a notification` }
  const was = staleShareOf(before)
  const is = staleShareOf(after)
  if ((after.syncedReads?.stale ?? 0) >= STALE.harmlessReads && is > Math.max(STALE.harmlessShare, STALE.times * was)) {
    const what = `${percent(is, 2)} of the reads after sync missed an acknowledged write`
    return { kind: 'stale-reads', what: before === null ? what : `${what}, instead of ${percent(was, 2)}` }
  }
  const harmlessMs = HARMLESS_WAITS_MS[name] ?? WAIT.harmlessMs
  if (after.longestWaitMs <= Math.max(harmlessMs, WAIT.times * (before?.longestWaitMs ?? 0))) return null
  const what = `a client waited ${seconds(after.longestWaitMs)} s`
  return { kind: 'wait', what: before === null ? what : `${what} instead of ${seconds(before.longestWaitMs)} s` }
}

function staleShareOf(outcome: FailureOutcome | null): number {
  const { all = 0, stale = 0 } = outcome?.syncedReads ?? {}
  return all === 0 ? 0 : stale / all
}
