/** Converts a knob's value between its text in zoo.cfg and a coordinate from 0 to 1, where equal steps are about equally important. */
import { javaLong } from '../../../config/zoocfg/java-number.ts'
import type { Bound, SearchRange } from '../../../config/catalogue/search-knob.ts'

export type CodedDimension =
  | {
      readonly kind: 'number'
      /** Range for random draws; absent: 0 to 1. */
      readonly usual?: readonly [from: number, to: number]
    }
  | { readonly kind: 'category'; readonly count: number }

/** A search range with numeric bounds. */
export type KnobRange =
  | {
      readonly kind: 'whole'
      readonly scale: 'log' | 'linear'
      readonly low: number
      readonly high: number
      /** The range before the starting file extended it. */
      readonly usual: { readonly low: number; readonly high: number }
      readonly beyond: { readonly text: string; readonly at: 'low' | 'high'; readonly says: string } | null
    }
  | { readonly kind: 'words'; readonly words: readonly string[] }

/** Share of the coordinate that represents the special value, such as "no limit", at its end of the range. */
const BEYOND_PART = 0.15

/**
 * @param included values that the search must be able to represent: the starting value and the default. They extend the range, but not the
 * range of random draws, because one unusual value does not make its neighbours worth trials. Unknown words are added to a category
 */
export function rangeOf(range: SearchRange, cores: number, included: readonly (string | null)[]): KnobRange {
  if (range.kind === 'words') {
    const known = (word: string): boolean => range.words.some((each) => isSameWord(each, word))
    const more = included.filter((word) => word !== null && !known(word)) as string[]
    return { kind: 'words', words: [...range.words, ...new Set(more)] }
  }
  const beyond = range.beyond ?? null
  const usual = { low: boundOf(range.low, cores), high: boundOf(range.high, cores) }
  let { low, high } = usual
  for (const text of included) {
    const value = text === null || text === beyond?.text ? null : javaLong(text)
    if (value === null || (range.scale === 'log' && value < 1)) continue
    low = Math.min(low, value)
    high = Math.max(high, value)
  }
  return { kind: 'whole', scale: range.scale, low, high, usual, beyond }
}

export function codedDimension(range: KnobRange): CodedDimension {
  if (range.kind === 'words') return { kind: 'category', count: range.words.length }
  const { low, high, usual, beyond } = range
  if (usual.low === low && usual.high === high) return { kind: 'number' }
  // The special value is as usual as any number.
  const from = beyond?.at === 'low' ? 0 : encodeText(range, String(usual.low))
  const to = beyond?.at === 'high' ? 1 : encodeText(range, String(usual.high))
  return { kind: 'number', usual: [from, to] }
}

/** @returns 0 to 1, or the index of a word; the nearest end for a text outside the range */
export function encodeText(range: KnobRange, text: string): number {
  if (range.kind === 'words')
    return Math.max(
      0,
      range.words.findIndex((word) => isSameWord(word, text)),
    )
  const { beyond } = range
  const value = javaLong(text)
  if (beyond !== null && (text === beyond.text || value === null)) return beyond.at === 'low' ? 0 : 1
  const share = shareOf(range, Math.min(range.high, Math.max(range.low, value ?? range.low)))
  if (beyond === null) return share
  return (1 - BEYOND_PART) * share + (beyond.at === 'low' ? BEYOND_PART : 0)
}

export function decodeText(range: KnobRange, coordinate: number): string {
  if (range.kind === 'words') return range.words[Math.round(coordinate)] ?? ''
  const { beyond, scale, low, high } = range
  let share = coordinate
  if (beyond !== null) {
    const inside = beyond.at === 'low' ? coordinate - BEYOND_PART : coordinate
    // Half of the step belongs to each of its ends.
    if (inside < -BEYOND_PART / 2 || inside > 1 - BEYOND_PART / 2) return beyond.text
    share = inside / (1 - BEYOND_PART)
  }
  const within = Math.min(1, Math.max(0, share))
  const value = scale === 'linear' ? low + within * (high - low) : low * (high / low) ** within
  return String(rounded(value, range))
}

function shareOf({ scale, low, high }: KnobRange & { readonly kind: 'whole' }, value: number): number {
  if (high === low) return 0
  return scale === 'linear' ? (value - low) / (high - low) : Math.log(value / low) / Math.log(high / low)
}

/** Rounds to three digits, because no trial is more precise than that. The bounds are not rounded. */
function rounded(value: number, { low, high }: { readonly low: number; readonly high: number }): number {
  let step = 1
  while (value / step >= 1_000) step *= 10
  const whole = Math.round(value / step) * step
  return Math.min(high, Math.max(low, whole))
}

function boundOf(bound: Bound, cores: number): number {
  return typeof bound === 'number' ? bound : Math.max(bound.atLeast, Math.floor(bound.perCore * cores))
}

function isSameWord(one: string, other: string): boolean {
  return one.toLowerCase() === other.toLowerCase()
}
