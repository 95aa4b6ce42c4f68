import type { CompactBytes } from '../../base/kernel/byte-string.ts'
import type { ByteReader, ByteWriter } from '../../base/kernel/bytes.ts'
import { readStat, type Stat } from './stat.ts'

/**
 * setData (op code 5): replaces a znode's data.
 *
 *   request   path: ustring · data: buffer · version: int   (-1 matches any version)
 *   response  stat: Stat
 *
 * Source: zookeeper.jute, SetDataRequest and SetDataResponse (Apache ZooKeeper 3.9).
 */
export interface SetDataRequest {
  readonly path: string
  /** Null is stored as null, which differs from empty. */
  readonly data: CompactBytes | null
  readonly version: number
}

export function writeSetDataRequest(out: ByteWriter, request: SetDataRequest): void {
  out.string(request.path).buffer(request.data).int32(request.version)
}

export function readSetDataRequest(from: ByteReader): SetDataRequest {
  return {
    path: from.string('setData.path'),
    data: from.compact('setData.data'),
    version: from.int32('setData.version'),
  }
}

export function readSetDataResponse(from: ByteReader): Stat {
  return readStat(from)
}
