/** Tells steady growth from a burst, a start-up and churn. */

export interface SteadyGrowth {
  readonly perSecond: number
  /** The period that shows it. */
  readonly seconds: number
  /** The end of that period, since 1970. */
  readonly endMs: number
}

const BUCKETS = 64
const FIRST_BUCKET_MS = 500
/** Growth is steady if each of these parts of a period has the mean rate, within a factor. */
const PARTS = 5
const FACTOR_MAX = 2
const PERIOD_MIN_MS = 20_000

/** The changes of one amount over time, in constant memory: the buckets double their width when they run out. */
export class Trend {
  readonly #changes = new Float64Array(BUCKETS)
  #startMs = NaN
  #bucketMs = FIRST_BUCKET_MS

  add(atMs: number, change: number): void {
    if (Number.isNaN(this.#startMs)) this.#startMs = atMs
    while (atMs - this.#startMs >= BUCKETS * this.#bucketMs) this.#widen()
    // The clock of a new leader can be behind.
    const bucket = Math.max(0, Math.floor((atMs - this.#startMs) / this.#bucketMs))
    this.#changes[bucket] = (this.#changes[bucket] as number) + change
  }

  /** The longest period of steady growth that lasts until `endMs`; null: there is none. */
  steadyUntil(endMs: number): SteadyGrowth | null {
    this.add(endMs, 0)
    const end = (endMs - this.#startMs) / this.#bucketMs
    const levels = [0]
    for (const change of this.#changes) levels.push((levels.at(-1) ?? 0) + change)
    const levelAt = (place: number): number => {
      const bucket = Math.floor(place)
      const share = place >= end ? 1 : (place - bucket) / Math.min(1, end - bucket)
      return (levels[bucket] ?? 0) + share * (this.#changes[bucket] ?? 0)
    }
    let peak = 0
    let deepestFall = 0
    // The first bucket can have the initial data.
    for (let start = 1; end - start >= Math.max(PARTS, PERIOD_MIN_MS / this.#bucketMs); start++) {
      peak = Math.max(peak, levelAt(start))
      deepestFall = Math.max(deepestFall, peak - levelAt(start))
      const gain = levelAt(end) - levelAt(start)
      // An amount that has fallen about as far before is cleaned up from time to time.
      if (gain <= FACTOR_MAX * deepestFall) continue
      const step = (end - start) / PARTS
      const ratios = Array.from(
        { length: PARTS },
        (_, part) => (PARTS * (levelAt(end - part * step) - levelAt(end - (part + 1) * step))) / gain,
      )
      const seconds = ((end - start) * this.#bucketMs) / 1_000
      if (ratios.every((ratio) => ratio >= 1 / FACTOR_MAX && ratio <= FACTOR_MAX))
        return { perSecond: gain / seconds, seconds, endMs }
    }
    return null
  }

  #widen(): void {
    const changes = this.#changes
    for (let at = 0; at < BUCKETS; at++) changes[at] = (changes[2 * at] ?? 0) + (changes[2 * at + 1] ?? 0)
    this.#bucketMs *= 2
  }
}
