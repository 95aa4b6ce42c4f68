/** The one model of a load. Counters, transaction logs and recordings fill it, and it becomes a workload profile. */
import { percentNumber } from '../../../base/text/numbers.ts'
import type { ValueSizes, WorkloadDetail } from '../../model/plan.ts'
import { WORKLOAD_LIMITS } from '../../profiles/profile.ts'
import { meanBytes } from '../value-sizes.ts'
import { OWN_PATH_BYTES } from './own-znodes.ts'
import { CREATIONS, splitMix, weightIn, type Mix } from './split-mix.ts'
import { DETAIL_LIMITS, detailEntries } from './workload-detail.ts'

export interface Notifications {
  readonly perSecond: number
  /** Notified clients for each write that notifies any. */
  readonly watchers: number
}

export interface ModelRequests {
  /** Per second, with the reads that follow notifications. A creation includes its deletion, and `connect` its `close`. */
  readonly rates: Mix
  readonly multiSize: number
  readonly multiCreates: number
  readonly ofValues: Notifications
  readonly ofLists: Notifications
  /** Clients that get a notification for each change, and need no read for the next one. */
  readonly treeWatchers: number
}

/** Null: unknown. */
export interface LoadModel extends ModelRequests {
  readonly sessions: number
  /** The median. */
  readonly sessionTimeoutMs: number | null
  /** The tree that the load runs on, with its mean value. */
  readonly tree: { readonly znodes: number; readonly valueBytes: number } | null
  readonly writeSizes: readonly ValueSizes[] | null
  readonly readSizes: readonly ValueSizes[] | null
  readonly watchedSizes: readonly ValueSizes[] | null
  /** The hot znodes of writes and of reads. */
  readonly writtenZnodes: number | null
  readonly readZnodes: number | null
  /** The part of `rates.exists` that finds no znode. */
  readonly missingPerSecond: number
  readonly list: { readonly length: number; readonly nameBytes: number; readonly hasStat: boolean } | null
}

export const NO_NOTIFICATIONS: Notifications = { perSecond: 0, watchers: 1 }

/** Operations with a smaller share are left out. */
const SHARE_MIN = 0.000_01
/** Each watcher needs a session of the load. */
const WATCHERS_MAX = 1_000
/** Counts of the same period differ by about this share. */
const COUNTING_ERROR = 0.05
/** Each group of the load's own znodes is created before every trial, and must leave room for the rest of the tree. */
const GROUP_MAX = { znodes: 4_000, bytes: 4 * 2 ** 20, shareOfTree: 0.25 }
const KEYS_MAX = 1_000
/** A watched znode takes no further write until its watchers have read it. More znodes allow for slower servers. */
const ROUNDS = [
  { seconds: 0.1, most: { znodes: 8_000, bytes: 16 * 2 ** 20, shareOfTree: 0.5 } },
  { seconds: 0.01, most: { znodes: DETAIL_LIMITS.znodes, bytes: Infinity, shareOfTree: 1 } },
]
/** At full speed, there are watched znodes for their share of so many requests. */
const WATCHED = { min: 4, max: 64, requests: 512 }
/** The smallest request or reply with a value, for judging whether two sizes differ. */
const FRAME_BYTES = 100

/**
 * Keeps the number of notifications, and makes them possible for the load generator. There, one write changes one watched
 * znode, only a `set` notifies about a value, and each notified client reads again.
 */
export function withPossibleWatches(requests: ModelRequests): ModelRequests {
  const { rates, multiSize } = requests
  const { set = 0, multi = 0 } = rates
  const created = weightIn(rates, CREATIONS)
  const writes = set + created + multi
  if (writes === 0) return { ...requests, ofValues: NO_NOTIFICATIONS, ofLists: NO_NOTIFICATIONS }
  const listRate = Math.min(requests.ofLists.perSecond, rates.children ?? 0)
  const others = requests.ofValues.perSecond + requests.ofLists.perSecond - listRate
  const reads = weightIn(rates, ['get', 'exists'])
  const changes = set + created + multi * multiSize
  const needed = others > 1.25 * reads ? Math.ceil((others - reads) / changes) : 0
  const treeWatchers = Math.min(WORKLOAD_LIMITS.treeWatchers.max, needed, Math.round(others / changes))
  const valueRate = Math.max(0, Math.min(reads, others - treeWatchers * changes))
  const whole = ({ watchers }: Notifications): number => Math.max(1, Math.round(watchers))
  const crowding = Math.max(1, (listRate / whole(requests.ofLists) + valueRate / whole(requests.ofValues)) / writes)
  const watchersOf = (of: Notifications): number =>
    Math.min(WATCHERS_MAX, crowding < 1 + COUNTING_ERROR ? whole(of) : Math.ceil(whole(of) * crowding))
  const ofLists = { perSecond: listRate, watchers: watchersOf(requests.ofLists) }
  const ofValues = { perSecond: valueRate, watchers: watchersOf(requests.ofValues) }
  const toCreate = within(listRate / ofLists.watchers - created - multi, 0, set)
  const toSet = within(valueRate / ofValues.watchers - set - multi, 0, created)
  const kept = CREATIONS.map((kind): [string, number] => {
    const left = created === 0 ? 0 : (rates[kind] ?? 0) * (1 - toSet / created)
    return [kind, left + (kind === 'create' ? toCreate : 0)]
  })
  const moved = { ...rates, ...Object.fromEntries(kept), set: set + toSet - toCreate }
  return { ...requests, rates: moved, ofLists, ofValues, treeWatchers }
}

/** In the unit of `rates`. */
export function watchDetail({ ofLists, ofValues }: ModelRequests): WorkloadDetail {
  return {
    listNotifications: ofLists.perSecond,
    listWatchers: ofLists.watchers,
    valueNotifications: ofValues.perSecond,
    valueWatchers: ofValues.watchers,
  }
}

/** The entries of the section [workload], without those of the tree. @param model has at least one request */
export function modelEntries(model: LoadModel): Readonly<Record<string, string | number>> {
  const { rates, treeWatchers } = model
  const total = weightIn(rates)
  const mix = Object.entries(rates).filter(([, rate]) => rate >= SHARE_MIN * total)
  const detail = detailOf({ ...model, rates: Object.fromEntries(mix) }, total)
  const sessions = Math.max(model.sessions, detail.listWatchers ?? 1, detail.valueWatchers ?? 1)
  return {
    ...Object.fromEntries(mix.map(([kind, rate]) => [`mix.${kind}`, percentNumber(rate / total)])),
    rate: Number(total.toPrecision(3)),
    sessions: Math.min(WORKLOAD_LIMITS.sessions.max, Math.round(sessions)),
    ...((rates.multi ?? 0) > 0 ? { multiSize: within(model.multiSize, 1, WORKLOAD_LIMITS.multiSize.max) } : {}),
    ...detailEntries(detail),
    ...(treeWatchers === 0 ? {} : { treeWatchers }),
  }
}

function detailOf(model: LoadModel, total: number): WorkloadDetail {
  const { rates, ofLists, ofValues, list, tree, writeSizes, readSizes, watchedSizes, multiCreates } = model
  const { plain, following } = splitMix(rates, watchDetail(model))
  const has = (rate = 0): boolean => rate >= SHARE_MIN * total
  const detail: { -readonly [Key in keyof WorkloadDetail]: WorkloadDetail[Key] } = { mixOrder: 'even' }
  const keysFor = (sizes: readonly ValueSizes[], hot: number | null): number =>
    within(Math.round(hot ?? KEYS_MAX), 1, Math.min(KEYS_MAX, roomFor(tree, 1, meanBytes(sizes))))
  if (writeSizes !== null && needsOwnKeys(tree, writeSizes, model.writtenZnodes)) {
    const hasSets = (plain.set ?? 0) > COUNTING_ERROR * (rates.set ?? 0)
    const hasMultiSets = has(rates.multi) && model.multiSize > 2 * multiCreates
    detail.writeSize = writeSizes
    detail.writtenKeys = hasSets || hasMultiSets ? keysFor(writeSizes, model.writtenZnodes) : 1
  }
  if (readSizes !== null && has(plain.get) && needsOwnKeys(tree, readSizes, model.readZnodes)) {
    detail.readSize = readSizes
    detail.readKeys = (plain.get ?? 0) > COUNTING_ERROR * (rates.get ?? 0) ? keysFor(readSizes, model.readZnodes) : 1
  }
  if (model.sessionTimeoutMs !== null)
    detail.sessionTimeout = within(Math.round(model.sessionTimeoutMs), 1, DETAIL_LIMITS.timeoutMs)
  if (has(model.missingPerSecond)) detail.missingReads = percentNumber(model.missingPerSecond / total)
  if (has(rates.multi) && multiCreates > 0) detail.multiCreates = Math.min(multiCreates, WORKLOAD_LIMITS.multiSize.max)
  if (has(rates.children) && list !== null) {
    const length = within(Math.round(list.length), 0, DETAIL_LIMITS.znodes)
    // A name also has a length of four bytes. The names make up for the rounding, so that a list keeps its size.
    const nameBytes = length === 0 ? 1 : ((list.nameBytes + 4) * list.length) / length - 4
    detail.listLength = length
    detail.nameSize = within(Math.round(nameBytes), 1, DETAIL_LIMITS.nameBytes)
    detail.lists = has(following.children) ? watchedCount(model, ofLists, 1 + length, length * nameBytes) : 1
    if (list.hasStat) detail.listRequest = 'getChildren2'
  }
  if (has(following.children)) {
    detail.listNotifications = percentNumber(ofLists.perSecond / total)
    detail.listWatchers = ofLists.watchers
  }
  if (has(following.get + following.exists)) {
    const sizes = watchedSizes ?? writeSizes
    detail.valueNotifications = percentNumber(ofValues.perSecond / total)
    detail.valueWatchers = ofValues.watchers
    detail.watchedKeys = watchedCount(model, ofValues, 1, sizes === null ? 0 : meanBytes(sizes))
    if (watchedSizes !== null) detail.watchedSize = watchedSizes
  }
  return detail
}

/** Otherwise the requests spread over the tree. */
function needsOwnKeys(tree: LoadModel['tree'], sizes: readonly ValueSizes[], hot: number | null): boolean {
  if (tree === null || (hot !== null && hot <= Math.min(KEYS_MAX, tree.znodes / 10))) return true
  return Math.abs(meanBytes(sizes) - tree.valueBytes) > COUNTING_ERROR * (FRAME_BYTES + tree.valueBytes)
}

/** The number of values or lists of this size in one group; at least 1. */
function roomFor(tree: LoadModel['tree'], znodes: number, bytes: number, most = GROUP_MAX): number {
  const ofTree = most.shareOfTree * (tree?.znodes ?? Infinity)
  const bytesMax = Math.min(most.bytes, ofTree * (OWN_PATH_BYTES + (tree?.valueBytes ?? 0)))
  const count = Math.min(Math.min(most.znodes, ofTree) / znodes, bytesMax / (bytes + znodes * OWN_PATH_BYTES))
  return Math.max(1, Math.floor(count))
}

function watchedCount({ tree, rates }: LoadModel, of: Notifications, znodes: number, bytes: number): number {
  const inFlight = (WATCHED.requests * of.perSecond) / weightIn(rates) / of.watchers
  const forFullSpeed = Math.min(WATCHED.max, Math.ceil(inFlight), roomFor(tree, znodes, bytes))
  const forRate = ROUNDS.map(({ seconds, most }) =>
    Math.min(Math.ceil((seconds * of.perSecond) / of.watchers), roomFor(tree, znodes, bytes, most)),
  )
  const least = Math.min(WATCHED.min, roomFor(null, znodes, bytes))
  return Math.min(DETAIL_LIMITS.lists, Math.max(least, forFullSpeed, ...forRate))
}

export function within(value: number, min: number, max: number): number {
  return Math.max(min, Math.min(max, value))
}
