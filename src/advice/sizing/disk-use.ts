/** How much one server writes to its disk, and how much of that stays there. */
import { DAY_MS } from '../../base/kernel/units.ts'
import { fullLogTransactions, type SnapshotLimits } from './snapshot-model.ts'

export interface WrittenData {
  readonly transactionsPerSecond: number
  /** Mean size in the log. */
  readonly transactionBytes: number
  readonly snapshotBytes: number
  /** A server skips a snapshot while it writes the previous one. Absent: unknown. */
  readonly snapshotMs?: number
}

interface SnapshotSettings extends SnapshotLimits {
  readonly snapRetainCount: number
  /** 0: never. Null: after each snapshot. */
  readonly purgeIntervalMs: number | null
}

/** Sizes are those of the data, without preallocated space and without the overhead of the file system. */
interface DiskUse {
  readonly snapshotsPerDay: number
  /** Log and snapshots. */
  readonly writtenBytesPerDay: number
  /** Just before a purge; null: nothing is ever purged. */
  readonly spaceBytes: number | null
}

export function diskUse(data: WrittenData, settings: SnapshotSettings): DiskUse {
  const { transactionsPerSecond, transactionBytes, snapshotBytes, snapshotMs = 0 } = data
  const { snapRetainCount, purgeIntervalMs } = settings
  const transactionsPerDay = (transactionsPerSecond * DAY_MS) / 1_000
  const perLog = fullLogTransactions(transactionBytes, settings)
  const transactionsPerSnapshot = perLog * Math.max(1, Math.ceil((transactionsPerSecond * snapshotMs) / 1_000 / perLog))
  const snapshotsPerDay = transactionsPerDay / transactionsPerSnapshot
  const snapshotWithLogBytes = snapshotBytes + transactionsPerSnapshot * transactionBytes
  const writtenBytesPerDay = snapshotsPerDay * snapshotWithLogBytes
  if (purgeIntervalMs === 0) return { snapshotsPerDay, writtenBytesPerDay, spaceBytes: null }
  const sincePurgeBytes = Math.max(snapshotWithLogBytes, (writtenBytesPerDay * (purgeIntervalMs ?? 0)) / DAY_MS)
  return { snapshotsPerDay, writtenBytesPerDay, spaceBytes: snapRetainCount * snapshotWithLogBytes + sincePurgeBytes }
}
