import type { ByteReader, ByteWriter } from '../../base/kernel/bytes.ts'

/**
 * reconfig (op code 16): changes the members of the ensemble. The response is that of getData on `/zookeeper/config`.
 *
 *   request   joiningServers: ustring · leavingServers: ustring · newMembers: ustring · curConfigId: long
 *   response  data: buffer · stat: Stat
 *
 * Source: zookeeper.jute, ReconfigRequest (Apache ZooKeeper 3.9).
 */
export interface ReconfigRequest {
  /** `server.N=…`, separated by commas; null for none. */
  readonly joiningServers: string | null
  /** Ids, separated by commas; null for none. */
  readonly leavingServers: string | null
  /** A complete new member list, instead of the other two fields; null for none. */
  readonly newMembers: string | null
  /** Apply the change only at this version of the configuration; -1 for any. Clamped to the safe range. */
  readonly curConfigId: number
}

export function readReconfigRequest(from: ByteReader): ReconfigRequest {
  return {
    joiningServers: from.nullableString('reconfig.joiningServers'),
    leavingServers: from.nullableString('reconfig.leavingServers'),
    newMembers: from.nullableString('reconfig.newMembers'),
    curConfigId: from.clampedLong('reconfig.curConfigId'),
  }
}

export function writeReconfigRequest(out: ByteWriter, request: ReconfigRequest): void {
  out.string(request.joiningServers).string(request.leavingServers).string(request.newMembers)
  out.long(BigInt(request.curConfigId))
}
