const KEPT_MAX = 65_536
const HASHES = 2 ** 32
/** Spreads hashes evenly: 2^32 divided by the golden ratio. */
const SPREAD = 0x9e3779b1

/** Counts how often each hash occurs. With many different ones it keeps a random part of them, so its memory is limited. */
export class SampledCounts {
  readonly #counts = new Map<number, number>()
  #limit = HASHES

  add(hash: number): void {
    const place = Math.imul(hash, SPREAD) >>> 0
    if (place >= this.#limit) return
    this.#counts.set(place, (this.#counts.get(place) ?? 0) + 1)
    while (this.#counts.size > KEPT_MAX) this.#halve()
  }

  /** Forgets a hash with its count. */
  delete(hash: number): void {
    this.#counts.delete(Math.imul(hash, SPREAD) >>> 0)
  }

  /** Estimated number of different hashes; exact up to 65,536. */
  get distinct(): number {
    return Math.round((this.#counts.size * HASHES) / this.#limit)
  }

  /** The counts of the kept hashes, highest first. */
  get counts(): readonly number[] {
    return [...this.#counts.values()].sort((one, other) => other - one)
  }

  #halve(): void {
    this.#limit /= 2
    for (const place of this.#counts.keys()) if (place >= this.#limit) this.#counts.delete(place)
  }
}
