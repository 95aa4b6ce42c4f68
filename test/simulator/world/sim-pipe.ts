import type { Timer } from '../../../src/base/kernel/ports.ts'
import type { Prng } from '../../../src/base/kernel/prng.ts'
import type { LinkConditions } from './link.ts'
import type { Scheduler } from './scheduler.ts'
import type { SimProcess } from './sim-process.ts'

/** Total size of the send and receive buffers of the two operating systems. */
const WINDOW_BYTES = 128 * 1024
/** Time without acknowledgements after which the sender closes the connection. */
const GIVE_UP_MS = 30_000

/** The part of the network that a pipe uses. */
export interface Wire {
  readonly scheduler: Scheduler
  readonly prng: Prng
  link(from: string, to: string): LinkConditions
  isBlocked(from: string, to: string): boolean
  drawDelayMs(from: string, to: string): number
  addPipe(pipe: SimPipe): void
  removePipe(pipe: SimPipe): void
}

/** The part of a connection end that a pipe uses. */
export interface PipeEnd {
  readonly host: string
  readonly process: SimProcess
  /** The process has closed this end or has ended. */
  readonly isGone: boolean
  readonly isPaused: boolean
  readonly outgoing: SimPipe
  /** The operating system accepted the end mark. */
  onFinishSent(): void
  /** The operating system accepted all buffered bytes. */
  onFlushed(): void
  onOpened(): void
  onArrived(bytes: Buffer): void
  /** The peer has finished writing. */
  onFinished(): void
  /** The connection broke. */
  closeWith(error: Error): void
}

type Packet =
  | { readonly kind: 'opened'; readonly readyAtMs: number }
  | { readonly kind: 'data'; readonly bytes: Buffer; readonly readyAtMs: number }
  | { readonly kind: 'finished'; readonly readyAtMs: number }
  | { readonly kind: 'reset'; readonly readyAtMs: number }

/**
 * One direction of a connection: bytes buffered by the sender, packets in transit, and bytes not yet read by the
 * receiver.
 */
export class SimPipe {
  readonly sender: PipeEnd
  readonly receiver: PipeEnd
  readonly #wire: Wire
  /** Written by the process, but not yet accepted by the operating system. */
  #buffered: Uint8Array[] = []
  #bufferedBytes = 0
  #finishes = false
  #isFinishSent = false
  /** Accepted by the operating system, but not yet acknowledged by the receiver. */
  #windowUsedBytes = 0
  #packets: Packet[] = []
  #lastReadyAtMs = 0
  #delivery: Timer | null = null
  /** Bytes whose acknowledgement cannot return because the reverse link is blocked. */
  #unackedBytes = 0
  #givesUp: Timer | null = null

  constructor(wire: Wire, sender: PipeEnd, receiver: PipeEnd) {
    this.#wire = wire
    this.sender = sender
    this.receiver = receiver
    wire.addPipe(this)
  }

  get bufferedBytes(): number {
    return this.#bufferedBytes
  }

  /** Whether the operating system has accepted all bytes and the end mark. */
  get isFinishSent(): boolean {
    return this.#isFinishSent
  }

  write(bytes: Uint8Array): void {
    if (this.#finishes || bytes.length === 0) return
    this.#buffered.push(bytes)
    this.#bufferedBytes += bytes.length
    this.#fill()
  }

  /** The first packet from the accepting side. The `connect` of the other side succeeds when it arrives. */
  sendOpened(): void {
    this.#send({ kind: 'opened', readyAtMs: this.#drawReadyAtMs(1) })
  }

  /** Sends the buffered bytes, then the end mark. */
  finish(): void {
    this.#finishes = true
    this.#fill()
  }

  /**
   * The sending process ended or closed the connection. Its buffered bytes are lost; packets in transit may still
   * arrive.
   */
  abandon(how: 'finished' | 'reset' | 'silent'): void {
    this.#buffered = []
    this.#bufferedBytes = 0
    if (this.#isFinishSent) return
    this.#finishes = true
    this.#isFinishSent = true
    if (how === 'silent') {
      this.#schedule()
      return
    }
    if (how === 'reset') this.#packets = this.#packets.filter((packet) => packet.kind === 'opened')
    this.#send({ kind: how, readyAtMs: this.#drawReadyAtMs(1) })
  }

  /** Answers a packet for a connection that does not exist at this end with a reset. */
  refuse(): void {
    this.#wire.addPipe(this)
    this.#send({ kind: 'reset', readyAtMs: this.#drawReadyAtMs(1) })
  }

  breakBothEnds(): void {
    this.sender.closeWith(new Error('connection reset'))
    this.receiver.closeWith(new Error('connection reset'))
  }

  /** Continues delivery after the reader resumed, the link changed or the machine restarted. */
  wake(): void {
    const { sender, receiver } = this
    if (this.#unackedBytes > 0 && !this.#wire.isBlocked(receiver.host, sender.host)) {
      const bytes = this.#unackedBytes
      this.#unackedBytes = 0
      this.#acknowledge(bytes)
    }
    this.#schedule()
  }

  /** Stops all deliveries. */
  close(): void {
    this.#packets = []
    this.#delivery?.cancel()
    this.#delivery = null
    this.#givesUp?.cancel()
    this.#wire.removePipe(this)
  }

  #fill(): void {
    while (this.#bufferedBytes > 0 && this.#windowUsedBytes < WINDOW_BYTES) {
      const first = this.#buffered[0] as Uint8Array
      const bytes = Buffer.from(first.subarray(0, WINDOW_BYTES - this.#windowUsedBytes))
      if (bytes.length === first.length) this.#buffered.shift()
      else this.#buffered[0] = first.subarray(bytes.length)
      this.#bufferedBytes -= bytes.length
      this.#windowUsedBytes += bytes.length
      this.#send({ kind: 'data', bytes, readyAtMs: this.#drawReadyAtMs(bytes.length) })
    }
    if (this.#bufferedBytes > 0) return
    if (this.#finishes && !this.#isFinishSent) {
      this.#isFinishSent = true
      this.#send({ kind: 'finished', readyAtMs: this.#drawReadyAtMs(1) })
      this.sender.onFinishSent()
    }
    this.sender.onFlushed()
  }

  #drawReadyAtMs(bytes: number): number {
    const { sender, receiver } = this
    const link = this.#wire.link(sender.host, receiver.host)
    const fromMs = Math.max(this.#lastReadyAtMs, this.#wire.scheduler.nowMs) + bytes / link.bytesPerMs
    const delayMs = this.#wire.drawDelayMs(sender.host, receiver.host)
    this.#lastReadyAtMs = Math.max(fromMs, this.#wire.scheduler.nowMs + delayMs)
    return this.#lastReadyAtMs
  }

  #send(packet: Packet): void {
    this.#packets.push(packet)
    this.#schedule()
  }

  #schedule(): void {
    const packet = this.#packets[0]
    if (packet === undefined) {
      // After a silent end there are no more packets.
      if (this.#isFinishSent) this.#wire.removePipe(this)
      return
    }
    if (this.#delivery !== null) return
    const { sender, receiver } = this
    if (this.#wire.isBlocked(sender.host, receiver.host) || !receiver.process.isPowered) {
      this.#startGivingUp()
      return
    }
    this.#givesUp?.cancel()
    this.#givesUp = null
    if (receiver.isPaused && packet.kind !== 'reset') return
    const waitMs = Math.max(0, packet.readyAtMs - this.#wire.scheduler.nowMs)
    this.#delivery = this.#wire.scheduler.after(waitMs, `${sender.host}>${receiver.host}`, () => {
      this.#delivery = null
      this.#deliver()
      this.#schedule()
    })
  }

  #startGivingUp(): void {
    this.#givesUp ??= this.#wire.scheduler.after(GIVE_UP_MS, `${this.sender.host} gives up`, () => {
      this.sender.closeWith(new Error('connection timed out'))
      this.close()
    })
  }

  #deliver(): void {
    const { sender, receiver } = this
    const packet = this.#packets[0]
    // Conditions may have changed since this was scheduled. In that case `#schedule` tries again.
    if (packet === undefined || this.#wire.isBlocked(sender.host, receiver.host)) return
    if (!receiver.process.isPowered || (receiver.isPaused && packet.kind !== 'reset')) return
    if (receiver.isGone) {
      // The connection does not exist at this end, so the operating system sends a reset.
      this.close()
      if (packet.kind !== 'reset') receiver.outgoing.refuse()
      return
    }
    if (packet.kind === 'data') {
      const piece = this.#takePiece()
      this.#acknowledgeLater(piece.length)
      receiver.onArrived(piece)
      return
    }
    this.#packets.shift()
    switch (packet.kind) {
      case 'opened':
        receiver.onOpened()
        break
      case 'finished':
        this.close()
        receiver.onFinished()
        break
      case 'reset':
        this.close()
        receiver.closeWith(new Error('connection reset by peer'))
    }
  }

  /**
   * Joins the packets that have arrived and splits them at a random point, because a TCP stream does not keep message
   * boundaries.
   */
  #takePiece(): Buffer {
    const { scheduler, prng } = this.#wire
    const ready: Buffer[] = []
    for (let packet = this.#packets[0]; packet?.kind === 'data'; packet = this.#packets[0]) {
      if (packet.readyAtMs > scheduler.nowMs) break
      ready.push(packet.bytes)
      this.#packets.shift()
    }
    const joined = ready.length === 1 ? (ready[0] as Buffer) : Buffer.concat(ready)
    if (joined.length < 2 || prng.chance(0.8)) return joined
    const cutAt = prng.chance(0.5)
      ? prng.between(1, Math.min(8, joined.length - 1))
      : prng.between(1, joined.length - 1)
    const restAtMs = scheduler.nowMs + (prng.chance(0.5) ? 0 : prng.float())
    this.#lastReadyAtMs = Math.max(this.#lastReadyAtMs, restAtMs)
    this.#packets.unshift({ kind: 'data', bytes: joined.subarray(cutAt), readyAtMs: restAtMs })
    return joined.subarray(0, cutAt)
  }

  #acknowledgeLater(bytes: number): void {
    if (this.#wire.isBlocked(this.receiver.host, this.sender.host)) this.#unackedBytes += bytes
    else this.#acknowledge(bytes)
  }

  #acknowledge(bytes: number): void {
    const isWindowFull = this.#windowUsedBytes >= WINDOW_BYTES
    if (!isWindowFull && this.#bufferedBytes === 0) {
      this.#windowUsedBytes -= bytes
      return
    }
    const delayMs = this.#wire.drawDelayMs(this.receiver.host, this.sender.host)
    this.#wire.scheduler.after(delayMs, `${this.receiver.host}>${this.sender.host} ack`, () => {
      this.#windowUsedBytes -= bytes
      this.#fill()
    })
  }
}
