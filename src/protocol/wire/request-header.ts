import type { ByteWriter } from '../../base/kernel/bytes.ts'

/**
 * RequestHeader: precedes every request except the handshake. ping, closeSession and whoAmI have no other fields.
 *
 *   xid: int · type: int
 *
 * Source: zookeeper.jute, RequestHeader (Apache ZooKeeper 3.9).
 */
export interface RequestHeader {
  /** Returned unchecked in the reply. Xid lists the special values. */
  readonly xid: number
  /** One of OpCode for a valid request. */
  readonly type: number
}

export function writeRequestHeader(out: ByteWriter, header: RequestHeader): void {
  out.int32(header.xid).int32(header.type)
}
