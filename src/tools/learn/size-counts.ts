import { percentNumber } from '../../base/text/numbers.ts'
import type { ValueSizes } from '../../plan/model/plan.ts'

/** Larger sizes are counted with three digits, which limits the number of counters. */
const EXACT_MAX = 4096
/** Shares of all values, smallest first, that each get a range of their own. */
const BAND_ENDS = [0.5, 0.9, 0.99, 1]
/** A size that is this many times the previous one also starts a new range. */
const JUMP = 2
/** Ranges with a smaller share of the values join the range before. */
const SHARE_MIN = 0.001

interface Band {
  count: number
  sum: number
  min: number
  max: number
}

/** Counts values by their size in bytes. */
export class SizeCounts {
  readonly #counts = new Map<number, number>()
  #total = 0
  #largest = 0

  add(bytes: number): void {
    const size = bytes <= EXACT_MAX ? bytes : Number(bytes.toPrecision(3))
    this.#counts.set(size, (this.#counts.get(size) ?? 0) + 1)
    this.#total++
    this.reach(bytes)
  }

  /** A value has this size, but is not counted. */
  reach(bytes: number): void {
    this.#largest = Math.max(this.#largest, bytes)
  }

  get largest(): number {
    return this.#largest
  }

  get count(): number {
    return this.#total
  }

  /** The size below which this share of the values is; 0 without values. */
  quantile(share: number): number {
    let before = 0
    for (const [size, count] of [...this.#counts].sort(([one], [other]) => one - other)) {
      before += count
      if (before >= share * this.#total) return size
    }
    return 0
  }

  /** Ranges that have the mean size of the values in them, so that a load with these ranges writes as many bytes. */
  bands(): readonly ValueSizes[] {
    const bands: Band[] = []
    let before = 0
    let bandIndex = -1
    for (const [rounded, count] of [...this.#counts].sort(([one], [other]) => one - other)) {
      // Rounding must not push a value over jute.maxbuffer.
      const size = Math.min(rounded, this.#largest)
      const share = (before + count / 2) / this.#total
      const index = BAND_ENDS.findIndex((end) => share <= end)
      const band = bands.at(-1)
      const isNew = band === undefined || index !== bandIndex || size > JUMP * band.max
      if (band === undefined || (isNew && this.#total - before >= SHARE_MIN * this.#total)) {
        bands.push({ count, sum: count * size, min: size, max: size })
      } else {
        band.count += count
        band.sum += count * size
        band.max = size
      }
      bandIndex = index
      before += count
    }
    return bands.map(({ count, sum, min, max }) => {
      const mean = sum / count
      const reach = Math.min(mean - min, max - mean)
      return {
        weight: percentNumber(count / this.#total),
        minBytes: Math.round(mean - reach),
        maxBytes: Math.round(mean + reach),
      }
    })
  }
}
