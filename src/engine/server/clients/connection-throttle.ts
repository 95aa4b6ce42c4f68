import type { Prng } from '../../../base/kernel/prng.ts'
import type { ConnectionThrottleSettings } from '../../../config/zoocfg/settings/throttle-settings.ts'

/** Types of handshakes; each has its own cost in tokens. */
export type HandshakeKind = 'newGlobal' | 'newLocal' | 'renewed'

/**
 * Rejects handshakes that arrive faster than the server can create sessions. Pure: the time is an argument.
 *
 * It is a token bucket: tokens are added at a fixed rate, and each handshake takes its cost or fails. With a freeze
 * time, handshakes also fail at random. The drop probability rises in steps while the bucket is empty and falls while
 * it is full, which spreads out clients that all reconnect at once. (BLUE: Feng, Kandlur, Saha and Shin, 1999; the
 * steps and their order are those of Apache's BlueThrottle.)
 */
export class ConnectionThrottle {
  readonly #settings: ConnectionThrottleSettings
  readonly #prng: Prng
  #tokens: number
  #filledMs: number
  #adaptedMs: number
  #dropProbability = 0

  /** @param prng decides which handshakes are dropped at random */
  constructor(settings: ConnectionThrottleSettings, prng: Prng, nowMs: number) {
    this.#settings = settings
    this.#prng = prng
    this.#tokens = settings.tokensMax
    this.#filledMs = nowMs
    this.#adaptedMs = nowMs
  }

  get dropProbability(): number {
    return this.#dropProbability
  }

  /** Number of tokens missing from the full bucket. */
  get deficit(): number {
    return this.#settings.tokensMax - this.#tokens
  }

  /** @returns false if the handshake must be rejected */
  admits(kind: HandshakeKind, nowMs: number): boolean {
    const { tokensMax, freezeTimeMs, weights } = this.#settings
    if (tokensMax === 0) return true
    this.#fill(nowMs)
    if (freezeTimeMs !== null && this.#isUnlucky(freezeTimeMs, nowMs)) return false
    const price = weights[kind]
    if (this.#tokens < price) {
      this.#adaptedMs = nowMs
      return false
    }
    this.#tokens -= price
    return true
  }

  #fill(nowMs: number): void {
    const { tokensMax, fillTimeMs, fillCount } = this.#settings
    const periods = Math.floor((nowMs - this.#filledMs) / fillTimeMs)
    if (periods < 1) return
    this.#tokens = Math.min(tokensMax, this.#tokens + periods * fillCount)
    this.#filledMs += periods * fillTimeMs
  }

  #isUnlucky(freezeTimeMs: number, nowMs: number): boolean {
    const { tokensMax, dropIncrease, dropDecrease, decreaseRatio } = this.#settings
    if (nowMs - this.#adaptedMs > freezeTimeMs) {
      if (this.#tokens === 0) this.#dropProbability = Math.min(1, this.#dropProbability + dropIncrease)
      else if (this.deficit <= Math.round(tokensMax * decreaseRatio)) {
        this.#dropProbability = Math.max(0, this.#dropProbability - dropDecrease)
      }
      this.#adaptedMs = nowMs
    }
    return this.#prng.chance(this.#dropProbability)
  }
}
