/** `snapCount` trades the bytes of snapshots for a longer log, which each restart replays and each election reads. */
import { diskUse, type WrittenData } from './disk-use.ts'
import { type LogSpeed, type SnapshotLimits, meanLogTransactions, fullLogTransactions } from './snapshot-model.ts'

interface SnapCountEffect {
  readonly snapCount: number
  readonly writtenBytesPerDay: number
  /** The time between two snapshots, as a multiple of today's. */
  readonly intervalFactor: number
  /** In addition to today's, at a random moment. */
  readonly restartMs: number
  readonly electionMs: number
}

const ROUND_COUNTS = [50, 100, 200, 300, 400, 500, 750, 1_000, 1_500, 2_000].map((thousands) => 1_000 * thousands)
/** The other servers cover a restart, but all clients wait for an election. */
const ADDED_MS_MAX = { restart: 5_000, election: 1_000 } as const
/** The rest of the possible saving would need a much longer log. */
const SHARE_OF_SAVING = 0.85

/**
 * The lowest round value with most of the saving that the time of a replay allows.
 *
 * @param hasRoom whether the volumes hold the logs of a value
 * @returns `allowed` has the higher values in rising order. `chosen` is null if no higher value is within the limits
 */
export function snapCountFor(
  data: WrittenData,
  limits: SnapshotLimits,
  speed: LogSpeed,
  hasRoom: (snapCount: number) => boolean,
): {
  readonly today: SnapCountEffect
  readonly chosen: SnapCountEffect | null
  readonly allowed: readonly SnapCountEffect[]
} {
  const logOf = (snapCount: number): number => meanLogTransactions(data.transactionBytes, { ...limits, snapCount })
  const effectOf = (snapCount: number): SnapCountEffect => {
    const added = logOf(snapCount) - logOf(limits.snapCount)
    const { writtenBytesPerDay } = diskUse(data, { ...limits, snapCount, snapRetainCount: 0, purgeIntervalMs: 0 })
    const intervalFactor =
      fullLogTransactions(data.transactionBytes, { ...limits, snapCount }) /
      fullLogTransactions(data.transactionBytes, limits)
    return {
      snapCount,
      writtenBytesPerDay,
      intervalFactor,
      restartMs: added * speed.restartMs,
      electionMs: added * speed.electionMs,
    }
  }
  const today = effectOf(limits.snapCount)
  const allowed = ROUND_COUNTS.filter((count) => count > limits.snapCount && hasRoom(count))
    .map(effectOf)
    .filter(({ restartMs, electionMs }) => restartMs <= ADDED_MS_MAX.restart && electionMs <= ADDED_MS_MAX.election)
  const savingOf = (effect: SnapCountEffect): number => today.writtenBytesPerDay - effect.writtenBytesPerDay
  const most = Math.max(...allowed.map(savingOf))
  return { today, allowed, chosen: allowed.find((effect) => savingOf(effect) >= SHARE_OF_SAVING * most) ?? null }
}
