/** Value sizes in profiles and flags: `1KiB`, `100B..4KiB`, `90:100B, 10:16KiB..64KiB`. */
import { ZktuneError } from '../../base/kernel/errors.ts'
import { parseSizeBytes, weightOf, type QuantityRange } from '../../base/kernel/quantity.ts'
import type { ValueSizes } from '../model/plan.ts'

/**
 * One size, a range of sizes, or several of either with their weights.
 *
 * @throws ZktuneError BadConfigValue
 */
export function parseValueSizes(text: string, range: QuantityRange): readonly ValueSizes[] {
  // The comma of 4,096 separates thousands, because no size starts with a zero.
  return text.split(/,(?!0\d\d)/).map((part) => {
    const [size = '', weightText = '1'] = part
      .split(':')
      .toReversed()
      .map((word) => word.trim())
    const weight = weightOf(weightText)
    if (!(weight > 0 && weight < Infinity) || part.split(':').length > 2)
      throw bad(range.where, `"${part.trim()}" has no valid weight before the colon`)
    const [low = '', high = low, ...more] = size.split(/\.\.|(?<=\S\s?)-/).map((word) => word.trim())
    if (more.length > 0) throw bad(range.where, `"${size}" is not a range of sizes`)
    const minBytes = parseSizeBytes(low, range)
    const maxBytes = parseSizeBytes(high, range)
    if (minBytes > maxBytes) throw bad(range.where, `"${size}" ends with a smaller size than it starts with`)
    return { weight, minBytes, maxBytes }
  })
}

/** The inverse of `parseValueSizes`, without spaces. */
export function valueSizesText(sizes: readonly ValueSizes[]): string {
  return sizes
    .map(({ weight, minBytes, maxBytes }) => {
      const span = minBytes === maxBytes ? `${minBytes}B` : `${minBytes}B..${maxBytes}B`
      return sizes.length === 1 ? span : `${weight}:${span}`
    })
    .join(',')
}

export function largestBytes(sizes: readonly ValueSizes[]): number {
  return Math.max(...sizes.map(({ maxBytes }) => maxBytes))
}

export function meanBytes(sizes: readonly ValueSizes[]): number {
  const weights = sizes.reduce((sum, { weight }) => sum + weight, 0)
  return sizes.reduce(
    (sum, { weight, minBytes, maxBytes }) => sum + ((weight / weights) * (minBytes + maxBytes)) / 2,
    0,
  )
}

/** @param point share of the values before this one, 0 up to 1 */
export function sizeAt(sizes: readonly ValueSizes[], point: number): number {
  let before = point * sizes.reduce((sum, { weight }) => sum + weight, 0)
  const range = sizes.find(({ weight }) => (before -= weight) < 0) ?? sizes.at(-1)
  if (range === undefined) return 0
  const { weight, minBytes, maxBytes } = range
  const within = Math.min(1, Math.max(0, 1 + before / weight))
  return Math.min(maxBytes, minBytes + Math.floor(within * (maxBytes - minBytes + 1)))
}

function bad(where: string, what: string): ZktuneError {
  return new ZktuneError('BadConfigValue', {
    where,
    what,
    mend: 'Write a size (1KiB), a range (100B..4KiB), or several with weights (90:100B, 10:64KiB).',
  })
}
