/** A longer log needs a limit on its files, or one follower that returns can stall or kill the leader. See `catch-up`. */
import { MIB } from '../../base/kernel/units.ts'
import { defaultNumber } from '../../config/catalogue/catalogue.ts'
import type { ValueChange } from '../../config/deployment/fix.ts'
import { stated, type Facts } from '../../config/production/production.ts'
import { catchUpHeapBytes, catchUpOf, FILE_READ_MAX_MS } from './catch-up.ts'
import { snapshotLimitsIn, treeIn } from './demand.ts'
import { heapBytesIn, machineMemoryMiB } from './limits.ts'
import { heapFor, heapWithin, isHeapTooSmall, LIVE_SHARE_MAX } from './memory.ts'
import { needsOf } from './needs.ts'
import {
  FILE_LIMIT_KEY,
  knows,
  settingIn,
  withEdits,
  type Provision,
  type SizedKey,
  type SizedSetting,
} from './provision.ts'
import { isWriteSizeKnown } from './size-evidence.ts'

/** The largest first. With the default `preAllocSize`, the first one needs no further line. */
const FILE_LIMITS_KIB = [131_072, 65_536, 32_768, 16_384] as const
/** A lower limit starts a new file with nearly every write. */
const LIMIT_PER_PREALLOCATION = 2
const LARGE_WRITE_BYTES = 16 * 1_024
/** Without `txnLogSizeLimitInKb`, only a lower `snapCount` bounds a file. The largest first. */
const SNAP_COUNTS = [750, 500, 400, 300, 200, 150, 100, 75, 50, 30, 20, 15, 10, 5, 2, 1].map(
  (thousands) => 1_000 * thousands,
)

/** The limit to suggest without facts about the writes. */
export function usualFileLimitKib(preAllocKib = defaultNumber('preAllocSize')): number {
  return Math.max(FILE_LIMITS_KIB[0], LIMIT_PER_PREALLOCATION * preAllocKib)
}

/** Whether the longest catch-up fits the heap, and delays clients only briefly. A heap that must grow counts with its new size. */
export function isCatchUpHarmless(facts: Facts, provision: Provision): boolean {
  const {
    heap,
    recovery: { catchUp },
  } = needsOf(facts, provision)
  if (catchUp === null) return true
  const liveBytes = heap?.liveBytes ?? 0
  const ownBytes = heapBytesIn(provision)
  const mostBytes = heapWithin(MIB * (machineMemoryMiB(provision) ?? Infinity))
  const grownBytes = isHeapTooSmall(mostBytes, liveBytes) ? heapFor(liveBytes) : Math.min(mostBytes, heapFor(liveBytes))
  const heapBytes = isHeapTooSmall(ownBytes, liveBytes) ? Math.max(ownBytes, grownBytes) : ownBytes
  return catchUp.fileReadMs <= FILE_READ_MAX_MS && !isHeapTooSmall(heapBytes, liveBytes, catchUpHeapBytes(catchUp))
}

/** Errs on the safe side: unknown writes fill any log file, and an unknown tree fills its share of the heap. */
export function withWorstUnknowns(facts: Facts, provision: Provision): Facts {
  const isTreeKnown = treeIn(facts) !== null || facts.liveHeapBytes !== undefined
  return {
    ...facts,
    ...(!isWriteSizeKnown(facts) && { transactionBytes: stated(LARGE_WRITE_BYTES, '') }),
    ...(!isTreeKnown && { liveHeapBytes: stated(LIVE_SHARE_MAX * heapBytesIn(provision), '') }),
  }
}

export function hasFileLimitNearPreallocation(provision: Provision): boolean {
  const limitKib = settingIn(provision, FILE_LIMIT_KEY)
  return limitKib > 0 && limitKib < LIMIT_PER_PREALLOCATION * settingIn(provision, 'preAllocSize')
}

/** Apache counts the preallocated space against the limit. */
export function startsFileAtEachWrite(provision: Provision): boolean {
  const limitKib = settingIn(provision, FILE_LIMIT_KEY)
  return limitKib > 0 && limitKib <= settingIn(provision, 'preAllocSize')
}

/** The edits for the largest harmless log file, or else for the smallest one. Empty: the files are that small already. */
export function smallerLogFiles(facts: Facts, provision: Provision): readonly ValueChange[] {
  const options = knows(provision, FILE_LIMIT_KEY) ? fileLimits(provision) : lowerCounts(provision)
  const chosen = options.find((edits) => isCatchUpHarmless(facts, withEdits(provision, edits))) ?? options.at(-1) ?? []
  return chosen.filter(({ key, to }) => Number(to) !== provision.values[key as SizedKey])
}

/**
 * Completes edits that let the log grow longer with a bound on its files.
 *
 * @returns null if the release has no such bound, and no longer log is harmless
 */
export function withBoundedLog(
  edits: readonly ValueChange[],
  facts: Facts,
  provision: Provision,
): readonly ValueChange[] | null {
  const changed = withEdits(provision, edits)
  const isLimitEdited = edits.some(({ key }) => key === FILE_LIMIT_KEY)
  if (!hasLongerLog(changed, provision) || isLimitEdited || catchUpOf(facts, changed) === null) return edits
  const isHarmless = isCatchUpHarmless(facts, changed)
  if (knows(provision, FILE_LIMIT_KEY)) {
    // The facts give the mean size of a write. A limit also holds when the writes grow.
    const isBounded = isHarmless && settingIn(changed, FILE_LIMIT_KEY) > 0
    const limit = isBounded ? [] : smallerLogFiles(facts, changed)
    return [...edits.filter(({ key }) => !limit.some((each) => each.key === key)), ...limit]
  }
  if (isHarmless) return edits
  const to = smallerLogFiles(facts, changed)[0]?.to ?? null
  if (Number(to) <= settingIn(provision, 'snapCount')) return null
  return edits.map((edit) => (edit.key === 'snapCount' ? { ...edit, to } : edit))
}

function hasLongerLog(provision: Provision, than: Provision): boolean {
  const after = snapshotLimitsIn(provision)
  const before = snapshotLimitsIn(than)
  return (
    after.snapCount > before.snapCount ||
    (after.snapSizeLimitBytes ?? Infinity) > (before.snapSizeLimitBytes ?? Infinity)
  )
}

function fileLimits(provision: Provision): readonly (readonly ValueChange[])[] {
  const ownKib = settingIn(provision, FILE_LIMIT_KEY)
  const stepKib = settingIn(provision, 'preAllocSize')
  const mostKib = ownKib > 0 && !hasFileLimitNearPreallocation(provision) ? ownKib : Infinity
  return [usualFileLimitKib(stepKib), ...FILE_LIMITS_KIB]
    .filter((limitKib) => limitKib <= mostKib)
    .map((limitKib) => [
      editOf(provision, FILE_LIMIT_KEY, limitKib),
      editOf(provision, 'preAllocSize', Math.min(stepKib, limitKib / LIMIT_PER_PREALLOCATION)),
    ])
}

function lowerCounts(provision: Provision): readonly (readonly ValueChange[])[] {
  return SNAP_COUNTS.filter((count) => count < settingIn(provision, 'snapCount')).map((count) => [
    editOf(provision, 'snapCount', count),
  ])
}

/** @param to null removes the line */
export function editOf<Key extends SizedSetting>(
  provision: Provision,
  key: Key,
  to: number | null,
): ValueChange & { readonly key: Key } {
  const from = provision.ownKeys.includes(key) ? String(settingIn(provision, key)) : null
  return { key, from, to: to === null ? null : String(to) }
}
