/** One request in a session of its own, without a login. Unlike a client, it never tries again, and tells how the attempt ended. */
import { connect } from 'node:net'
import { nodeTls } from '../../../base/io/node-tls.ts'
import { tlsConnectOptions } from '../../../base/io/tls-context.ts'
import type { ByteWriter } from '../../../base/kernel/bytes.ts'
import { ByteReader, DecodeError } from '../../../base/kernel/bytes.ts'
import type { TlsClientOptions } from '../../../base/kernel/ports.ts'
import type { Endpoint } from '../../../protocol/client/connect-string.ts'
import { PASSWORD_SIZE_BYTES, readConnectResponse, writeConnectRequest } from '../../../protocol/wire/connect.ts'
import { FRAME_HEADER_SIZE_BYTES, frameOf } from '../../../protocol/wire/frame.ts'
import { writeGetDataRequest } from '../../../protocol/wire/get-data.ts'
import { OpCode } from '../../../protocol/wire/op-code.ts'
import { readReplyHeader } from '../../../protocol/wire/reply-header.ts'
import { writeRequestHeader } from '../../../protocol/wire/request-header.ts'
import { WireError } from '../../../protocol/wire/wire-error.ts'

export type Attempt =
  /** `error` is one of WireError. */
  | { readonly kind: 'reply'; readonly error: number }
  | { readonly kind: 'failed'; readonly cause: Error }
  /** `closed`: without an answer of ZooKeeper. */
  | { readonly kind: 'closed' | 'timeout' }

type Write = (out: ByteWriter) => unknown

const XID = 1
const REPLY_HEADER_SIZE = 16
/** The answer to the connect request, and the header of the reply, fit into it. */
const HEAD_SIZE = 128

export function readRoot(at: Endpoint, tls: TlsClientOptions | null, timeoutMs: number): Promise<Attempt> {
  return attempt(at, tls, timeoutMs, OpCode.getData, (out) => writeGetDataRequest(out, { path: '/', watch: false }))
}

/** The first step of DIGEST-MD5 has no user and no password, so only a server without that mechanism rejects it. */
export async function refusesPasswords(
  at: Endpoint,
  tls: TlsClientOptions | null,
  timeoutMs: number,
): Promise<boolean> {
  const first = await attempt(at, tls, timeoutMs, OpCode.sasl, (out) => out.buffer(new Uint8Array()))
  return first.kind === 'reply' && first.error !== WireError.ok
}

/** The certificate of the server is not verified, because the request has no secret. */
function attempt(
  at: Endpoint,
  tls: TlsClientOptions | null,
  timeoutMs: number,
  type: number,
  body: Write,
): Promise<Attempt> {
  return new Promise((resolve) => {
    const socket =
      tls === null
        ? connect(at)
        : nodeTls().connect({ ...at, ...tlsConnectOptions(tls, at.host), rejectUnauthorized: false })
    let outcome: Attempt | null = null
    let head = Buffer.alloc(0)
    let hasAsked = false
    const timer = setTimeout(() => {
      outcome ??= { kind: 'timeout' }
      socket.destroy()
    }, timeoutMs)
    const onHead = (): void => {
      const replyAt = 2 * FRAME_HEADER_SIZE_BYTES + head.readUInt32BE(0)
      if (replyAt + REPLY_HEADER_SIZE > HEAD_SIZE) return void socket.destroy()
      if (!hasAsked && head.length >= replyAt - FRAME_HEADER_SIZE_BYTES) {
        if (readConnectResponse(new ByteReader(head, FRAME_HEADER_SIZE_BYTES)).timeoutMs <= 0)
          return void socket.destroy()
        hasAsked = true
        socket.write(frameOf((out) => writeRequestHeader(out, { xid: XID, type }), body))
      }
      if (head.length < replyAt + REPLY_HEADER_SIZE) return
      outcome = { kind: 'reply', error: readReplyHeader(new ByteReader(head, replyAt)).error }
      socket.write(frameOf((out) => writeRequestHeader(out, { xid: XID + 1, type: OpCode.closeSession })))
    }
    socket.once(tls === null ? 'connect' : 'secureConnect', () => socket.write(connectFrame(timeoutMs)))
    socket.on('data', (chunk: Buffer) => {
      if (outcome !== null) return void socket.end()
      head = Buffer.concat([head, chunk.subarray(0, HEAD_SIZE)])
      try {
        if (head.length >= FRAME_HEADER_SIZE_BYTES) onHead()
      } catch (error) {
        if (!(error instanceof DecodeError)) throw error
        socket.destroy()
      }
    })
    socket.on('error', (cause: Error) => {
      outcome ??= { kind: 'failed', cause }
      socket.destroy()
    })
    socket.once('close', () => {
      clearTimeout(timer)
      resolve(outcome ?? { kind: 'closed' })
    })
  })
}

function connectFrame(timeoutMs: number): Buffer {
  const session = { sessionHigh: 0, sessionLow: 0, password: new Uint8Array(PASSWORD_SIZE_BYTES) }
  return frameOf((out) =>
    writeConnectRequest(out, { protocolVersion: 0, lastZxidSeen: 0, timeoutMs, ...session, readOnly: true }),
  )
}
