/**
 * A follower that returns. Apache's leader reads the log file that holds the follower's position, and copies all later
 * transactions into its heap, while no write can commit. The follower then holds them too. `snapshotSizeFactor` limits only the
 * files after that one. Source: LearnerHandler.syncFollower, FileTxnIterator.getStorageSize, Learner.syncWithLeader.
 */
import type { Facts } from '../../config/production/production.ts'
import { snapshotBytesIn, snapshotLimitsIn, transactionBytesIn } from './demand.ts'
import { FILE_LIMIT_KEY, serverCount, settingIn, type Provision } from './provision.ts'
import { longestLogTransactions } from './snapshot-model.ts'

/** The longest catch-up from the log. A follower that has missed more gets a snapshot. */
export interface CatchUp {
  /** The data in the largest log file. */
  readonly fileBytes: number
  /** The time in which the leader reads that file. */
  readonly fileReadMs: number
  /** The same with the later files that it may send. The writes of all clients wait for as long. */
  readonly readMs: number
  /** In addition to the live heap. */
  readonly leaderHeapBytes: number
  readonly followerHeapBytes: number
}

/** The objects around each transaction. Plain servers of 3.8 and 3.9 needed up to this much, with values of 100 B and 4 KiB. */
const OBJECT_BYTES = { leader: 150, follower: 350 }
/** Plain servers on two cores were at least this fast. */
const READING = { msPerTransaction: 0.002_5, msPerByte: 0.000_002_5 }
/** A longer wait of the leader's clients is worth smaller log files. */
export const FILE_READ_MAX_MS = 1_000

/** @returns null if no follower catches up from log files */
export function catchUpOf(facts: Facts, provision: Provision): CatchUp | null {
  const factor = settingIn(provision, 'snapshotSizeFactor')
  if (serverCount(provision) === 1 || factor < 0) return null
  const transactionBytes = transactionBytesIn(facts)
  const logBytes = transactionBytes * longestLogTransactions(transactionBytes, snapshotLimitsIn(provision))
  const limitKib = settingIn(provision, FILE_LIMIT_KEY)
  const fileBytes = limitKib > 0 ? Math.min(logBytes, limitKib * 1_024) : logBytes
  // A factor of 0 turns the check off, so the leader sends every log that the purge has kept.
  const allowedBytes =
    factor === 0
      ? settingIn(provision, 'autopurge.snapRetainCount') * logBytes
      : factor * snapshotBytesIn(facts, provision)
  // The check counts preallocated space, so even an empty later file can exceed the allowance.
  const laterBytes = allowedBytes >= settingIn(provision, 'preAllocSize') * 1_024 ? allowedBytes : 0
  const transactions = (fileBytes + laterBytes) / transactionBytes
  const readMsOf = (bytes: number): number =>
    (bytes / transactionBytes) * READING.msPerTransaction + bytes * READING.msPerByte
  return {
    fileBytes,
    fileReadMs: readMsOf(fileBytes),
    readMs: readMsOf(fileBytes + laterBytes),
    leaderHeapBytes: transactions * (transactionBytes + OBJECT_BYTES.leader),
    followerHeapBytes: transactions * (transactionBytes + OBJECT_BYTES.follower),
  }
}

/** Any server can be the leader or the follower. */
export function catchUpHeapBytes(catchUp: CatchUp | null): number {
  return Math.max(catchUp?.leaderHeapBytes ?? 0, catchUp?.followerHeapBytes ?? 0)
}
