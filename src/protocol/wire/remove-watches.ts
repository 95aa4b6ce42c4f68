import type { ByteReader, ByteWriter } from '../../base/kernel/bytes.ts'

/**
 * removeWatches (op code 18) and checkWatches (17): remove the connection's watches on a path, or check whether there
 * are any. The error is NOWATCHER when there are none.
 *
 *   request   path: ustring · type: int
 *   response  no body
 *
 * Source: zookeeper.jute, RemoveWatchesRequest and CheckWatchesRequest (Apache ZooKeeper 3.9).
 */
interface RemoveWatchesRequest {
  readonly path: string
  /** One of WatcherType; servers reject other values with MARSHALLINGERROR. */
  readonly type: number
}

export const WatcherType = {
  children: 1,
  data: 2,
  any: 3,
  /** Since 3.9. */
  persistent: 4,
  persistentRecursive: 5,
} as const

export function writeRemoveWatchesRequest(out: ByteWriter, request: RemoveWatchesRequest): void {
  out.string(request.path).int32(request.type)
}

export function readRemoveWatchesRequest(from: ByteReader): RemoveWatchesRequest {
  return { path: from.string('removeWatches.path'), type: from.int32('removeWatches.type') }
}
