import type { ByteReader, ByteWriter } from '../../base/kernel/bytes.ts'

/**
 * addWatch (op code 106): sets a watch that stays after it fires.
 *
 *   request   path: ustring · mode: int
 *   response  err: int   (ErrorResponse, always 0)
 *
 * Source: zookeeper.jute, AddWatchRequest and ErrorResponse (Apache ZooKeeper 3.9).
 */
interface AddWatchRequest {
  readonly path: string
  /** One of AddWatchMode; servers reject other values with MARSHALLINGERROR. */
  readonly mode: number
}

export const AddWatchMode = {
  /** Fires when the znode's data or its set of children changes. */
  persistent: 0,
  /** Fires when the znode or any descendant is created, deleted or has its data changed. */
  persistentRecursive: 1,
} as const

export function writeAddWatchRequest(out: ByteWriter, request: AddWatchRequest): void {
  out.string(request.path).int32(request.mode)
}

export function readAddWatchRequest(from: ByteReader): AddWatchRequest {
  return { path: from.string('addWatch.path'), mode: from.int32('addWatch.mode') }
}

export function writeAddWatchResponse(out: ByteWriter, error: number): void {
  out.int32(error)
}
