/** The room that the state of test servers takes. */
import { liveHeapBytes } from '../../advice/sizing/live-heap.ts'
import type { PlannedState, StateScale } from './server-state.ts'

/** In a snapshot, besides path and value. */
const STORED_ZNODE_BYTES = 76

/** The heap that one server needs for a state after a full collection. */
export function liveHeapOf(state: StateScale['full'], servers: number): number {
  const { tree, watchedPaths } = state
  return liveHeapBytes({
    znodes: tree?.znodes ?? 0,
    dataBytes: tree === null ? 0 : tree.znodes * (tree.pathBytes + tree.valueBytes),
    ephemerals: tree?.ephemerals ?? 0,
    watches: afterLoss(state.watches + state.persistentWatches, servers),
    watchedPaths,
    connections: afterLoss(state.idleSessions, servers),
  })
}

/** The size of the tree as an uncompressed snapshot. */
export function snapshotBytesOf({ tree }: Pick<PlannedState, 'tree'>): number {
  return tree === null ? 0 : tree.znodes * (STORED_ZNODE_BYTES + tree.pathBytes + tree.valueBytes)
}

/** The part of one server while another one is down. */
export function afterLoss(count: number, servers: number): number {
  return Math.ceil(count / Math.max(1, servers - 1))
}
