/** The model of the load, from counted requests. */
import {
  NO_NOTIFICATIONS,
  withPossibleWatches,
  type LoadModel,
  type Notifications,
} from '../../plan/workload/load/load-model.ts'
import { loadBytes, valueBytesMax } from '../../plan/workload/load/load-bytes.ts'
import { OWN_PATH_BYTES } from '../../plan/workload/load/own-znodes.ts'
import { weightIn, type Mix } from '../../plan/workload/load/split-mix.ts'
import type { ValueSizes } from '../../plan/model/plan.ts'
import { largestBytes, meanBytes } from '../../plan/workload/value-sizes.ts'
import type { RequestStatistics } from './request-statistics.ts'
import type { SizeCounts } from './size-counts.ts'
import type { WatchTotals } from './watch-counts.ts'

export interface CountedLoad {
  readonly requests: RequestStatistics
  /** Share of reads to add, 0 to below 1, because a log does not show them. */
  readonly readShare: number
  /** Null: unknown. */
  readonly watches: WatchTotals | null
}

/** A smaller part of the writes cannot make up for the size of the others. */
const BALANCING_SHARE_MIN = 0.05
/** The sizes of the values stay as counted if that changes a write by less. */
const SIZE_ERROR = { share: 0.1, bytes: OWN_PATH_BYTES }

export function learnedLoad(
  { requests, readShare, watches }: CountedLoad,
  seconds: number,
  tree: LoadModel['tree'],
): LoadModel {
  const { changes, reads, counts } = requests
  const { missing } = reads
  const mix = { ...mixOf(counts) }
  const added = (weightIn(mix) * readShare) / (1 - readShare)
  // A read of a missing znode has the same reply, whatever its kind.
  const missingGets = Math.min(mix.get ?? 0, missing.get)
  mix.get = (mix.get ?? 0) - missingGets + added
  mix.children = (mix.children ?? 0) - missing.children
  mix.exists = (mix.exists ?? 0) + missingGets + missing.children
  const notifications = (of: WatchTotals['ofLists'] | undefined): Notifications =>
    of === undefined || of.writes === 0
      ? NO_NOTIFICATIONS
      : { perSecond: of.notifications / seconds, watchers: of.notifications / of.writes }
  const multis = counts.multi ?? 1
  const multiSize = Math.max(1, Math.round(changes.inMultis / multis))
  const possible = withPossibleWatches({
    rates: Object.fromEntries(Object.entries(mix).map(([kind, count]) => [kind, count / seconds])),
    multiSize,
    multiCreates: Math.min(Math.floor(multiSize / 2), Math.round(changes.structuralInMultis / multis / 2)),
    ofLists: notifications(watches?.ofLists),
    ofValues: notifications(watches?.ofValues),
    treeWatchers: 0,
  })
  const { watchedValues, otherValues } = loadBytes(possible, false)
  const written = bandsOf(changes.sizes)
  const canBalance = otherValues > BALANCING_SHARE_MIN * watchedValues
  const watchedSizes = canBalance && watchedValues > 0 ? bandsOf(reads.notifiedSizes) : null
  // The values of the load make up for longer paths, so that the log grows as fast.
  const writtenBytes = (changes.bytes - OWN_PATH_BYTES * changes.count) / seconds
  const values = otherValues + (watchedSizes === null ? watchedValues : 0)
  const otherBytes = Math.max(0, writtenBytes - watchedValues * meanBytes(watchedSizes ?? []))
  return {
    ...possible,
    sessions: Math.max(1, requests.sessionCount),
    sessionTimeoutMs: requests.sessionTimeoutMs,
    tree,
    writeSizes: written && withMean(written, otherBytes / values, multiSize),
    watchedSizes,
    readSizes: bandsOf(reads.otherSizes),
    writtenZnodes: changes.updatedZnodes,
    readZnodes: null,
    missingPerSecond: (missingGets + missing.exists + missing.children) / seconds,
    list: reads.list,
  }
}

function bandsOf(sizes: SizeCounts): readonly ValueSizes[] | null {
  return sizes.count === 0 ? null : sizes.bands()
}

function withMean(sizes: readonly ValueSizes[], bytes: number, multiSize: number): readonly ValueSizes[] {
  const mean = meanBytes(sizes)
  if (Math.abs(bytes - mean) <= SIZE_ERROR.share * mean + SIZE_ERROR.bytes) return sizes
  const most = Math.max(largestBytes(sizes), valueBytesMax(multiSize))
  const moved = (size: number): number =>
    Math.round(bytes < mean ? (size * bytes) / mean : Math.min(most, size + bytes - mean))
  return sizes.map(({ weight, minBytes, maxBytes }) => ({
    weight,
    minBytes: moved(minBytes),
    maxBytes: moved(maxBytes),
  }))
}

/** Numbers of operations by kind. A load deletes as many znodes as it creates, with operations of the same kind. */
export function mixOf(counts: RequestStatistics['counts']): Mix {
  const {
    get = 0,
    exists = 0,
    children = 0,
    sync = 0,
    set = 0,
    multi = 0,
    create = 0,
    ephemeral = 0,
    sequential = 0,
  } = counts
  const created = create + ephemeral + sequential
  const deleted = counts.delete ?? 0
  const withDeletions = (count: number): number => count + (created === 0 ? 0 : (deleted * count) / created)
  return {
    // The operation `sync` of a workload includes a read.
    get: Math.max(0, get - sync),
    exists,
    children,
    sync,
    set,
    multi,
    create: created === 0 ? deleted : withDeletions(create),
    ephemeral: withDeletions(ephemeral),
    sequential: withDeletions(sequential),
    connect: (counts['open-session'] ?? 0) + (counts['close-session'] ?? 0),
  }
}
