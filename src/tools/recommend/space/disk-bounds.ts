/** Limits for knobs and a starting point, derived from disk measurements. */
import type { DiskFigures } from '../../../harness/measure/machine/disk-probe.ts'
import type { Configuration } from './configuration-space.ts'
import type { KnobRange } from './knob-range.ts'
import type { SearchDimension, SearchSpace } from './search-space.ts'

/** Upper limit of the delay, in sync durations; a longer delay brings nothing that the next flush would not have. */
const SYNCS_MAX = 4
/** A folder is worth a trial when its sync takes less than this share of the current one. */
const FASTER = 0.8

/** Median duration of a single sync, in milliseconds. */
export function syncMsOf({ alone }: DiskFigures): number {
  return (alone.syncUs.p50 ?? 0) / 1_000
}

/**
 * Adapts the usual range of flush delays to the disk. A delay shorter than a sync collects no more writes than arrive during the previous
 * sync anyway, so it is not drawn at random. A slow disk also allows longer delays. The values of the starting configuration stay in the
 * range.
 *
 * @param disks possible folders for the log; empty when nothing is known
 * @param emulatedMs the time of a sync in the hardware profile
 */
export function boundedByDisk(space: SearchSpace, disks: readonly DiskFigures[], emulatedMs = 0): SearchSpace {
  if (disks.length === 0) return space
  // When the search chooses the folder, the range has to suit every disk.
  const syncMs = Math.max(emulatedMs, Math.min(...disks.map(syncMsOf)))
  const slowestMs = Math.max(emulatedMs, ...disks.map(syncMsOf))
  const dimensions = space.dimensions.map((dimension) =>
    dimension.knob.delaysSyncs === true
      ? { ...dimension, range: waiting(dimension, Math.ceil(syncMs), Math.ceil(SYNCS_MAX * slowestMs)) }
      : dimension,
  )
  return { ...space, dimensions }
}

function waiting({ range, start, fallback }: SearchDimension, least: number, most: number): KnobRange {
  if (range.kind !== 'whole') return range
  const { usual } = range
  // 0 is a special value outside the numeric range.
  const had = [start, fallback].map(Number).filter((value) => value > 0)
  const high = Math.max(usual.high, most)
  const low = Math.min(Math.max(usual.low, least), high)
  return {
    ...range,
    usual: { low, high },
    // Includes the values of the starting file.
    low: Math.min(low, ...had),
    high: Math.max(range.high, high),
  }
}

/** The start with its log in the clearly fastest folder; null when it is there already or no folder is clearly faster. */
export function fasterLog(start: Configuration, disks: readonly DiskFigures[]): Configuration | null {
  const own = disks.find(({ folder }) => folder === start.get('dataLogDir'))
  const [fastest] = disks.toSorted((one, other) => syncMsOf(one) - syncMsOf(other))
  if (own === undefined || fastest === undefined || syncMsOf(fastest) >= FASTER * syncMsOf(own)) return null
  return new Map([...start, ['dataLogDir', fastest.folder]])
}
