/** The resources of the servers: the number of servers, their memory and disk, and the settings that limit them. */

/** The volume with the snapshots; it also has the logs, unless they have their own. */
export const VOLUME_KEY = 'container.volumeGiB'
export const LOG_VOLUME_KEY = 'container.logVolumeGiB'

export const SIZED_SETTINGS = [
  'tickTime',
  'initLimit',
  'maxClientCnxns',
  'maxCnxns',
  'snapCount',
  'snapSizeLimitInKb',
  'commitLogCount',
  'jute.maxbuffer',
  'autopurge.purgeInterval',
  'autopurge.snapRetainCount',
] as const

export type SizedSetting = (typeof SIZED_SETTINGS)[number]

export type SizedKey =
  | SizedSetting
  /** The number of voters. */
  | 'size'
  | 'observers'
  | 'jvm.heapMiB'
  | 'container.memoryMiB'
  | 'container.openFiles'
  | typeof VOLUME_KEY
  | typeof LOG_VOLUME_KEY

export interface Provision {
  /** The effective values, in the unit of each key. Null: unknown. */
  readonly values: Readonly<Record<SizedKey, number | null>>
  /** If the user's servers differ, `values` has the lowest value and this the highest. */
  readonly highest: Readonly<Partial<Record<SizedKey, number>>>
  /** The settings that the user has written. */
  readonly ownKeys: readonly SizedKey[]
  /** False: zktune has not seen the settings, and `values` has those of a new zoo.cfg. */
  readonly hasFiles: boolean
  /** True if the user's files set the memory; false for that of a machine. */
  readonly isMemoryLimit: boolean
  /** Without `-Xmx`, the heap is this share of the memory. */
  readonly heapShare: number | null
  readonly hasLogVolume: boolean
  readonly usesZgc: boolean
  readonly hasWatchBitmaps: boolean
  readonly leaderServes: boolean
  /** Groups or weights decide the quorum. */
  readonly hasQuorumGroups: boolean
  /** Set if several voters run on one machine. */
  readonly sharesMachine?: true
  /** `--tolerate`; null: not given. */
  readonly tolerate: number | null
}

/** For an ensemble whose size is unknown. */
const VOTERS_USUAL = 3

export function withValues(provision: Provision, values: Partial<Provision['values']>): Provision {
  return { ...provision, values: { ...provision.values, ...values } }
}

export function voterCount({ values }: Provision): number {
  return values.size ?? VOTERS_USUAL
}

export function serverCount(provision: Provision): number {
  return voterCount(provision) + (provision.values.observers ?? 0)
}

/** The number of servers that are down at the moment for which the others are sized. */
export function downCount(provision: Provision): number {
  return Math.min(Math.max(1, provision.tolerate ?? 1), serverCount(provision) - 1)
}

/** The servers that share the clients at that moment. */
export function servingCount(provision: Provision): number {
  return Math.max(1, serverCount(provision) - downCount(provision) - (provision.leaderServes ? 0 : 1))
}
