import type { ByteReader, ByteWriter } from '../../base/kernel/bytes.ts'

/**
 * check (op code 13): a condition inside a multi. When it does not hold, the whole multi fails.
 *
 *   request   path: ustring · version: int   (-1 checks only that the znode exists)
 *   response  no body
 *
 * Source: zookeeper.jute, CheckVersionRequest (Apache ZooKeeper 3.9).
 */
export interface CheckRequest {
  readonly path: string
  readonly version: number
}

export function writeCheckRequest(out: ByteWriter, request: CheckRequest): void {
  out.string(request.path).int32(request.version)
}

export function readCheckRequest(from: ByteReader): CheckRequest {
  return { path: from.string('check.path'), version: from.int32('check.version') }
}
