/** Converts the configurations of a search space to points and back, for the search. */
import type { SettingValues } from '../facts/settings.ts'
import { codedDimension, decodeText, encodeText, type CodedDimension } from './knob-range.ts'
import type { SearchSpace } from './search-space.ts'
import { retiredLineOf } from '../facts/retired-lines.ts'
import { groupsOf } from '../../../base/kernel/groups.ts'

/** The text of every searched knob, by key. */
export type Configuration = ReadonlyMap<string, string>

/** Rules for combinations of values; each value alone is allowed. */
const COMBINATION_RULES: readonly ((number: (key: string) => number | null) => boolean)[] = [
  // A flush cannot wait longer for the next request than it may be delayed in total.
  (number) => !exceeds(number('maxWriteQueuePollTime'), number('flushDelay')),
  // A single server cannot have observers.
  (number) => number('size') !== 1 || (number('observers') ?? 0) === 0,
  // A log file that ends before its first growth wastes the preallocated space.
  (number) => {
    const limit = number('txnLogSizeLimitInKb')
    return limit === null || limit <= 0 || !exceeds(2 * (number('preAllocSize') ?? 0), limit)
  },
]

export class ConfigurationSpace {
  readonly dimensions: readonly CodedDimension[]
  readonly start: Configuration
  readonly promising: readonly SettingValues[]
  readonly #space: SearchSpace

  constructor(space: SearchSpace, promising: readonly SettingValues[] = []) {
    this.promising = promising
    this.#space = space
    this.dimensions = space.dimensions.map(({ range }) => codedDimension(range))
    this.start = new Map(space.dimensions.map(({ key, start }) => [key, start]))
  }

  /** The defaults: the effective values when no knob of the space is set. */
  get fallbacks(): Configuration {
    return new Map(this.#space.dimensions.map(({ key, start, fallback }) => [key, fallback ?? start]))
  }

  pointOf(configuration: Configuration): Float64Array {
    return this.snap(
      Float64Array.from(this.#space.dimensions, ({ key, range, start }) =>
        encodeText(range, configuration.get(key) ?? start),
      ),
    )
  }

  configurationOf(point: Float64Array): Configuration {
    return new Map(this.#space.dimensions.map(({ key, range }, at) => [key, decodeText(range, point[at] as number)]))
  }

  /** The point that exactly represents the texts of `point`. A knob without effect gets its starting value. */
  snap(point: Float64Array): Float64Array {
    return new Float64Array(
      this.#space.dimensions.map(({ range, start }, at) => encodeText(range, this.#effectiveText(point, at) ?? start)),
    )
  }

  /**
   * Applies a change to the knobs that are searched, with the nearest values of their ranges. A retired line needs `--knobs`.
   *
   * @returns null when nothing changes, or when the combination is not allowed
   */
  withChange(configuration: Configuration, change: SettingValues): Configuration | null {
    const values = Object.entries(change).filter(
      ([key, text]) => retiredLineOf(key, text) === null || this.allows(key, text),
    )
    const point = this.pointOf(new Map([...configuration, ...values]))
    const changed = withKeysOf(
      configuration,
      this.configurationOf(point),
      values.map(([key]) => key),
    )
    return this.isFeasible(point) && changedKeys(configuration, changed).length > 0 ? changed : null
  }

  isNumber(key: string): boolean {
    return this.#space.dimensions.some((dimension) => dimension.key === key && dimension.range.kind === 'whole')
  }

  /** Whether a number is within the range of a knob. */
  allows(key: string, text: string): boolean {
    const range = this.#space.dimensions.find((dimension) => dimension.key === key)?.range
    return range?.kind === 'whole' && Number(text) >= range.low && Number(text) <= range.high
  }

  /** Groups keys that have no effect without each other. */
  dependentGroups(keys: readonly string[]): readonly (readonly string[])[] {
    const leaderOf = (key: string): string => {
      const needed = this.#space.dimensions.find((dimension) => dimension.key === key)?.knob.needs?.key
      return needed !== undefined && keys.includes(needed) ? needed : key
    }
    return groupsOf(keys, leaderOf)
  }

  isFeasible(point: Float64Array): boolean {
    const number = (key: string): number | null => {
      const text = this.#effectiveText(point, this.#indexOf(key))
      return text === null ? null : Number(text)
    }
    return COMBINATION_RULES.every((holds) => holds(number))
  }

  /** @returns null for a knob that is not searched, or that has no effect at this point */
  #effectiveText(point: Float64Array, at: number): string | null {
    const needs = this.#space.dimensions[at]?.knob.needs
    const isIdle = needs !== undefined && this.#text(point, this.#indexOf(needs.key)) === needs.not
    return isIdle ? null : this.#text(point, at)
  }

  #text(point: Float64Array, at: number): string | null {
    const dimension = this.#space.dimensions[at]
    return dimension === undefined ? null : decodeText(dimension.range, point[at] as number)
  }

  #indexOf(key: string): number {
    return this.#space.dimensions.findIndex((dimension) => dimension.key === key)
  }
}

/** The keys whose values differ, in the order of the first configuration. */
export function changedKeys(from: Configuration, to: Configuration): readonly string[] {
  return [...from.keys()].filter((key) => to.has(key) && from.get(key) !== to.get(key))
}

/** @returns a copy of `configuration` with the values of `other` for some keys */
export function withKeysOf(configuration: Configuration, other: Configuration, keys: readonly string[]): Configuration {
  return new Map([...configuration].map(([key, text]) => [key, keys.includes(key) ? (other.get(key) ?? text) : text]))
}

function exceeds(value: number | null, limit: number | null): boolean {
  return value !== null && limit !== null && value > limit
}
