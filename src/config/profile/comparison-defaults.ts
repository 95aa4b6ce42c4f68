import type { PlannedLoad } from './plan.ts'

/** The default metrics of a comparison with this load. */
export function usualMetricNames({ kind }: PlannedLoad): readonly string[] {
  const names = ['all.opsPerSecond', 'all.p50', 'all.p99']
  // With a fixed rate the throughput is given. In a closed loop the latency mostly measures the queue that the load itself creates.
  if (kind === 'open' || kind === 'replay') return names.slice(1)
  return kind === 'closed' ? names.slice(0, 1) : names
}

/** Time limit of `--until-conclusive`. */
export const MAX_TIME_DEFAULT_MS = 20 * 60_000
/** With noise that needs more pairs than this, a longer trial or a quieter machine helps sooner. */
export const CONCLUSIVE_PAIRS_MAX = 400
