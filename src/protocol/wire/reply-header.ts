import type { ByteReader } from '../../base/kernel/bytes.ts'

/**
 * ReplyHeader: precedes every response except the handshake's, and every watch event (xid -1).
 *
 *   xid: int · zxid: long · err: int
 *
 * The response record follows only when `error` is 0; for multi and sasl it always follows. Source: zookeeper.jute,
 * ReplyHeader.
 */
export interface ReplyHeader {
  readonly xid: number
  /** The last zxid that the server had applied; 0 in responses to auth, -1 for an unknown op code. */
  readonly zxid: number
  /** One of WireError. */
  readonly error: number
}

export function readReplyHeader(from: ByteReader): ReplyHeader {
  return { xid: from.int32('header.xid'), zxid: from.safeLong('header.zxid'), error: from.int32('header.err') }
}
