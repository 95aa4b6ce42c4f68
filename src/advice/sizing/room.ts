/** How far data, clients and writes can grow together until each limit is reached. */
import { GIB, MIB } from '../../base/kernel/units.ts'
import { grown } from '../../config/production/growth.ts'
import type { Production } from '../../config/production/production.ts'
import { clientsPerServer, diskDemand, fullSyncMsIn, liveHeapPerServer, openFilesPerServer, treeIn } from './demand.ts'
import { DISK_SHARE_FULL } from './disk.ts'
import { isInitLimitTooShort } from './full-sync.ts'
import { fitsMemory, isHeapTooSmall } from './memory.ts'
import { FILE_SHARE_MAX } from './open-files.ts'
import { LOG_VOLUME_KEY, serverCount, VOLUME_KEY, type Provision, type SizedKey } from './provision.ts'

export type Room =
  /** A multiple of today's production, before `--grow`. Below 1: the limit is exceeded already. At most GROWTH_MAX. */
  | {
      readonly kind: 'growth'
      readonly key: SizedKey
      readonly factor: number
      /** The day on which the growth of a history reaches the limit, such as `2027-03-09`. Absent: it supports no date. */
      readonly date?: string
    }
  /** Nothing is purged, so the volume fills up without any growth. `days` from empty; null: unknown. */
  | { readonly kind: 'time'; readonly key: SizedKey; readonly days: number | null }

export const GROWTH_MAX = 1_000
const GROWTH_LEAST = 0.01
const HALVINGS = 14

/** Null: the limit or its demand is unknown. */
type Check = (production: Production, provision: Provision) => boolean | null

const IS_EXCEEDED: Partial<Record<SizedKey, Check>> = {
  'jvm.heapMiB': (production, provision) => {
    const heapMiB = provision.values['jvm.heapMiB']
    const live = liveHeapPerServer(production, provision)
    const isKnown = treeIn(production) !== null || production.liveHeapBytes !== undefined
    return heapMiB === null || live === null || !isKnown ? null : isHeapTooSmall(heapMiB * MIB, live)
  },
  [VOLUME_KEY]: volumeCheck(VOLUME_KEY),
  [LOG_VOLUME_KEY]: volumeCheck(LOG_VOLUME_KEY),
  'container.openFiles': (production, provision) => {
    const limit = provision.values['container.openFiles']
    const files = openFilesPerServer(production, provision)
    return limit === null || files === null ? null : files > FILE_SHARE_MAX * limit
  },
  maxCnxns: (production, provision) => {
    const limit = provision.values.maxCnxns ?? 0
    const clients = clientsPerServer(production, provision)
    return limit <= 0 || clients === null ? null : clients > FILE_SHARE_MAX * limit
  },
  initLimit: (production, provision) => {
    const { initLimit, tickTime } = provision.values
    const syncMs = fullSyncMsIn(production)
    if (initLimit === null || tickTime === null || syncMs === null || serverCount(provision) === 1) return null
    return isInitLimitTooShort(initLimit * tickTime, syncMs)
  },
}

/** @returns null if the limit or its demand is unknown */
export function isExceeded(key: SizedKey, production: Production, provision: Provision): boolean | null {
  return IS_EXCEEDED[key]?.(production, provision) ?? null
}

/** The files on a volume just before a purge; null: nothing is purged. */
export function keptBytesOn(key: SizedKey, production: Production, provision: Provision): number | null {
  const { kept } = diskDemand(production, provision)
  if (kept === null) return null
  if (key === LOG_VOLUME_KEY) return kept.logsBytes
  return kept.snapshotsBytes + (provision.hasLogVolume ? 0 : kept.logsBytes)
}

function volumeCheck(key: SizedKey): Check {
  return (production, provision) => {
    const gibibytes = provision.values[key]
    const kept = keptBytesOn(key, production, provision)
    if (gibibytes === null || kept === null || production.writesPerSecond === undefined) return null
    return kept > DISK_SHARE_FULL * gibibytes * GIB
  }
}

/** The limits that are known, the nearest first. */
export function roomOf(production: Production, provision: Provision): readonly Room[] {
  const byGrowth = (Object.keys(IS_EXCEEDED) as SizedKey[]).flatMap((key): readonly Room[] => {
    if (isExceeded(key, production, provision) === null) return []
    const factor = largestFactor(
      (each) => isExceeded(key, grown(production, each / production.growth), provision) === true,
    )
    if (factor >= 1 && restsOnAssumedTree(key, production)) return []
    return [{ kind: 'growth', key, factor }]
  })
  const rooms = [
    ...memoryRoom(provision),
    ...purgeRoom(production, provision),
    ...byGrowth,
    ...listRoom(production, provision),
  ]
  return rooms.sort((one, other) => nearness(one) - nearness(other))
}

/** A number of znodes without their size shows no room. */
function restsOnAssumedTree(key: SizedKey, { dataBytes, snapshotBytes, liveHeapBytes, znodes }: Production): boolean {
  if (znodes === undefined || znodes.basis === 'stated' || (dataBytes ?? snapshotBytes) !== undefined) return false
  return key === 'jvm.heapMiB' ? liveHeapBytes === undefined : key === 'initLimit' || key === VOLUME_KEY
}

function nearness(room: Room): number {
  return room.kind === 'time' ? 1 : room.factor
}

/** A JVM fills its heap with garbage, so a heap that does not fit needs no growth to reach the limit. */
function memoryRoom({ values, heapShare }: Provision): readonly Room[] {
  const heapMiB = values['jvm.heapMiB']
  const memoryMiB = values['container.memoryMiB']
  if (heapMiB === null || memoryMiB === null || heapShare !== null || fitsMemory(heapMiB, memoryMiB)) return []
  return [{ kind: 'growth', key: 'container.memoryMiB', factor: 0 }]
}

function purgeRoom(production: Production, provision: Provision): readonly Room[] {
  const { values } = provision
  const { kept, dailyBytes } = diskDemand(production, provision)
  if (kept !== null || values['autopurge.purgeInterval'] === null) return []
  const gibibytes = (values[VOLUME_KEY] ?? NaN) + (provision.hasLogVolume ? (values[LOG_VOLUME_KEY] ?? NaN) : 0)
  const days = (gibibytes * GIB) / dailyBytes
  return [{ kind: 'time', key: VOLUME_KEY, days: Number.isFinite(days) ? days : null }]
}

/** A client cannot read a list of children that is longer than jute.maxbuffer. */
function listRoom({ longestChildListBytes }: Production, { values }: Provision): readonly Room[] {
  const limit = values['jute.maxbuffer']
  if (limit === null || longestChildListBytes === undefined) return []
  return [{ kind: 'growth', key: 'jute.maxbuffer', factor: Math.min(GROWTH_MAX, limit / longestChildListBytes.value) }]
}

function largestFactor(isExceededAt: (factor: number) => boolean): number {
  if (!isExceededAt(GROWTH_MAX)) return GROWTH_MAX
  if (isExceededAt(GROWTH_LEAST)) return 0
  let low = GROWTH_LEAST
  let high = GROWTH_MAX
  for (let step = 0; step < HALVINGS; step++) {
    const middle = Math.sqrt(low * high)
    if (isExceededAt(middle)) high = middle
    else low = middle
  }
  return low
}
