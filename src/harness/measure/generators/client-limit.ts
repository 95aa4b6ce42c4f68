import { durationText } from '../../../base/kernel/duration-text.ts'
import { percent } from '../../../base/text/numbers.ts'
import type { GeneratorCost, LatencySummary } from '../result/bench-result.ts'

/** Share of one core from which on a load generator may limit the results. */
const CPU_SHARE_MAX = 0.9
/** From this share of a latency on, late sending distorts it. */
const LATENESS_SHARE_MAX = 0.25
/** The same for p99 and the event loop delay, which postpones the handling of replies. */
const DELAY_SHARE_MAX = 0.5
/** Node's timers, which measure the event loop delay, are late by up to this time even in an idle process. */
const TIMER_PRECISION_US = 1_000

interface ClientSigns {
  readonly generators: readonly GeneratorCost[]
  readonly responseUs: LatencySummary
  /** Measured from sending; empty for a closed loop. */
  readonly serviceUs: LatencySummary
  /** Lateness of sending in microseconds; empty for a closed loop. */
  readonly lateness: LatencySummary
}

/**
 * Whether the load generators, and not the ensemble, may have limited the results of a phase.
 *
 * @returns the reason as a clause; null without a sign of that
 */
export function clientLimit({ generators, responseUs, serviceUs, lateness }: ClientSigns): string | null {
  const busiest = busiestShare(generators)
  if (busiest >= CPU_SHARE_MAX) return `a process used ${percent(busiest, 'whole')} of a core`
  const p99 = responseUs.p99 ?? responseUs.max
  if (p99 === null) return null
  for (const name of ['p50', 'p99'] as const) {
    const response = responseUs[name]
    const service = serviceUs[name]
    const late = lateness[name]
    if (response === null || service === null || late === null) continue
    // Requests that had to wait for replies are not late because of the generator.
    const addedUs = Math.min(late, response - service)
    if (addedUs > LATENESS_SHARE_MAX * response) {
      return `late sending added ${durationText(addedUs / 1_000, 2)} to the ${name} latency`
    }
  }
  const delayUs = 1_000 * Math.max(0, ...generators.map(({ eventLoopDelayMs }) => eventLoopDelayMs.p99))
  if (delayUs - TIMER_PRECISION_US > DELAY_SHARE_MAX * p99) {
    return `the event loop was delayed by ${durationText(delayUs / 1_000, 2)} (p99)`
  }
  return null
}

/** The share of a core that the busiest generator needed for its requests. Its collector and its timer can run on other cores. */
export function busiestShare(generators: readonly GeneratorCost[]): number {
  const shares = generators.map(({ cpuShare, cpuSeconds, loopSeconds = Infinity }) =>
    loopSeconds < cpuSeconds ? (cpuShare * loopSeconds) / cpuSeconds : cpuShare,
  )
  return Math.max(0, ...shares)
}
