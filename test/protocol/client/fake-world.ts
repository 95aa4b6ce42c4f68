import { ByteReader, ByteWriter } from '../../../src/base/kernel/bytes.ts'
import type { Connection, ConnectionHandler, Entropy, Network } from '../../../src/base/kernel/ports.ts'
import { Prng } from '../../../src/base/kernel/prng.ts'
import type { ClientOptions } from '../../../src/protocol/client/client-options.ts'
import { ZooKeeperClient } from '../../../src/protocol/client/zookeeper-client.ts'
import { readConnectRequest, writeConnectResponse, type ConnectRequest } from '../../../src/protocol/wire/connect.ts'
import { beginFrame, endFrame } from '../../../src/protocol/wire/frame.ts'
import { FrameReader } from '../../../src/protocol/wire/frame-reader.ts'
import { OpCode, type OpName } from '../../../src/protocol/wire/op-code.ts'
import { KeeperState } from '../../../src/protocol/wire/watch-event.ts'
import { withTemporaryCopy } from '../../simulator/world/temporary-copy.ts'
import { ManualClock } from '../../support/manual-clock.ts'
import { readRequestHeader, writeReplyHeader, writeWatchEvent } from '../wire/counterparts.ts'

class FakeConnection implements Connection {
  handler: ConnectionHandler = { onData: () => undefined, onDrain: () => undefined, onClose: () => undefined }
  readonly remoteHost: string
  readonly remotePort: number
  readonly tls = null
  readonly bufferedBytes = 0
  readonly written: Buffer[] = []
  isClogged = false
  isDestroyed = false

  constructor(host: string, port: number) {
    this.remoteHost = host
    this.remotePort = port
  }

  write(bytes: Uint8Array): boolean {
    this.written.push(Buffer.from(bytes))
    return !this.isClogged
  }

  pause(): void {}
  resume(): void {}

  end(): void {
    this.isDestroyed = true
  }

  destroy(): void {
    this.isDestroyed = true
  }
}

interface Asked {
  readonly xid: number
  readonly type: number
  /** Positioned at the start of the record. */
  readonly from: ByteReader
}

/** The server side of one connection, controlled by the test. */
export class ScriptedServer {
  readonly #clock: ManualClock
  readonly #connection: FakeConnection
  readonly #out = new ByteWriter()
  readonly #asked: Asked[] = []
  readonly #frames: FrameReader
  #readCount = 0
  #handshake: ConnectRequest | null = null

  constructor(clock: ManualClock, connection: FakeConnection) {
    this.#clock = clock
    this.#connection = connection
    this.#frames = new FrameReader(2 ** 20, {
      onFrame: (bytes, start, end) => {
        const from = new ByteReader(bytes, start, end)
        if (this.#handshake === null) this.#handshake = readConnectRequest(from)
        else this.#asked.push({ ...readRequestHeader(from), from })
        return true
      },
    })
  }

  get where(): string {
    return `${this.#connection.remoteHost}:${this.#connection.remotePort}`
  }

  get handshake(): ConnectRequest {
    this.#read()
    if (this.#handshake === null) throw new Error('the client has not sent a handshake')
    return this.#handshake
  }

  /** Number of writes of the client to the socket. */
  get writeCount(): number {
    return this.#connection.written.length
  }

  get isDropped(): boolean {
    return this.#connection.isDestroyed
  }

  set isClogged(value: boolean) {
    this.#connection.isClogged = value
  }

  drain(): void {
    this.#connection.isClogged = false
    this.#connection.handler.onDrain()
  }

  /** Answers the handshake. */
  establish(options: { sessionLow?: number; timeoutMs?: number; readOnly?: boolean } = {}): this {
    const high = 0x01000000
    const timeoutMs = options.timeoutMs ?? this.handshake.timeoutMs
    this.send((out) =>
      writeConnectResponse(out, {
        protocolVersion: 0,
        timeoutMs,
        sessionHigh: timeoutMs === 0 ? 0 : high,
        sessionLow: timeoutMs === 0 ? 0 : (options.sessionLow ?? 77),
        password: Buffer.alloc(16, timeoutMs === 0 ? 0 : 5),
        readOnly: options.readOnly ?? false,
      }),
    )
    return this
  }

  /** @returns the oldest request that the test has not read yet; throws when it is of another type */
  next(op: OpName): Asked {
    this.#read()
    const request = this.#asked.shift()
    if (request === undefined) throw new Error(`the client has not sent a ${op} request`)
    if (request.type !== OpCode[op]) throw new Error(`the client sent request type ${request.type} instead of ${op}`)
    return request
  }

  /** Number of requests that the test has not read yet. */
  get askedCount(): number {
    this.#read()
    return this.#asked.length
  }

  reply(to: { xid: number }, options: { zxid?: number; error?: number }, write?: (out: ByteWriter) => void): void {
    this.queueReply(to, options, write)
    this.deliver()
  }

  event(type: number, path: string, zxid = -1): void {
    this.queueEvent(type, path, zxid)
    this.deliver()
  }

  queueReply(to: { xid: number }, options: { zxid?: number; error?: number }, write?: (out: ByteWriter) => void): void {
    this.#frame((out) => {
      writeReplyHeader(out, { xid: to.xid, zxid: options.zxid ?? 1, error: options.error ?? 0 })
      write?.(out)
    })
  }

  queueEvent(type: number, path: string, zxid = -1): void {
    this.#frame((out) => {
      writeReplyHeader(out, { xid: -1, zxid, error: 0 })
      writeWatchEvent(out, { type, state: KeeperState.syncConnected, path })
    })
  }

  /** Sends the queued replies in one chunk, or in chunks of `size` bytes. */
  deliver(size = Infinity): void {
    const bytes = this.#out.take()
    for (let start = 0; start < bytes.length; start += size) {
      this.sendRaw(bytes.subarray(start, start + size))
    }
  }

  send(write: (out: ByteWriter) => void): void {
    this.#frame(write)
    this.deliver()
  }

  sendRaw(bytes: Uint8Array): void {
    withTemporaryCopy(bytes, (copy) => this.#connection.handler.onData(copy))
  }

  drop(error: Error | null = null): void {
    this.#connection.isDestroyed = true
    this.#connection.handler.onClose(error)
  }

  #frame(write: (out: ByteWriter) => void): void {
    const frame = beginFrame(this.#out)
    write(this.#out)
    endFrame(this.#out, frame)
  }

  #read(): void {
    this.#clock.endTurn()
    for (const bytes of this.#connection.written.slice(this.#readCount)) this.#frames.push(bytes)
    this.#readCount = this.#connection.written.length
  }
}

interface Attempt {
  readonly host: string
  readonly port: number
  readonly timeoutMs: number
  readonly onConnected: (result: Connection | Error) => void
  isCancelled: boolean
}

export class FakeWorld implements Network {
  readonly clock = new ManualClock(1_000)
  readonly #prng = new Prng(7)
  readonly entropy: Entropy = { fill: (bytes) => this.#prng.fill(bytes) }
  readonly attempts: Attempt[] = []

  client(connectString: string, settings: Partial<ClientOptions> = {}): ZooKeeperClient {
    return new ZooKeeperClient({
      network: this,
      clock: this.clock,
      entropy: this.entropy,
      connectString,
      sessionTimeoutMs: 9_000,
      ...settings,
    })
  }

  listen(): void {
    throw new Error('a client does not listen')
  }

  connect(
    to: { readonly host: string; readonly port: number; readonly timeoutMs: number },
    onConnected: (result: Connection | Error) => void,
  ): { cancel(): void } {
    const attempt: Attempt = { ...to, onConnected, isCancelled: false }
    this.attempts.push(attempt)
    return { cancel: () => (attempt.isCancelled = true) }
  }

  /** Accepts the oldest connection attempt. */
  accept(): ScriptedServer {
    const attempt = this.#nextAttempt()
    const connection = new FakeConnection(attempt.host, attempt.port)
    attempt.onConnected(connection)
    return new ScriptedServer(this.clock, connection)
  }

  refuse(): string {
    const attempt = this.#nextAttempt()
    attempt.onConnected(new Error(`${attempt.host}:${attempt.port} refused`))
    return `${attempt.host}:${attempt.port}`
  }

  #nextAttempt(): Attempt {
    const attempt = this.attempts.shift()
    if (attempt === undefined) throw new Error('the client has not tried to connect')
    return attempt
  }
}
