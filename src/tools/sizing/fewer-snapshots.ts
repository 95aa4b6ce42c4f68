/** Calculates how often a large tree is written, and what a higher `snapCount` would save and cost. */
import { GIB } from '../../base/kernel/units.ts'
import { defaultNumber } from '../../config/catalogue/catalogue.ts'
import { diskDemand, snapshotLimitsIn, writtenDataIn } from '../../advice/sizing/demand.ts'
import { fullLogTransactions } from '../../advice/sizing/disk-use.ts'
import { DISK_SHARE_FULL } from '../../advice/sizing/disk.ts'
import { LOG_VOLUME_KEY, VOLUME_KEY, withValues } from '../../advice/sizing/provision.ts'
import { keptBytesOn } from '../../advice/sizing/room.ts'
import { assumedLogSpeed, snapCountFor } from '../../advice/sizing/snap-count.ts'
import { LARGE_SNAPSHOT_BYTES } from '../../plan/model/planned-cycle.ts'
import type { Sizing } from './sizing.ts'

interface SnapshotPace extends Omit<ReturnType<typeof snapCountFor>, 'allowed'> {
  readonly snapshotBytes: number
  readonly intervalMs: number
  /** A server skips a snapshot while the previous one is running, so it would write fewer than calculated. */
  readonly isTooFrequent: boolean
}

/** Plain servers on two cores wrote 60 to 150 MB/s. */
const SNAPSHOT_BYTES_PER_MS = 100_000
/** With snapshots this rare, a higher `snapCount` saves too little to mention. */
const RARE_MS = 15 * 60_000

/** @returns null for a small tree, and without a write rate. `chosen` is also null if it is not worth a sentence */
export function snapshotPaceOf(sizing: Sizing): SnapshotPace | null {
  const { production, recommended } = sizing
  const data = { ...writtenDataIn(production), snapshotBytes: diskDemand(production, recommended).snapshotBytes }
  if (data.snapshotBytes < LARGE_SNAPSHOT_BYTES || data.transactionsPerSecond === 0) return null
  const limits = snapshotLimitsIn(recommended)
  const intervalMs = (1_000 * fullLogTransactions(data.transactionBytes, limits)) / data.transactionsPerSecond
  const { today, chosen } = snapCountFor(data, limits, assumedLogSpeed(data.transactionBytes), (count) =>
    hasRoomFor(count, sizing),
  )
  // A value below the default has its own advice.
  const isWorthMentioning = intervalMs < RARE_MS && limits.snapCount >= defaultNumber('snapCount')
  const isTooFrequent = intervalMs < data.snapshotBytes / SNAPSHOT_BYTES_PER_MS
  return {
    snapshotBytes: data.snapshotBytes,
    intervalMs,
    isTooFrequent,
    today,
    chosen: isWorthMentioning ? chosen : null,
  }
}

/** Whether the volumes hold the logs of this `snapCount`. */
export function hasRoomFor(snapCount: number, { production, recommended }: Sizing): boolean {
  const changed = withValues(recommended, { snapCount })
  return ([VOLUME_KEY, LOG_VOLUME_KEY] as const).every((key) => {
    const roomBytes = DISK_SHARE_FULL * GIB * (recommended.values[key] ?? Infinity)
    return (keptBytesOn(key, production, changed) ?? 0) <= roomBytes
  })
}
