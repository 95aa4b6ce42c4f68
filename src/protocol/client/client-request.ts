import type { ByteReader, ByteWriter } from '../../base/kernel/bytes.ts'

/**
 * A request for `ZooKeeperClient.submit`, which allocates no promise and no closure. The client holds the object until
 * it calls `onReply`, exactly once. The caller may submit the same object again from within `onReply`.
 */
export interface ClientRequest {
  /** Request type, one of `OpCode`. */
  readonly type: number
  /**
   * Appends the request record, without header and frame length. Called once: during `submit` while connected,
   * otherwise when the next connection is established. The data that it reads must not change until the reply arrives.
   */
  writeTo(out: ByteWriter): void
  /**
   * @param error one of `WireError`; 0 means success. After `connectionLoss` the server may or may not have executed
   * the request
   * @param zxid zxid of the reply; 0 when the client itself reports the error
   * @param from response record, valid only during the call; empty when there is none. If the callback throws a
   * DecodeError, the client calls it again with `marshallingError` and closes the connection
   */
  onReply(error: number, zxid: number, from: ByteReader): void
}
