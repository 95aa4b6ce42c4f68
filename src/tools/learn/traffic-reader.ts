import { ByteReader, DecodeError } from '../../base/kernel/bytes.ts'
import { readConnectRequest, readConnectResponse } from '../../protocol/wire/connect.ts'
import { FrameReader } from '../../protocol/wire/frame-reader.ts'
import { OpCode } from '../../protocol/wire/op-code.ts'
import { readWatchEvent, WatchEventType, type WatchEvent } from '../../protocol/wire/watch-event.ts'
import { WireError } from '../../protocol/wire/wire-error.ts'
import { learnAnswer, type Asked } from './answer.ts'
import { readRequest } from './builtin-command.ts'
import type { WaitingLine } from './trace-recorder.ts'
import type { Traffic } from './traffic.ts'
import { sessionNumber, Transaction } from './transaction.ts'

/** Above any value of jute.maxbuffer that is in use. Larger frames end the reading of a connection, not the connection. */
const FRAME_BYTES_MAX = 64 * 1024 * 1024
const NOTIFICATION_XID = -1
/** A client library sends these by itself, some libraries with a reserved xid and others with an ordinary one. */
const OF_THE_LIBRARY: readonly number[] = [OpCode.ping, OpCode.auth, OpCode.sasl, OpCode.setWatches, OpCode.setWatches2]
const ZXID_BYTES = 8
/** A four-letter word stands where the length of the first frame would be. */
const isWord = (length: number): boolean => [24, 16, 8, 0].every((shift) => isLetter((length >>> shift) & 0xff))
const isLetter = (code: number): boolean => code >= 0x61 && code <= 0x7a

/** Further requests of a connection are counted, but their answers are not read. */
const PENDING_MAX = 100_000
const NOTIFIED_MAX = 1_000

/**
 * Reads the requests of one client and the replies to it, as far as a workload needs them. Values are not kept, nor logins.
 * Bytes that are not ZooKeeper's protocol, such as TLS, make it unreadable. A record that cannot be decoded affects only its frame.
 */
export class TrafficReader {
  readonly #traffic: Traffic
  readonly #nowMs: () => number
  readonly #transaction = new Transaction(true)
  readonly #requests: FrameReader
  readonly #replies: FrameReader
  readonly #from = new ByteReader(Buffer.alloc(0))
  /** Requests without a reply, by xid. Replies to logins overtake others, so their order does not identify them. */
  readonly #pending = new Map<number, Asked>()
  /** Paths that the client has not read since their notification. */
  readonly #notified = new Set<string>()
  /** Null until the server has accepted the client, and after the client has closed its session. */
  #session: { readonly number: number; readonly timeoutMs: number } | null = null
  /** When the client asked for a new session; null: it has one. */
  #openingMs: number | null = null
  #opening: WaitingLine | null = null
  #isConnected = false
  #isAnswered = false
  #isReadable = true
  #isCommand = false

  /** @param nowMs the wall clock, with a fraction */
  constructor(traffic: Traffic, nowMs: () => number) {
    this.#traffic = traffic
    this.#nowMs = nowMs
    const frames = (onFrame: (from: ByteReader) => void): FrameReader =>
      new FrameReader(FRAME_BYTES_MAX, {
        onFrame: (bytes, start, end) => {
          this.#attempt(() => onFrame(this.#from.reset(bytes, start, end)))
          return true
        },
      })
    this.#requests = frames((from) => this.#onRequest(from))
    this.#replies = frames((from) => this.#onReply(from))
  }

  /** `command`: a four-letter word of an administrator. */
  get kind(): 'client' | 'command' | 'unreadable' | 'silent' {
    if (this.#isCommand) return 'command'
    if (!this.#isReadable) return 'unreadable'
    return this.#isConnected && this.#isAnswered ? 'client' : 'silent'
  }

  onClientData(bytes: Buffer): void {
    if (!this.#isReadable || this.#requests.push(bytes) !== 'badLength') return
    this.#isCommand = !this.#isConnected && isWord(this.#requests.badLength)
    this.#giveUp()
  }

  onServerData(bytes: Buffer): void {
    if (this.#isReadable && this.#replies.push(bytes) === 'badLength') this.#giveUp()
  }

  onClosed(): void {
    this.#leaveOutPending()
    if (this.#session !== null) {
      this.#traffic.lost(this.#session.number, this.#nowMs() + this.#session.timeoutMs)
    }
  }

  #attempt(read: () => void): void {
    if (!this.#isReadable) return
    if (!decodes(read) && !this.#isConnected) this.#giveUp()
  }

  #giveUp(): void {
    this.#isReadable = false
    this.#leaveOutPending()
  }

  /** Their answers will not be read, and other lines wait for them. */
  #leaveOutPending(): void {
    if (this.#opening?.state === 'waiting') this.#opening.state = 'left-out'
    for (const asked of this.#pending.values()) release(asked)
    this.#pending.clear()
  }

  #onRequest(from: ByteReader): void {
    const nowMs = this.#nowMs()
    if (!this.#isConnected) {
      this.#onConnect(from, nowMs)
      return
    }
    const xid = from.int32('xid')
    const type = from.int32('type')
    if (OF_THE_LIBRARY.includes(type)) return
    if (type === OpCode.closeSession) {
      if (this.#session !== null) this.#traffic.closed(this.#session.number, nowMs)
      this.#session = null
      return
    }
    const { requests, inFlight, trace } = this.#traffic
    const transaction = this.#transaction.reset(nowMs, this.#session?.number ?? -1)
    if (!decodes(() => readRequest(type, from, transaction))) transaction.reset(nowMs, transaction.session)
    requests.add(transaction)
    const { kind, path, valueBytes, parts } = transaction
    const asked = { kind, type, path, valueBytes, parts, line: trace?.request(transaction, false) ?? null }
    release(this.#pending.get(xid))
    if (this.#pending.size < PENDING_MAX) this.#pending.set(xid, asked)
    else release(asked)
    inFlight.add(this.#pending.size)
  }

  #onConnect(from: ByteReader, nowMs: number): void {
    const { sessionHigh, sessionLow } = readConnectRequest(from)
    this.#isConnected = true
    if (sessionHigh !== 0 || sessionLow !== 0) return
    this.#openingMs = nowMs
    const event = this.#transaction.reset(nowMs, -1)
    event.kind = 'open-session'
    this.#opening = this.#traffic.trace?.request(event, false) ?? null
  }

  #onReply(from: ByteReader): void {
    if (!this.#isAnswered) {
      this.#isAnswered = true
      this.#onConnected(from)
      return
    }
    const xid = from.int32('xid')
    const asked = this.#pending.get(xid)
    this.#pending.delete(xid)
    release(asked)
    from.skip(ZXID_BYTES, 'zxid')
    const error = from.int32('error')
    if (asked === undefined) {
      if (xid === NOTIFICATION_XID) this.#onNotification(readWatchEvent(from))
      return
    }
    if (error === WireError.noAuth) this.#traffic.deniedCount++
    const { requests, tree, trace } = this.#traffic
    const { kind, type, path } = asked
    const { reads } = requests
    if (error === WireError.noNode && (kind === 'get' || kind === 'exists' || kind === 'children'))
      reads.missing[kind]++
    if (error === WireError.ok && kind === 'children') reads.addList(type, from.fork())
    const valueBytes = learnAnswer(asked, error, from, tree)
    if (kind === 'get' && valueBytes >= 0) {
      const sizes = this.#notified.delete(path) ? reads.notifiedSizes : reads.otherSizes
      sizes.add(valueBytes)
      requests.sizes.add(valueBytes)
    }
    trace?.flush()
  }

  #onNotification(event: WatchEvent): void {
    this.#traffic.watches.add(this, event, this.#nowMs())
    if (this.#notified.size >= NOTIFIED_MAX) this.#notified.clear()
    if (event.type !== WatchEventType.nodeChildrenChanged) this.#notified.add(event.path)
  }

  /** A timeout of 0 refuses the session. */
  #onConnected(from: ByteReader): void {
    const { timeoutMs, sessionHigh, sessionLow } = readConnectResponse(from)
    const { trace } = this.#traffic
    const number = sessionNumber(sessionHigh, sessionLow)
    if (this.#opening !== null) {
      this.#opening.state = timeoutMs > 0 ? 'answered' : 'left-out'
    }
    if (timeoutMs <= 0) return
    // A client may send requests before it knows its session.
    for (const line of [this.#opening, ...[...this.#pending.values()].map((asked) => asked.line)]) {
      if (line !== null) line.session = trace?.knowSession(number) ?? null
    }
    trace?.flush()
    this.#session = { number, timeoutMs }
    this.#traffic.connected(number)
    this.#traffic.requests.addTimeout(number, timeoutMs)
    if (this.#openingMs !== null) this.#traffic.opened(number, this.#openingMs)
    else trace?.knowSession(number)
  }
}

/** Later lines of the trace stop waiting for this request. */
function release(asked: Asked | undefined): void {
  if (asked?.line?.state === 'waiting') asked.line.state = 'answered'
}

function decodes(read: () => void): boolean {
  try {
    read()
    return true
  } catch (error) {
    if (error instanceof DecodeError) return false
    throw error
  }
}
