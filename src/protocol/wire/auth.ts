import type { ByteReader, ByteWriter } from '../../base/kernel/bytes.ts'

/**
 * auth (op code 100, xid -4): adds an identity to the connection, not to the session.
 *
 *   request   type: int (0) · scheme: ustring · auth: buffer
 *   response  no body; on failure AUTHFAILED, then the server closes the connection
 *
 * Source: zookeeper.jute, AuthPacket (Apache ZooKeeper 3.9).
 */
export interface AuthRequest {
  /** Servers treat null as an unknown scheme. */
  readonly scheme: string | null
  /** Credentials in the scheme's format, `user:password` for digest. Secret: never print them. */
  readonly auth: Uint8Array | null
}

export function writeAuthRequest(out: ByteWriter, request: AuthRequest): void {
  out.int32(0).string(request.scheme).buffer(request.auth)
}

export function readAuthRequest(from: ByteReader): AuthRequest {
  from.skip(4, 'auth.type')
  return { scheme: from.nullableString('auth.scheme'), auth: from.copy('auth.auth') }
}
