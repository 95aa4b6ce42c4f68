/** Axes of static charts: where a value is, and the values with a label. */

export interface Axis {
  /** 0 at the low end, 1 at the high end; values beyond the axis are at its end. */
  readonly place: (value: number) => number
  readonly ticks: readonly { readonly value: number; readonly text: string }[]
}

/** More labels overlap on a phone. */
const TICKS_MAX = 5
const STEPS: readonly number[] = [1, 2, 5]

/** From 0, or from a round value below `low`, to a round value above `high`. */
export function linearAxis(high: number, text: (value: number) => string, low = 0): Axis {
  const span = high - low > 0 ? high - low : 1
  const size = 10 ** Math.floor(Math.log10(span / TICKS_MAX))
  const step = size * ([...STEPS, 10].find((each) => each * size * TICKS_MAX >= span * 0.999) ?? 10)
  const first = Math.floor(low / step + 1e-9)
  const last = Math.max(first + 1, Math.ceil(high / step - 1e-9))
  const values = Array.from({ length: last - first + 1 }, (_, index) =>
    Number(((first + index) * step).toPrecision(12)),
  )
  return axisOf((value) => (value - first * step) / ((last - first) * step), values, text)
}

/** Logarithmic, between 1, 2 or 5 times a power of ten. @param low above 0 */
export function logAxis(low: number, high: number, text: (value: number) => string): Axis {
  const rounds: number[] = []
  const from = Math.floor(Math.log10(low))
  const to = Math.ceil(Math.log10(high)) + 1
  for (let power = from; power <= to; power++)
    for (const step of STEPS) rounds.push(Number((step * 10 ** power).toPrecision(6)))
  const first = rounds.findLastIndex((value) => value <= low * 1.0001)
  const last = Math.max(
    first + 1,
    rounds.findIndex((value) => value >= high * 0.9999),
  )
  const all = rounds.slice(first, last + 1)
  const decades = all.filter((value) => Math.abs(Math.log10(value) - Math.round(Math.log10(value))) < 1e-6)
  const [start = low, end = high] = [all[0], all.at(-1)]
  const values = all.length > TICKS_MAX + 1 && decades.length > 1 ? decades : all
  return axisOf((value) => Math.log(value / start) / Math.log(end / start), values, text)
}

/** The given values at equal distances. */
export function stepAxis(values: readonly number[], text: (value: number) => string): Axis {
  const last = Math.max(1, values.length - 1)
  return axisOf((value) => values.indexOf(value) / last, values, text)
}

function axisOf(place: (value: number) => number, values: readonly number[], text: (value: number) => string): Axis {
  return {
    place: (value) => Math.min(1, Math.max(0, place(value))),
    ticks: values.map((value) => ({ value, text: text(value) })),
  }
}

/** Ratios around 1 on a logarithmic scale, with a label at 1. */
export function ratioAxis(ratios: readonly number[]): Axis {
  const logs = ratios.filter((ratio) => ratio > 0 && Number.isFinite(ratio)).map(Math.log2)
  const [least, most] = [Math.min(0, ...logs), Math.max(0, ...logs)]
  const clipped = [Math.max(least, -RATIO_LOG_MAX), Math.min(most, RATIO_LOG_MAX)] as const
  const step = RATIO_STEPS.find((each) => (clipped[1] - clipped[0]) / each <= TICKS_MAX) ?? 4
  const [first, last] = [Math.floor(clipped[0] / step), Math.max(Math.ceil(clipped[1] / step), 1)]
  const values = Array.from({ length: last - first + 1 }, (_, index) => 2 ** ((first + index) * step))
  const place = (value: number): number => (Math.log2(value) / step - first) / (last - first)
  return axisOf(place, values, (value) => String(Number(value.toPrecision(value < 1 ? 2 : 3))))
}

/** Ratios beyond 64 are at the end of the axis. */
const RATIO_LOG_MAX = 6
/** Distances of the labels as powers of two. */
const RATIO_STEPS: readonly number[] = [0.05, 0.1, 0.25, 0.5, 1, 2]

/** A label without trailing zeros: `0.5`, `20`, `1,000`. */
export function tickText(value: number): string {
  return value.toLocaleString('en-US', { maximumSignificantDigits: 3 })
}
