import type { Clock } from '../../../base/kernel/ports.ts'
import { Summary } from '../admin/summary.ts'

/**
 * Measures how long each peer takes to acknowledge the leader's proposals. It samples every n-th slot to limit the
 * overhead (`leader.ackLoggingFrequency`).
 */
export class AckLatency {
  readonly #every: number
  readonly #clock: Clock
  #byPeer = new Map<string, Summary>()
  /**
   * The sampled slot; 0 before the first. `#proposedMs` is the time of its proposal, `#acknowledged` the peers that
   * have acknowledged it.
   */
  #slot = 0
  #proposedMs = 0
  readonly #acknowledged = new Set<number>()

  /**
   * @param every 1 measures each slot
   *
   * @param clock read only for sampled slots
   */
  constructor(every: number, clock: Clock) {
    this.#every = every
    this.#clock = clock
  }

  /** Latencies in ms, by peer id. */
  get byPeer(): ReadonlyMap<string, Summary> {
    return this.#byPeer
  }

  onProposed(slot: number): void {
    if (slot % this.#every !== 0) return
    this.#slot = slot
    this.#proposedMs = this.#clock.nowMs()
    this.#acknowledged.clear()
  }

  /** @param slot the last slot that the peer has in its log */
  onAccepted(peer: number, slot: number): void {
    if (this.#slot === 0 || slot < this.#slot || this.#acknowledged.has(peer)) return
    this.#acknowledged.add(peer)
    const key = String(peer)
    let latency = this.#byPeer.get(key)
    if (latency === undefined) this.#byPeer.set(key, (latency = new Summary()))
    latency.add(this.#clock.nowMs() - this.#proposedMs)
  }

  /** Call it when this server stops leading; later acknowledgements are for another leader. */
  forgetSample(): void {
    this.#slot = 0
  }

  /** For the four letter word srst. */
  reset(): void {
    this.#byPeer = new Map()
  }
}
