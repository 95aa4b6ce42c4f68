/** The table of the latency percentiles that each result has. Summaries, metric names and charts follow from it. */

/** In rising order. */
export const PERCENTILES = {
  p50: { perMille: 500, label: 'p50' },
  p90: { perMille: 900, label: 'p90' },
  p95: { perMille: 950, label: 'p95' },
  p99: { perMille: 990, label: 'p99' },
  p999: { perMille: 999, label: 'p99.9' },
} as const satisfies Readonly<Record<string, { readonly perMille: number; readonly label: string }>>

export type Percentile = keyof typeof PERCENTILES

export const PERCENTILE_NAMES = Object.keys(PERCENTILES) as readonly Percentile[]

export function isPercentile(name: string): name is Percentile {
  return Object.hasOwn(PERCENTILES, name)
}

export function byPercentile<Value>(valueOf: (name: Percentile) => Value): Readonly<Record<Percentile, Value>> {
  return Object.fromEntries(PERCENTILE_NAMES.map((name) => [name, valueOf(name)])) as Record<Percentile, Value>
}
