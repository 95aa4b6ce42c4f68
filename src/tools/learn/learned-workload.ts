import { modelEntries, type LoadModel } from '../../plan/workload/load/load-model.ts'
import { weightIn } from '../../plan/workload/load/split-mix.ts'
import { largestBytes, meanBytes, valueSizesText } from '../../plan/workload/value-sizes.ts'
import { WORKLOAD_LIMITS } from '../../plan/profiles/profile.ts'
import { learnedLoad, mixOf, type CountedLoad } from './learned-load.ts'
import type { TreeShape } from './tree-shape.ts'
import type { TransactionKind } from './transaction.ts'

/** Recorded requests, and the workload profile that resembles them. */
export interface LearnedWorkload {
  readonly requestCount: number
  /** Time of the first and last request, ISO 8601. */
  readonly from: string
  readonly to: string
  readonly requestsPerSecond: number
  readonly busiestSecond: number
  /** By kind. Sessions that were opened or closed count, too. */
  readonly counts: Readonly<Partial<Record<TransactionKind, number>>>
  /** Znodes of the tree; null: there was no snapshot to read. */
  readonly znodeCount: number | null
  /** Entries of the section [workload]. */
  readonly profile: Readonly<Record<string, string | number>>
  /** Share of the requests that the profile cannot express, 0 to 1. */
  readonly leftOutShare: number
  /** The largest value in the requests or in the tree, if the sizes of the profile do not come near it. */
  readonly outlierBytes?: number
}

interface LearningOptions extends CountedLoad {
  readonly tree: TreeShape | null
  /** Requests that a session keeps in flight; null: unknown. */
  readonly inFlight: number | null
}

/** The keys get the sizes of the requests, unless that changes the size of the tree by more than this. */
const TREE_ERROR_BYTES = 2 ** 20
/** The length of `k1234`. */
const KEY_NAME_BYTES = 5
/** A value is an outlier if it exceeds the sizes of the profile by this factor and these bytes. */
const OUTLIER = { factor: 1.25, bytes: 1_024 }

/** @returns null when there is no request that a workload can have */
export function learnedWorkload(options: LearningOptions): LearnedWorkload | null {
  const { requests, tree, inFlight } = options
  const { time, counts, requestCount } = requests
  const usableCount = weightIn(mixOf(counts))
  if (time === null || usableCount === 0) return null
  const seconds = Math.max(1, (time.lastMs - time.firstMs) / 1_000)
  const keys = within('keyCount', Math.max(tree?.leafCount ?? 0, requests.znodeCount))
  const used = requests.sizes.bands()
  const stored = tree?.sizes.bands() ?? []
  const isOff = stored.length > 0 && keys * Math.abs(meanBytes(used) - meanBytes(stored)) > TREE_ERROR_BYTES
  const bands = used.length === 0 || isOff ? stored : used
  const model = learnedLoad(options, seconds, { znodes: keys, valueBytes: meanBytes(bands) })
  const largest = Math.max(requests.sizes.largest, tree?.sizes.largest ?? 0)
  const covered = Math.max(0, largestBytes([...bands, ...used]))
  const hasOutlier = largest > Math.max(OUTLIER.factor * covered, covered + OUTLIER.bytes)
  return {
    requestCount,
    from: new Date(time.firstMs).toISOString(),
    to: new Date(time.lastMs).toISOString(),
    requestsPerSecond: requestCount / seconds,
    busiestSecond: requests.busiestSecond,
    counts,
    znodeCount: tree?.znodeCount ?? null,
    profile: {
      ...modelEntries(listsFolders(model, tree) ? { ...model, list: null } : model),
      inFlight: within('inFlight', inFlight ?? 1),
      ...(bands.length === 0 ? {} : { valueSize: valueSizesText(bands) }),
      keys,
      keyOrder: requests.hasPopularZnodes ? 'zipf' : 'uniform',
      ...(tree === null
        ? {}
        : { folderSize: within('folderSize', tree.folderSize), depth: within('depth', tree.depth) }),
    },
    leftOutShare: 1 - usableCount / requestCount,
    ...(hasOutlier ? { outlierBytes: largest } : {}),
  }
}

/** Whether the folders of the keys are like the lists that clients read, so that the load needs no others. */
function listsFolders({ list, ofLists }: LoadModel, tree: TreeShape | null): boolean {
  if (list === null || tree === null || list.hasStat || ofLists.perSecond > 0) return false
  return list.nameBytes <= KEY_NAME_BYTES && Math.abs(list.length / tree.folderSize - 1) <= 0.1
}

function within(key: keyof typeof WORKLOAD_LIMITS, value: number): number {
  const { min, max } = WORKLOAD_LIMITS[key]
  return Math.min(max, Math.max(min, Math.round(value)))
}
