import type { ByteReader, ByteWriter } from '../../base/kernel/bytes.ts'

/**
 * sync (op code 9): later reads of the session return data at least as new as this request. Servers ignore the path and
 * return it, even when it is null.
 *
 *   request   path: ustring
 *   response  path: ustring
 *
 * Source: zookeeper.jute, SyncRequest and SyncResponse (Apache ZooKeeper 3.9).
 */
interface SyncRequest {
  readonly path: string | null
}

export function writeSyncRequest(out: ByteWriter, request: SyncRequest): void {
  out.string(request.path)
}

export function readSyncRequest(from: ByteReader): SyncRequest {
  return { path: from.nullableString('sync.path') }
}

export function writeSyncResponse(out: ByteWriter, path: string | null): void {
  out.string(path)
}
