/** The known changes that can make data and load fit into a heap or a volume. The prediction judges each, so none has a formula. */
import {
  dailyWriteRate,
  diskDemand,
  snapshotLimitsIn,
  transactionBytesIn,
  treeIn,
  writtenDataIn,
} from '../../advice/sizing/demand.ts'
import { DISK_SHARE_FULL } from '../../advice/sizing/disk.ts'
import { keptBytesOn, volumeKeysOf } from '../../advice/sizing/limits.ts'
import {
  editOf,
  hasFileLimitNearPreallocation,
  startsFileAtEachWrite,
  isCatchUpHarmless,
  smallerLogFiles,
  withBoundedLog,
} from '../../advice/sizing/log-files.ts'
import {
  FILE_LIMIT_KEY,
  knows,
  settingIn,
  withEdits,
  type Provision,
  type SizedSetting,
} from '../../advice/sizing/provision.ts'
import { isWriteSizeKnown } from '../../advice/sizing/size-evidence.ts'
import { snapCountFor } from '../../advice/sizing/snap-count.ts'
import { assumedLogSpeed } from '../../advice/sizing/snapshot-model.ts'
import { GIB } from '../../base/kernel/units.ts'
import { sizeText } from '../../base/text/numbers.ts'
import { defaultNumber } from '../../config/catalogue/catalogue.ts'
import type { ValueChange } from '../../config/deployment/fix.ts'
import type { Facts } from '../../config/production/production.ts'
import type { SizingState } from './advice.ts'
import type { RecordedKey } from '../../config/catalogue/failure-records.ts'

export interface Cure extends CureTerms {
  readonly changes: readonly ValueChange[]
}

interface CureTerms {
  /** The value of `--accept`. */
  readonly name: string
  /** A noun phrase. */
  readonly label: string
  /** Why it helps, in a sentence. */
  readonly why: string
  /** A clause. */
  readonly cost: string
  /** Absent: the user loses nothing that they can have wanted, so it is written without `--accept`. */
  readonly question?: string
  readonly losses?: readonly string[]
  /** Its cost beside those of the others. A search prefers the set with the lowest sum. */
  readonly rank: number
  /** It is offered only in place of more hardware. */
  readonly isLastResort?: true
}

/** A setting without a record of the failures that it can affect does not compile. */
type RecordedEdit = ValueChange & { readonly key: RecordedKey }

interface CureKind extends CureTerms {
  /** Its edits, the preferred ones first; none if it does not apply. */
  readonly optionsFor: (state: SizingState) => readonly (readonly RecordedEdit[])[]
}

export const COMPACT_WATCH_MANAGER = 'org.apache.zookeeper.server.watch.WatchManagerOptimized'

/** Source: ZOOKEEPER-1177. */
export const COMPACT_WATCHES = {
  name: 'compact-watches',
  why: 'This watch manager keeps each watch as one bit.',
  cost: 'addWatch fails with error -5',
  question: 'Are you sure that no client uses persistent or recursive watches, as CuratorCache does?',
  losses: ['persistent-watches'],
} as const

/** Source: ZooKeeperServer.shutdown, which calls fastForwardDataBase in each election. */
export const FEWER_SNAPSHOTS = {
  name: 'fewer-snapshots',
  why: 'Each snapshot writes the whole tree.',
  cost: 'each restart and each election reads a longer log',
  question: 'Is it acceptable that restarts and elections take longer?',
} as const

export const SMALLER_LOG_FILES = {
  name: 'smaller-log-files',
  label: 'a limit on log files',
  why: 'When a follower returns, the leader copies up to a whole log file into its heap, and its clients wait.',
  cost: 'a follower that has missed more than one file gets a whole snapshot',
  rank: 1,
} as const

/** For a change that comes with that limit. */
export const FILE_LIMIT_NOTE =
  'The limit on log files protects the leader when a follower catches up, but more followers need a whole snapshot.'

const SHORTER_LOG: CureTerms = {
  ...SMALLER_LOG_FILES,
  name: 'shorter-log',
  label: 'a lower snapCount',
  cost: 'the servers write snapshots more often, because releases before 3.6 have no other limit on a log file',
  question: 'Can your disks take more snapshots?',
  rank: 3,
}

const SIZE_LIMITS_KIB = [1_048_576, 524_288, 262_144, 131_072, 65_536]
const SIZE_LIMIT_PER_PREALLOCATION = 4

const CURES: readonly CureKind[] = [
  {
    name: 'default-snapshots',
    label: 'the default snapCount',
    why: FEWER_SNAPSHOTS.why,
    cost: FEWER_SNAPSHOTS.cost,
    rank: 1,
    optionsFor: (state) => defaultsOf(['snapCount', 'snapSizeLimitInKb'], 'below', state),
  },
  {
    name: 'shorter-commit-log',
    label: 'the default commitLogCount',
    why: 'Each server keeps its latest writes in the heap.',
    cost: 'a follower that reconnects is more likely to catch up from the log files or a full snapshot',
    question: 'Can you accept that a follower takes longer to catch up?',
    rank: 2,
    optionsFor: (state) => defaultsOf(['commitLogCount'], 'above', state),
  },
  {
    name: 'fewer-kept-snapshots',
    label: 'fewer kept snapshots',
    why: 'The purge keeps more snapshots and logs than by default.',
    cost: 'the next purge deletes the older snapshots and logs',
    question: 'Can your backups do without them?',
    rank: 3,
    optionsFor: (state) => defaultsOf(['autopurge.snapRetainCount'], 'above', state),
  },
  {
    name: 'smaller-logs',
    label: 'a lower snapSizeLimitInKb',
    why: 'The purge keeps the whole log of each kept snapshot, and large writes make these logs long.',
    cost: 'the servers write snapshots more often',
    question: 'Can your disks take more snapshots?',
    rank: 3,
    isLastResort: true,
    optionsFor: lowerSizeLimits,
  },
  { ...FEWER_SNAPSHOTS, label: 'a higher snapCount', rank: 4, optionsFor: higherSnapCounts },
  {
    ...COMPACT_WATCHES,
    label: 'WatchManagerOptimized',
    why: 'WatchManagerOptimized keeps each watch as one bit.',
    rank: 5,
    optionsFor: ({ provision, production }) =>
      production.watches === undefined || provision.hasWatchBitmaps || !knows(provision, 'watchManagerName')
        ? []
        : [[{ key: 'watchManagerName', from: null, to: COMPACT_WATCH_MANAGER }]],
  },
  {
    name: 'g1-collector',
    label: 'G1 instead of ZGC',
    why: 'ZGC needs larger pointers than G1.',
    cost: 'GC pauses grow with the tree',
    question: 'Can your clients tolerate the pauses of G1?',
    losses: ['jvm.collector'],
    rank: 6,
    optionsFor: ({ provision }) => (provision.usesZgc ? [[{ key: 'jvm.collector', from: 'Z', to: 'G1' }]] : []),
  },
]

/** One list for each cure that applies, with its preferred edits first. A longer log comes with a bound on its files. */
export function curesFor(state: SizingState): readonly (readonly Cure[])[] {
  const { production, provision } = state
  return CURES.map(({ optionsFor, ...terms }) =>
    optionsFor(state).flatMap((edits) => {
      const changes = withBoundedLog(edits, production, provision)
      return changes === null ? [] : { ...terms, changes }
    }),
  ).filter((options) => options.length > 0)
}

/** @returns null if a follower that returns does no harm, or if the facts do not tell */
export function logFileCure({ production, today, provision }: SizingState): Cure | null {
  const hasData = (treeIn(production) ?? production.transactionBytes) !== undefined && dailyWriteRate(production) !== 0
  const isHarmful = hasData && !isCatchUpHarmless(production, provision)
  // Two changes can each be right alone, and together put the limit too near to preAllocSize.
  const isNewlyNear = hasFileLimitNearPreallocation(provision) && !hasFileLimitNearPreallocation(today)
  const isEachWriteAFile = hasData && startsFileAtEachWrite(provision)
  const changes = isHarmful || isNewlyNear || isEachWriteAFile ? smallerLogFiles(production, provision) : []
  if (changes.length === 0) return null
  if (!knows(provision, FILE_LIMIT_KEY)) return { ...SHORTER_LOG, changes }
  if (isEachWriteAFile && startsFileAtEachWrite(today))
    return {
      ...SMALLER_LOG_FILES,
      why: 'The limit is not above preAllocSize, so each write starts a new log file.',
      changes,
    }
  if (isNewlyNear || isWriteSizeKnown(production) || !today.hasFiles) return { ...SMALLER_LOG_FILES, changes }
  const question = `Does a write have about ${sizeText(transactionBytesIn(production))}, like an average znode?`
  return { ...SMALLER_LOG_FILES, changes, question }
}

/** Removes the user's values that are on the costly side of their default. */
function defaultsOf(
  keys: readonly (SizedSetting & RecordedKey)[],
  side: 'below' | 'above',
  { provision }: SizingState,
): readonly (readonly RecordedEdit[])[] {
  const costly = keys.filter((key) => {
    const value = settingIn(provision, key)
    const isCostly = side === 'below' ? value > 0 && value < defaultNumber(key) : value > defaultNumber(key)
    return isCostly && provision.ownKeys.includes(key)
  })
  return costly.length === 0 ? [] : [costly.map((key) => editOf(provision, key, null))]
}

/** Apache counts preallocated space against the limit, so `preAllocSize` stays well below it. */
function lowerSizeLimits({ provision }: SizingState): readonly (readonly RecordedEdit[])[] {
  if (!knows(provision, 'snapSizeLimitInKb')) return []
  const { snapSizeLimitBytes } = snapshotLimitsIn(provision)
  return SIZE_LIMITS_KIB.filter((limitKib) => 1_024 * limitKib < (snapSizeLimitBytes ?? Infinity)).map((limitKib) => {
    const stepKib = limitKib / SIZE_LIMIT_PER_PREALLOCATION
    const step = settingIn(provision, 'preAllocSize') > stepKib ? [editOf(provision, 'preAllocSize', stepKib)] : []
    return [editOf(provision, 'snapSizeLimitInKb', limitKib), ...step]
  })
}

function higherSnapCounts({ production, provision, prediction }: SizingState): readonly (readonly RecordedEdit[])[] {
  if (prediction.snapshots === null) return []
  const data = { ...writtenDataIn(production), snapshotBytes: prediction.disk.snapshotBytes }
  const { chosen, allowed } = snapCountFor(
    data,
    snapshotLimitsIn(provision),
    assumedLogSpeed(data.transactionBytes),
    (count) => hasRoomFor(count, production, provision),
  )
  return [...(chosen === null ? [] : [chosen]), ...allowed.filter((each) => each !== chosen)]
    .filter(({ snapCount, intervalFactor }) => intervalFactor > 1 && snapCount >= defaultNumber('snapCount'))
    .map(({ snapCount }) => [editOf(provision, 'snapCount', snapCount)])
}

/** Whether this `snapCount` overfills no volume more than today's value does, and has a harmless catch-up. */
export function hasRoomFor(snapCount: number, facts: Facts, provision: Provision): boolean {
  const edit = editOf(provision, 'snapCount', snapCount)
  if (withBoundedLog([edit], facts, provision)?.some(({ key, to }) => key === edit.key && to === edit.to) !== true)
    return false
  const [today, changed] = [provision, withEdits(provision, [edit])].map((each) => diskDemand(facts, each).kept)
  return volumeKeysOf(provision).every((key) => {
    const roomBytes = DISK_SHARE_FULL * GIB * (provision.values[key] ?? Infinity)
    return (
      keptBytesOn(key, changed ?? null, provision) <= Math.max(roomBytes, keptBytesOn(key, today ?? null, provision))
    )
  })
}

export function isCure(name: string): boolean {
  return [SMALLER_LOG_FILES, SHORTER_LOG, ...CURES].some((cure) => cure.name === name)
}
