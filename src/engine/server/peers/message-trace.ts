import type { Clock } from '../../../base/kernel/ports.ts'
import type { PeerMessage } from './peer-message.ts'

interface TracedMessage {
  readonly isSent: boolean
  readonly kind: PeerMessage['kind']
  readonly atMs: number
}

/** Keeps the last messages of one link, to log them when it breaks (`messageTracker.*`). */
export class MessageTrace {
  readonly #clock: Clock
  readonly #max: number
  /** A ring buffer: when it is full, the oldest entry is at `#next`. */
  readonly #passages: TracedMessage[] = []
  #next = 0

  /** @param max number of messages to keep, sent and received together */
  constructor(clock: Clock, max: number) {
    this.#clock = clock
    this.#max = max
  }

  sent(message: PeerMessage): void {
    this.#keep({ isSent: true, kind: message.kind, atMs: this.#clock.nowMs() })
  }

  received(message: PeerMessage): void {
    this.#keep({ isSent: false, kind: message.kind, atMs: this.#clock.nowMs() })
  }

  /** Oldest first, each with its age. */
  get text(): string {
    const nowMs = this.#clock.nowMs()
    const oldestFirst = [...this.#passages.slice(this.#next), ...this.#passages.slice(0, this.#next)]
    return oldestFirst
      .map(({ isSent, kind, atMs }) => `${isSent ? 'sent' : 'received'} ${kind} ${Math.round(nowMs - atMs)} ms before`)
      .join(', ')
  }

  #keep(passage: TracedMessage): void {
    this.#passages[this.#next] = passage
    this.#next = (this.#next + 1) % this.#max
  }
}
