/** How much one server writes to its disk, and how much of that stays there. */
import { DAY_MS } from '../../base/kernel/units.ts'

export interface WrittenData {
  readonly transactionsPerSecond: number
  /** Mean size in the log. */
  readonly transactionBytes: number
  readonly snapshotBytes: number
  /** A server skips a snapshot while it writes the previous one. Absent: unknown. */
  readonly snapshotMs?: number
}

export interface SnapshotLimits {
  readonly snapCount: number
  /** Null: no limit. */
  readonly snapSizeLimitBytes: number | null
  /** Apache compares the limit with the size of the files, which grow in these steps. Absent or 0: the data counts. */
  readonly preAllocSizeBytes?: number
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

/** Number of evenly spaced values that stand for the random size limit. */
const DRAWS = 128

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

/** The mean number of transactions from one snapshot to the next. */
export function fullLogTransactions(transactionBytes: number, limits: SnapshotLimits): number {
  return meanPowerOfLog(1, transactionBytes, limits)
}

/** The mean number of transactions since the last snapshot, at a random moment. A long log is the current one for longer. */
export function meanLogTransactions(transactionBytes: number, limits: SnapshotLimits): number {
  return meanPowerOfLog(2, transactionBytes, limits) / (2 * meanPowerOfLog(1, transactionBytes, limits))
}

/**
 * The mean of a power of the length of a full log. A server draws each limit from its upper half, and the first one that it reaches
 * ends the log. Source: SyncRequestProcessor.shouldSnapshot, FileTxnLog.getTotalLogSize.
 */
function meanPowerOfLog(power: 1 | 2, transactionBytes: number, limits: SnapshotLimits): number {
  const { snapCount, snapSizeLimitBytes, preAllocSizeBytes = 0 } = limits
  const half = snapCount / 2
  const endingAt = (most: number): number => {
    if (most <= half) return most ** power
    const byCount = (most ** (power + 1) - half ** (power + 1)) / (power + 1)
    return (byCount + (snapCount - most) * most ** power) / half
  }
  if (snapSizeLimitBytes === null || transactionBytes === 0) return endingAt(snapCount)
  if (snapSizeLimitBytes / 2 - preAllocSizeBytes >= snapCount * transactionBytes) return endingAt(snapCount)
  let sum = 0
  for (let draw = 0; draw < DRAWS; draw++) {
    const limitBytes = (snapSizeLimitBytes / 2) * (1 + (draw + 0.5) / DRAWS)
    const dataBytes = preAllocSizeBytes === 0 ? limitBytes : limitBytes - (limitBytes % preAllocSizeBytes)
    sum += endingAt(Math.min(snapCount, Math.max(1, dataBytes / transactionBytes)))
  }
  return sum / DRAWS
}
