import type { Socket } from 'node:net'
import type { ElectionGreeting } from './apache/election-greeting.ts'
import type { PreciseTimers } from '../../base/io/precise-timers.ts'
import type { Timer } from '../../base/kernel/ports.ts'
import type { Prng } from '../../base/kernel/prng.ts'
import type { PlannedLink } from '../../plan/model/plan.ts'
import type { RelayedLink } from './relayed-link.ts'

/** TCP payload of an Ethernet packet with TCP timestamps (RFC 879, RFC 7323). */
const SEGMENT_BYTES = 1_448
/**
 * Number of later segments that must arrive before their acknowledgements report a lost one to the sender (RFC 5681).
 */
const SEGMENTS_BEHIND = 3
/** Linux retransmits an unacknowledged segment after the round trip time plus at least this delay (TCP_RTO_MIN). */
const TIMEOUT_MIN_MS = 200
/** Limit on the attempts to send a segment. Worse losses would amount to a broken link. */
const TRIES_MAX = 8
/** Maximum number of bytes in transit in one direction. The sender waits for more, as with a full TCP window. */
const IN_FLIGHT_MAX_BYTES = 16 * 1024 * 1024
const CUT_POLL_MS = 10

type Packet =
  | { readonly kind: 'data'; readonly atMs: number; readonly bytes: Buffer }
  | { readonly kind: 'end'; readonly atMs: number }
  | { readonly kind: 'reset'; readonly atMs: number }

/**
 * Simulates one direction of a connection over a link. Bytes and the end of the stream arrive in order, delayed by the
 * link's delay plus a uniformly distributed jitter.
 */
export class LinkDirection {
  readonly #from: Socket
  readonly #to: Socket
  readonly #link: RelayedLink
  readonly #prng: Prng
  readonly #timers: PreciseTimers
  readonly #inTransit: Packet[] = []
  #inFlightBytes = 0
  #lastMs = 0
  #hasEnded = false
  #timer: Timer | null = null

  /**
   * Starts to forward data from one socket to the other.
   * @param greeting rewrites the first bytes; null: forward them unchanged
   */
  constructor(
    from: Socket,
    to: Socket,
    link: RelayedLink,
    { prng, timers }: { readonly prng: Prng; readonly timers: PreciseTimers },
    greeting: ElectionGreeting | null,
  ) {
    this.#from = from
    this.#to = to
    this.#link = link
    this.#prng = prng
    this.#timers = timers
    from.on('data', (bytes: Buffer) => this.#onData(greeting === null ? bytes : greeting.next(bytes)))
    from.once('end', () => {
      this.#hasEnded = true
      if (greeting !== null) this.#onData(greeting.rest())
      this.#send({ kind: 'end', atMs: this.#arrivalMs(0) })
    })
    from.once('close', (hadError) => {
      if (hadError || !this.#hasEnded) this.#send({ kind: 'reset', atMs: this.#arrivalMs(0) })
    })
    to.once('close', () => {
      this.#inTransit.length = 0
      this.#timer?.cancel()
      this.#timer = null
      from.resume() // Discards remaining data, but still detects the end of the connection.
    })
    from.resume()
  }

  #onData(bytes: Buffer): void {
    if (this.#to.destroyed || bytes.length === 0) return
    this.#inFlightBytes += bytes.length
    if (this.#inFlightBytes > IN_FLIGHT_MAX_BYTES) this.#from.pause()
    this.#send({ kind: 'data', bytes, atMs: this.#arrivalMs(bytes.length) })
  }

  #arrivalMs(sizeBytes: number): number {
    const { delayMs, jitterMs } = this.#link
    const retransmitMs = retransmissionMs(sizeBytes, this.#link, this.#prng)
    this.#lastMs = Math.max(this.#lastMs, performance.now() + delayMs + this.#prng.float() * jitterMs + retransmitMs)
    return this.#lastMs
  }

  #send(packet: Packet): void {
    if (this.#to.destroyed) return
    this.#inTransit.push(packet)
    if (this.#timer === null) this.#arrive()
  }

  #arm(): void {
    const [first] = this.#inTransit
    if (this.#timer !== null || first === undefined) return
    this.#timer = this.#timers.at(first.atMs, () => this.#arrive())
  }

  #arrive(): void {
    this.#timer = null
    if (this.#link.isCut) {
      this.#timer = this.#timers.at(performance.now() + CUT_POLL_MS, () => this.#arrive())
      return
    }
    for (let first = this.#inTransit[0]; first !== undefined; first = this.#inTransit[0]) {
      if (first.atMs > performance.now()) break
      this.#inTransit.shift()
      if (first.kind === 'reset') return this.#reset()
      if (first.kind === 'end') this.#to.end()
      else this.#deliver(first.bytes)
    }
    this.#arm()
  }

  #reset(): void {
    // Node cannot reset a connection with TLS.
    if ('encrypted' in this.#to) this.#to.destroy()
    else this.#to.resetAndDestroy()
  }

  #deliver(bytes: Buffer): void {
    this.#to.write(bytes)
    this.#inFlightBytes -= bytes.length
    if (this.#inFlightBytes <= IN_FLIGHT_MAX_BYTES && this.#from.isPaused()) this.#from.resume()
  }
}

/**
 * @returns additional delay in milliseconds due to lost segments; usually 0
 *
 * The relay works above TCP, so it cannot drop segments. It delays data as TCP's retransmissions would. With enough
 * segments behind it, a lost segment costs one round trip. Otherwise it costs a retransmission timeout, which doubles
 * with each further loss. Later data waits, as in TCP. TCP's slower sending rate after a loss is not simulated.
 */
export function retransmissionMs(
  sizeBytes: number,
  { delayMs, lossPercent }: Pick<PlannedLink, 'delayMs' | 'lossPercent'>,
  prng: Prng,
): number {
  if (lossPercent === 0) return 0
  const loss = lossPercent / 100
  const segments = Math.max(1, Math.ceil(sizeBytes / SEGMENT_BYTES))
  if (!prng.chance(1 - (1 - loss) ** segments)) return 0
  let timeoutMs = 2 * delayMs + TIMEOUT_MIN_MS
  let waitedMs = segments > SEGMENTS_BEHIND ? 2 * delayMs : timeoutMs
  for (let tries = 1; tries < TRIES_MAX && prng.chance(loss); tries++) {
    timeoutMs *= 2
    waitedMs += timeoutMs
  }
  return waitedMs
}
