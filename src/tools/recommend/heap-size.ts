import { sizeText } from '../../base/text/numbers.ts'
import type { TreeSize } from '../../harness/measure/recovery.ts'
import { treeText } from './tree-size.ts'

const MIB = 2 ** 20
export const HEAP_LEAST_MIB = 1_024
/** For an idle JVM and queued requests. */
const BASE_BYTES = 512 * MIB
/** Factor for objects, strings and maps around a value, and for the copies that a snapshot or a resync holds. */
const HEAP_PER_VALUE = 4
const OVERHEAD_PER_ZNODE_BYTES = 500
/** The page cache for log and snapshots needs the rest. */
const HEAP_SHARE_MAX = 0.5

export interface HeapAdvice {
  readonly heapMiB: number
  readonly why: string
}

/** Heap size for Apache ZooKeeper, from the size of the data tree with a margin. @param memoryBytes Infinity: unknown */
export function heapFor(size: TreeSize, memoryBytes: number): HeapAdvice {
  const tree = size.znodes * (size.valueBytes + OVERHEAD_PER_ZNODE_BYTES)
  const wanted = BASE_BYTES + HEAP_PER_VALUE * tree
  const limit = HEAP_SHARE_MAX * memoryBytes
  const heapMiB = Math.ceil(Math.min(Math.max(wanted, HEAP_LEAST_MIB * MIB), limit) / (64 * MIB)) * 64
  const takes = `a tree of ${treeText(size)} needs about ${sizeText(tree)}`
  const most = memoryBytes === Infinity ? '' : ' and at most half of the memory'
  return {
    heapMiB,
    why: `${takes}; the heap is ${HEAP_PER_VALUE} times that plus ${sizeText(BASE_BYTES)}, at least 1 GiB${most}`,
  }
}
