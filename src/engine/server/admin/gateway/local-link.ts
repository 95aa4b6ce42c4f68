import { ByteReader, type ByteWriter } from '../../../../base/kernel/bytes.ts'
import type { Clock, Connection } from '../../../../base/kernel/ports.ts'
import { readConnectResponse, writeConnectRequest, type ConnectResponse } from '../../../../protocol/wire/connect.ts'
import { FrameReader, type FrameSink } from '../../../../protocol/wire/frame-reader.ts'
import { frameOf } from '../../../../protocol/wire/frame.ts'
import { OpCode } from '../../../../protocol/wire/op-code.ts'
import { readReplyHeader } from '../../../../protocol/wire/reply-header.ts'
import { WireError } from '../../../../protocol/wire/wire-error.ts'
import { Xid } from '../../../../protocol/wire/xid.ts'
import { LocalPipe, type PipeClient } from './local-pipe.ts'

interface LocalReply {
  readonly error: number
  /** For a read, the zxid of the newest change it could see; for a write, its own zxid. */
  readonly zxid: number
  /** Positioned at the response record; valid only during the call. */
  readonly record: ByteReader
}

type OnReply = (reply: LocalReply) => void

const LOST: LocalReply = { error: WireError.connectionLoss, zxid: -1, record: new ByteReader(Buffer.alloc(0)) }
const FRAME_SIZE_MAX = 2 ** 31 - 1

/** A connection from the gateway to its own server: a handshake, then requests and replies in order. */
export class LocalLink implements PipeClient, FrameSink {
  readonly #pipe: LocalPipe
  readonly #frames = new FrameReader(FRAME_SIZE_MAX, this)
  readonly #waiting: OnReply[] = []
  #onConnected: ((response: ConnectResponse | null) => void) | null
  #lastXid = 0
  #isClosed = false

  /**
   * @param session has the id 0 to create a new session
   *
   * @param onConnected called once, with the server's response, or null if the connection closed first
   */
  constructor(
    clock: Clock,
    accept: (connection: Connection) => void,
    session: { readonly high: number; readonly low: number; readonly password: Uint8Array; readonly timeoutMs: number },
    onConnected: (response: ConnectResponse | null) => void,
  ) {
    this.#onConnected = onConnected
    this.#pipe = new LocalPipe(clock, this)
    accept(this.#pipe)
    const { high: sessionHigh, low: sessionLow, password, timeoutMs } = session
    const request = {
      protocolVersion: 0,
      lastZxidSeen: 0,
      timeoutMs,
      sessionHigh,
      sessionLow,
      password,
      readOnly: false,
    }
    this.#pipe.send(frameOf((out) => writeConnectRequest(out, request)))
  }

  get isOpen(): boolean {
    return !this.#isClosed
  }

  /** @param onReply called once; gets CONNECTIONLOSS if the connection closes before the reply */
  request(type: number, write: (out: ByteWriter) => void, onReply: OnReply): void {
    if (this.#isClosed) {
      onReply(LOST)
      return
    }
    this.#waiting.push(onReply)
    this.#send(++this.#lastXid, type, write)
  }

  ping(): void {
    if (!this.#isClosed) this.#send(Xid.ping, OpCode.ping, () => undefined)
  }

  hangUp(): void {
    this.#pipe.hangUp()
  }

  onBytes(bytes: Uint8Array): void {
    this.#frames.push(Buffer.from(bytes))
  }

  onFrame(bytes: Buffer, start: number, end: number): boolean {
    const record = new ByteReader(bytes.subarray(start, end))
    if (this.#onConnected !== null) {
      const onConnected = this.#onConnected
      this.#onConnected = null
      onConnected(readConnectResponse(record))
      return true
    }
    const { xid, zxid, error } = readReplyHeader(record)
    if (xid > 0) this.#waiting.shift()?.({ error, zxid, record })
    return true
  }

  onClosed(): void {
    this.#isClosed = true
    const onConnected = this.#onConnected
    this.#onConnected = null
    onConnected?.(null)
    for (const onReply of this.#waiting.splice(0)) onReply(LOST)
  }

  #send(xid: number, type: number, write: (out: ByteWriter) => void): void {
    this.#pipe.send(frameOf((out) => out.int32(xid).int32(type), write))
  }
}
