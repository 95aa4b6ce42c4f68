import type { ByteReader, ByteWriter } from '../../base/kernel/bytes.ts'

/**
 * The handshake: the first frame in each direction, without a header.
 *
 *   request   protocolVersion: int · lastZxidSeen: long · timeOut: int · sessionId: long · passwd: buffer
 *             · readOnly: boolean   (absent from clients before 3.4)
 *   response  protocolVersion: int · timeOut: int · sessionId: long · passwd: buffer
 *             · readOnly: boolean   (only when the request has it)
 *
 * Source: zookeeper.jute, ConnectRequest and ConnectResponse (Apache ZooKeeper 3.9).
 */
export interface ConnectRequest {
  /** Ignored by servers; clients send 0. */
  readonly protocolVersion: number
  /**
   * The highest zxid that the client has seen, clamped to the safe range; use it only for comparisons. 0 for a new
   * client.
   */
  readonly lastZxidSeen: number
  /** The requested session timeout in milliseconds; may be negative. */
  readonly timeoutMs: number
  /** Both halves are 0 in a request for a new session. */
  readonly sessionHigh: number
  readonly sessionLow: number
  /** Null, empty or 16 zero bytes in a request for a new session. */
  readonly password: Uint8Array | null
  /** Whether the client accepts a read-only server. Null for an old client, whose response must omit the flag too. */
  readonly readOnly: boolean | null
}

export interface ConnectResponse {
  readonly protocolVersion: number
  /** The negotiated timeout in milliseconds; 0 when the session is refused (expired, unknown or wrong password). */
  readonly timeoutMs: number
  readonly sessionHigh: number
  readonly sessionLow: number
  /** 16 bytes; all zero when the session is refused. */
  readonly password: Uint8Array | null
  /** Whether the server is in read-only mode; null when the flag is absent. */
  readonly readOnly: boolean | null
}

export const PASSWORD_SIZE_BYTES = 16

export function writeConnectRequest(out: ByteWriter, request: ConnectRequest): void {
  out.int32(request.protocolVersion).safeLong(request.lastZxidSeen).int32(request.timeoutMs)
  out.int32(request.sessionHigh).int32(request.sessionLow).buffer(request.password)
  if (request.readOnly !== null) out.boolean(request.readOnly)
}

export function readConnectRequest(from: ByteReader): ConnectRequest {
  return {
    protocolVersion: from.int32('connect.protocolVersion'),
    lastZxidSeen: from.clampedLong('connect.lastZxidSeen'),
    timeoutMs: from.int32('connect.timeOut'),
    sessionHigh: from.int32('connect.sessionId'),
    sessionLow: from.int32('connect.sessionId'),
    password: from.copy('connect.passwd'),
    readOnly: from.remaining > 0 ? from.boolean('connect.readOnly') : null,
  }
}

export function writeConnectResponse(out: ByteWriter, response: ConnectResponse): void {
  out.int32(response.protocolVersion).int32(response.timeoutMs)
  out.int32(response.sessionHigh).int32(response.sessionLow).buffer(response.password)
  if (response.readOnly !== null) out.boolean(response.readOnly)
}

export function readConnectResponse(from: ByteReader): ConnectResponse {
  return {
    protocolVersion: from.int32('connected.protocolVersion'),
    timeoutMs: from.int32('connected.timeOut'),
    sessionHigh: from.int32('connected.sessionId'),
    sessionLow: from.int32('connected.sessionId'),
    password: from.copy('connected.passwd'),
    readOnly: from.remaining > 0 ? from.boolean('connected.readOnly') : null,
  }
}
