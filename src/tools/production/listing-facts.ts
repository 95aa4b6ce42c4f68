/** The facts about production in the names, sizes and times of a listed data folder. */
import { DAY_MS, MIB } from '../../base/kernel/units.ts'
import { mergedFacts } from '../../config/production/merge.ts'
import { factsFrom, type Fact, type Facts } from '../../config/production/production.ts'
import type { FolderListing, ListedFile } from '../inputs/folder-listing.ts'

/** The time from one file to the next, in one epoch. */
interface Interval {
  readonly writes: number
  readonly ms: number
}

/** Over a shorter time, the rounded times of a listing give no rate. */
const SPAN_PRECISIONS_MIN = 2
/** Apache's default. The last step of a log file is half empty on average. */
const PREALLOCATED_BYTES = 64 * MIB
/** In a shorter log, the empty part hides the size of a write. */
const TELLING_LOG_BYTES = 3 * PREALLOCATED_BYTES
const YEAR_MS = 366 * DAY_MS

export function listingFacts({ file, folders }: FolderListing): Facts {
  return mergedFacts(folders.map((files) => folderFacts(files, file)))
}

/** Sentences about the facts that a listing does not give, or gives only in part. */
export function listingNotes(listing: FolderListing): readonly string[] {
  const { file, folders } = listing
  const { snapshotBytes, writesPerSecond } = listingFacts(listing)
  const isCompressed = folders.some((files) => newestSnapshots(files).some((each) => each.isCompressed))
  return [
    snapshotBytes === undefined &&
      `${file} lists no snapshot, so the size of the tree is unknown. List dataDir/version-2 too.`,
    isCompressed &&
      `Warning: the snapshots in ${file} are compressed, so the tree is larger than they are. Add mntr with --from, or --tree.`,
    writesPerSecond === undefined &&
      `${file} shows no write rate. That needs two snapshots or three logs of one leader, with times that are minutes apart.`,
  ].filter((note) => note !== false)
}

function folderFacts(files: readonly ListedFile[], source: string): Facts {
  const logs = files.filter(({ kind }) => kind === 'log')
  const snapshots = files.filter(({ kind }) => kind === 'snapshot')
  const betweenSnapshots = intervalsOf(snapshots)
  // The time of a log is that of its last write, which the name of the next log tells.
  const logEnds = logs.flatMap((log, index) => {
    const next = logs[index + 1]
    return next?.epoch === log.epoch ? { ...log, counter: next.counter, writes: next.counter - log.counter } : []
  })
  const timed = betweenSnapshots.length > 0 ? betweenSnapshots : intervalsOf(logEnds)
  const seconds = sumOf(timed, ({ ms }) => ms) / 1_000
  const fact = (value: number, basis: Fact['basis'] = 'measured'): Fact | undefined =>
    value > 0 && value < Infinity
      ? {
          value,
          basis,
          source,
          period: { kind: seconds > 0 ? 'interval' : 'moment', seconds: seconds || null, end: null },
        }
      : undefined
  const newest = newestSnapshots(files)
  const long = logEnds.filter(({ bytes }) => bytes >= TELLING_LOG_BYTES)
  const loggedBytes = sumOf(long, ({ bytes }) => bytes - PREALLOCATED_BYTES / 2)
  const snapshotBytes = Math.max(0, ...newest.map(({ bytes }) => bytes))
  const moment = fact(snapshotBytes, newest.some(({ isCompressed }) => isCompressed) ? 'estimated' : 'measured')
  return factsFrom({
    snapshotBytes: moment && { ...moment, period: { kind: 'moment', seconds: null, end: null } },
    writesPerSecond: fact(sumOf(timed, ({ writes }) => writes) / seconds),
    snapshotsPerHour: fact((3_600 * betweenSnapshots.length) / seconds),
    transactionBytes: fact(Math.round(loggedBytes / sumOf(long, ({ writes }) => writes)), 'estimated'),
  })
}

/** The server can still be writing the last one. */
function newestSnapshots(files: readonly ListedFile[]): readonly ListedFile[] {
  return files.filter(({ kind }) => kind === 'snapshot').slice(-2)
}

/** Empty if the times are too close for a rate, as those of copied files are. */
function intervalsOf(files: readonly ListedFile[]): readonly Interval[] {
  // `ls` prints old files with a year in place of the time.
  const { hasYear, precisionMs = Infinity } = files.at(-1)?.time ?? {}
  const intervals = files.flatMap((file, index) => {
    const earlier = files[index - 1]
    if (earlier?.epoch !== file.epoch || earlier.time === null || file.time === null) return []
    if ([earlier.time, file.time].some((time) => time.hasYear !== hasYear || time.precisionMs !== precisionMs))
      return []
    const ms = file.time.ms - earlier.time.ms
    const isNewYear = hasYear === false && ms < -YEAR_MS / 2
    return ms < 0 && !isNewYear ? [] : { writes: file.counter - earlier.counter, ms: isNewYear ? ms + YEAR_MS : ms }
  })
  return sumOf(intervals, ({ ms }) => ms) >= SPAN_PRECISIONS_MIN * precisionMs ? intervals : []
}

function sumOf<Item>(items: readonly Item[], amountOf: (item: Item) => number): number {
  return items.reduce((sum, item) => sum + amountOf(item), 0)
}
