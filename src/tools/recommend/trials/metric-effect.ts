/** How to read and print the effect of a change on one metric. */
import { grouped, percent } from '../../../base/text/numbers.ts'
import {
  findCost,
  IN_SERVER,
  metricKind,
  metricText,
  metricUnit,
  parseMetric,
  USED_CAPACITY,
} from '../../../harness/measure/result/metric.ts'
import { dependsOnLog } from '../../../harness/measure/costs/planned-costs.ts'

/** Sizes hardly vary, and a timeout decides the outage after a hang. */
export function isSteady(metric: string): boolean {
  return ['size', 'timeout'].includes(metricKind(metric))
}

/**
 * Whether the change of a metric on the test servers also holds for other servers. A restart or an election reads the log since the last
 * snapshot, whose length is a matter of chance, so these times get no percentage.
 */
export function hasStableRatio(metric: string): boolean {
  const cost = findCost(metric)
  return cost === null || !dependsOnLog(cost.name, { engine: 'apache' })
}

/** The range of the gain as factors, above 1 for better. */
export function gainRange({
  metric,
  low,
  high,
}: {
  readonly metric: string
  readonly low: number
  readonly high: number
}): { readonly least: number; readonly most: number } {
  return isMoreBetter(metric) ? { least: low, most: high } : { least: 1 / high, most: 1 / low }
}

export function valueText(metric: string, value: number): string {
  // The counters have whole milliseconds.
  if (isInServer(metric)) return `${value < 9_950 ? (value / 1_000).toFixed(1) : grouped(value / 1_000)} ms`
  if (metric === USED_CAPACITY) return percent(value / 100, 2)
  return metricText(value, findCost(metric)?.unit ?? metricUnit(parseMetric(metric, metric)))
}

export function isInServer(metric: string): boolean {
  return metric === IN_SERVER.write || metric === IN_SERVER.read
}

export function isMoreBetter(metric: string): boolean {
  return metricKind(metric) === 'throughput'
}
