/** A measurement at one concurrency. */
export interface LoadPoint {
  /** Requests in flight. */
  readonly concurrency: number
  readonly opsPerSecond: number
  /** Milliseconds; null when there are too few samples. */
  readonly p99Ms: number | null
}

/** Share of the highest throughput that counts as full throughput. */
const ENOUGH = 0.95

/**
 * Finds the saturation point: the lowest concurrency that reaches 95 % of the highest throughput. Beyond it, more load adds latency but no throughput.
 *
 * @param points by concurrency, ascending
 * @returns null when only the last point reaches it, because a higher concurrency may bring more throughput
 */
export function saturationPoint(points: readonly LoadPoint[]): LoadPoint | null {
  const most = Math.max(...points.map(({ opsPerSecond }) => opsPerSecond))
  const at = points.findIndex(({ opsPerSecond }) => opsPerSecond >= ENOUGH * most)
  return at === points.length - 1 ? null : (points[at] ?? null)
}
