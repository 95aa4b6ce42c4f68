import type { Prng } from '../../base/kernel/prng.ts'
import type { Endpoint } from './connect-string.ts'

/**
 * Pause after a full round of failed attempts. It starts at the minimum and doubles with each round up to the maximum.
 */
const PAUSE_MS_MIN = 50
const PAUSE_MS_MAX = 1_000

/** Sources: ClientCnxnSocketNIO.cleanup, ClientCnxn.SendThread.startConnect, StaticHostProvider.next. */
const JAVA_PAUSE_MS = { afterClose: 100, randomMax: 1_000, afterRound: 1_000 }

/** `random` spreads many clients over the servers. `given` keeps the order of the connect string. */
export type HostOrder = 'random' | 'given'

/**
 * The order in which a client tries the servers, round after round, and the pause between attempts. The pause is partly
 * random, so that many clients do not reconnect at the same moment.
 */
export class HostCycle {
  readonly #hosts: Endpoint[]
  readonly #prng: Prng
  #index = -1
  #connectedIndex = 0
  #failures = 0

  constructor(hosts: readonly Endpoint[], order: HostOrder, prng: Prng) {
    this.#prng = prng
    this.#hosts = order === 'random' ? prng.shuffle([...hosts]) : [...hosts]
  }

  get count(): number {
    return this.#hosts.length
  }

  /** True when every server has failed the same number of times. */
  get isRoundOver(): boolean {
    return this.#failures > 0 && this.#failures % this.#hosts.length === 0
  }

  next(): Endpoint {
    this.#index = (this.#index + 1) % this.#hosts.length
    return this.#hosts[this.#index] as Endpoint
  }

  onConnected(): void {
    this.#connectedIndex = this.#index
  }

  /** As `onFailure`, with the pause of Apache's Java client. That client pauses before every attempt. */
  onFailureAsJava(): number {
    this.#failures++
    const { afterClose, randomMax, afterRound } = JAVA_PAUSE_MS
    const isBack = (this.#index + 1) % this.#hosts.length === this.#connectedIndex
    return afterClose + randomMax * this.#prng.float() + (isBack ? afterRound : 0)
  }

  onSuccess(): void {
    this.#failures = 0
  }

  /** @returns pause before the next attempt, in milliseconds; 0 within a round */
  onFailure(): number {
    this.#failures++
    const rounds = Math.floor(this.#failures / this.#hosts.length)
    if (rounds === 0) return 0
    const pauseMs = Math.min(PAUSE_MS_MAX, PAUSE_MS_MIN * 2 ** Math.min(rounds - 1, 10))
    // Half of the pause is fixed, half is random.
    return this.isRoundOver ? (pauseMs / 2) * (1 + this.#prng.float()) : 0
  }
}
