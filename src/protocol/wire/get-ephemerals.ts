import type { ByteReader, ByteWriter } from '../../base/kernel/bytes.ts'
import { readStringVector, writeStringVector } from './string-vector.ts'

/**
 * getEphemerals (op code 103): lists the ephemeral znodes of the session.
 *
 *   request   prefixPath: ustring
 *   response  ephemerals: vector<ustring>
 *
 * Source: zookeeper.jute, GetEphemeralsRequest and GetEphemeralsResponse (Apache ZooKeeper 3.9).
 */
interface GetEphemeralsRequest {
  /** A string prefix, not a path prefix: `/a` matches `/ab`. Null, blank and `/` match all. */
  readonly prefixPath: string | null
}

export function writeGetEphemeralsRequest(out: ByteWriter, request: GetEphemeralsRequest): void {
  out.string(request.prefixPath)
}

export function readGetEphemeralsRequest(from: ByteReader): GetEphemeralsRequest {
  return { prefixPath: from.nullableString('getEphemerals.prefixPath') }
}

/** @param paths full paths */
export function writeGetEphemeralsResponse(out: ByteWriter, paths: readonly string[]): void {
  writeStringVector(out, paths)
}

export function readGetEphemeralsResponse(from: ByteReader): string[] {
  return readStringVector(from, 'gotEphemerals.ephemerals')
}
