/** The sessions and paths that write, grow, and use up a limit. */
import { highest, sumOf } from '../../../base/kernel/amounts.ts'
import { sessionText } from '../../../base/kernel/session-id.ts'
import { SET_REQUEST_BYTES, type LimitUse } from '../../../advice/sizing/hard-limits.ts'
import { liveHeapBytes, ZNODE_BYTES } from '../../../advice/sizing/live-heap.ts'
import type { SteadyGrowth, Trend } from '../../../advice/sizing/trend.ts'
import type { LogTotals, Owner, ReplayedTree } from './replayed-tree.ts'
import { SessionTally, type SessionAmounts } from './session-map.ts'
import { closeBytesOf, largestRows, replyBytesOf, type TreeSizes } from './tree-sizes.ts'
import { Column } from './znode-table.ts'

interface DataUse extends Omit<LimitUse, 'client'> {
  readonly writers: SessionAmounts
}

/** The writes of large values to one folded path. */
export interface LargeValueWrites {
  readonly path: string
  readonly count: number
  readonly largestBytes: number
  /** In bytes; null: they are not steady. */
  readonly rate: SteadyGrowth | null
  readonly writers: SessionAmounts
}

export interface DataActivity {
  /** The last transaction in the snapshot or the log. */
  readonly lastZxid: number
  /** The time that the log covers. */
  readonly seconds: number
  readonly recent: Readonly<LogTotals> & { readonly folder: string }
  /** Whole records of the log. */
  readonly writtenBytes: SessionAmounts
  readonly ephemerals: SessionAmounts
  /** Folded. The bytes are those of paths and values. */
  readonly paths: readonly { readonly path: string; readonly writtenBytes: number; readonly addedZnodes: number }[]
  readonly largeWrites: readonly LargeValueWrites[]
  /** The largest uses of each limit, and those that grow fastest. */
  readonly uses: readonly DataUse[]
}

const USES_MAX = 10
const SAMPLED_EPHEMERALS = 200
const SEQUENCE_MAX = 2 ** 31 - 1
const NO_WRITERS: SessionAmounts = { sessions: [], total: 0 }

/** @param sizes null: there is no snapshot, so the tree is unknown */
export function activityOf(
  tree: ReplayedTree,
  sizes: TreeSizes | null,
  folder: string,
  lastZxid: number,
): DataActivity {
  const ephemerals = new SessionTally()
  for (const { high, low, znodes } of tree.owners.values()) ephemerals.add(high, low, znodes.size)
  return {
    lastZxid,
    seconds: Math.max(0, (tree.timeMs - tree.firstMs) / 1_000 || 0),
    recent: { folder, ...tree.recent },
    writtenBytes: tree.writers.amounts(),
    ephemerals: ephemerals.amounts(),
    paths: tree.patterns.all.map(({ path, writtenBytes, addedZnodes }) => ({
      path: path || '/',
      writtenBytes,
      addedZnodes,
    })),
    largeWrites: Array.from(tree.largeWrites, ([{ path }, { count, bytes, trend, writers }]) => ({
      path: path || '/',
      count,
      largestBytes: bytes,
      rate: growthOf(tree, trend),
      writers: writers.amounts(),
    })),
    uses:
      sizes === null
        ? []
        : [
            ...listUses(tree),
            ...valueUses(tree),
            ...sessionUses(tree),
            ...sequenceUses(tree),
            ...heapUses(tree, sizes),
          ],
  }
}

function growthOf({ timeMs }: ReplayedTree, trend: Trend | null | undefined): SteadyGrowth | null {
  return trend?.steadyUntil(timeMs) ?? null
}

/** The largest subjects and those that grow fastest, each with its growth. */
function candidates<Subject>(
  tree: ReplayedTree,
  largest: readonly Subject[],
  trends: Iterable<readonly [Subject, Trend | null]>,
): ReadonlyMap<Subject, SteadyGrowth | null> {
  const growths = new Map(Array.from(trends, ([subject, trend]) => [subject, growthOf(tree, trend)]))
  const fastest = [...growths]
    .filter(([, growth]) => growth !== null)
    .sort(([, one], [, other]) => (other?.perSecond ?? 0) - (one?.perSecond ?? 0))
  return new Map([...largest.map((each) => [each, growths.get(each) ?? null] as const), ...fastest.slice(0, USES_MAX)])
}

/**
 * The znodes that are left from each period of growth. A client that deletes its znodes again is not among their creators.
 *
 * @param groups by their value in `column`
 */
function survivors(
  { znodes, firstMs }: ReplayedTree,
  column: number,
  groups: ReadonlyMap<number, SteadyGrowth | null>,
): ReadonlyMap<number, { readonly creators: SessionTally; readonly count: number; readonly bytes: number }> {
  const found = new Map(
    Array.from(groups, ([key, growth]) => {
      const fromSeconds = growth === null ? 0 : (growth.endMs - firstMs) / 1_000 - growth.seconds
      return [key, { fromSeconds, creators: new SessionTally(), count: 0, bytes: 0 }]
    }),
  )
  if (found.size === 0) return found
  znodes.forEach((znode) => {
    const group = found.get(znodes.get(znode, column))
    if (group === undefined || znodes.get(znode, Column.createdSeconds) < group.fromSeconds) return
    group.creators.add(znodes.get(znode, Column.sessionHigh), znodes.get(znode, Column.sessionLow), 1)
    group.count++
    group.bytes += znodes.get(znode, Column.pathBytes) + znodes.get(znode, Column.valueBytes)
  })
  return found
}

function listUses(tree: ReplayedTree): readonly DataUse[] {
  const { znodes } = tree
  const lists = candidates(tree, largestRows(znodes, Column.listBytes), tree.listTrends)
  const children = survivors(tree, Column.parent, lists)
  return Array.from(lists, ([znode, growth]) => ({
    kind: 'child-list',
    path: znodes.pathOf(znode),
    used: replyBytesOf(znodes, znode),
    count: znodes.get(znode, Column.childCount),
    growth,
    writers: children.get(znode)?.creators.amounts() ?? NO_WRITERS,
  }))
}

function valueUses(tree: ReplayedTree): readonly DataUse[] {
  const { znodes, largeValues } = tree
  const trends = Array.from(largeValues, ([znode, { trend }]) => [znode, trend] as const)
  return Array.from(candidates(tree, largestRows(znodes, Column.valueBytes), trends), ([znode, growth]) => ({
    kind: 'value',
    path: znodes.pathOf(znode),
    used: SET_REQUEST_BYTES + znodes.get(znode, Column.pathBytes) + znodes.get(znode, Column.valueBytes),
    count: znodes.get(znode, Column.valueBytes),
    growth,
    writers: largeValues.get(znode)?.writers.amounts() ?? NO_WRITERS,
  }))
}

function sessionUses(tree: ReplayedTree): readonly DataUse[] {
  const owners = tree.owners.values().sort((one, other) => other.listBytes - one.listBytes)
  const trends = owners.map((owner) => [owner, owner.trend] as const)
  return Array.from(candidates(tree, owners.slice(0, USES_MAX), trends), ([owner, growth]) => ({
    kind: 'session-end',
    path: usualPathOf(tree, owner),
    used: closeBytesOf(owner),
    count: owner.znodes.size,
    growth,
    writers: { sessions: [{ session: sessionText(owner.high, owner.low), amount: 1 }], total: 1 },
  }))
}

/** The folded path of most of its ephemerals, with a star for each name that varies. */
function usualPathOf(tree: ReplayedTree, { znodes }: Owner): string | null {
  const step = Math.ceil(znodes.size / SAMPLED_EPHEMERALS)
  const sample = [...znodes]
    .filter((_, index) => index % step === 0)
    .map((znode) => tree.patternOf(znode).path.split('/'))
  const names: string[] = []
  for (let paths = sample; ;) {
    paths = paths.filter(({ length }) => length > names.length)
    if (2 * paths.length <= sample.length)
      return names.some((name) => name !== '' && name !== '*') ? names.join('/') : null
    // A majority includes the median.
    const name = paths.map((path) => path[names.length] ?? '').sort()[paths.length >> 1] ?? ''
    const alike = paths.filter((path) => path[names.length] === name)
    if (2 * alike.length > sample.length) paths = alike
    names.push(paths === alike ? name : '*')
  }
}

function sequenceUses(tree: ReplayedTree): readonly DataUse[] {
  const { znodes } = tree
  return Array.from(candidates(tree, largestRows(znodes, Column.sequence), tree.sequenceTrends), ([znode, growth]) => ({
    kind: 'sequence',
    path: znodes.pathOf(znode),
    // A negative counter has overflowed.
    used: Math.min(SEQUENCE_MAX, znodes.get(znode, Column.sequence) >>> 0),
    count: null,
    growth,
    writers: NO_WRITERS,
  }))
}

/** The subtree that adds most to the heap, with the rate of all paths that grow steadily. */
function heapUses(tree: ReplayedTree, { znodeCount, pathBytes, valueBytes }: TreeSizes): readonly DataUse[] {
  const { all } = tree.patterns
  const growths = new Map(
    all.map(({ id, trend }) => [id, growthOf(tree, trend)] as const).filter(([, growth]) => growth),
  )
  const growing = [...survivors(tree, Column.pattern, growths)].flatMap(([id, { creators, count, bytes }]) => {
    const growth = growths.get(id) ?? null
    if (growth === null || count === 0) return []
    return {
      path: all[id]?.path ?? '',
      creators: creators.amounts(),
      growth,
      rate: growth.perSecond * (ZNODE_BYTES + bytes / count),
    }
  })
  const first = highest(growing, ({ rate }) => rate)
  if (first === undefined) return []
  const rateOf = (paths: typeof growing): number => sumOf(paths, ({ rate }) => rate)
  let { path } = first
  const below = (): typeof growing => growing.filter((each) => `${each.path}/`.startsWith(`${path}/`))
  while (2 * rateOf(below()) <= rateOf(growing) && path.lastIndexOf('/') > 0)
    path = path.slice(0, path.lastIndexOf('/'))
  const count = Math.round(sumOf(below(), ({ growth }) => growth.perSecond * growth.seconds))
  // The znodes move here from another path.
  if (2 * sumOf(all, ({ addedZnodes }) => addedZnodes) < count) return []
  const creators = below().map((each) => each.creators)
  return [
    {
      kind: 'heap',
      path: path || '/',
      used: Math.round(liveHeapBytes({ znodes: znodeCount, dataBytes: pathBytes + valueBytes })),
      count,
      growth: { ...first.growth, perSecond: rateOf(growing) },
      writers: { sessions: creators.flatMap(({ sessions }) => sessions), total: sumOf(creators, ({ total }) => total) },
    },
  ]
}
