import type { LatencySummary } from '../../../../../src/base/stats/latency-histogram.ts'
import { Script, type ConstantLoad, type Delays } from './script.ts'

const SHARES = { p50: 0.5, p90: 0.9, p95: 0.95, p99: 0.99, p999: 0.999, max: 1 } as const

/** Precision of the histogram: three significant digits. */
const HDR_SHARE = 0.001
/**
 * The server checks for due replies once per millisecond, and the generator's timers have a resolution of 0.1 ms. Both
 * round up.
 */
const TIMERS_MS = 2

interface Told {
  readonly load: ConstantLoad
  readonly delays: Delays
  readonly latencyUs: LatencySummary
  /**
   * Maximum delay of the server's and the generator's event loops. Delays of a busy machine are not errors of the
   * percentiles.
   */
  readonly lateMs: number
}

/**
 * Compares reported percentiles with calculated ones. They may be lower by the precision of the histogram and one
 * request, which may fall inside or outside the stall. They may be higher by the same amount plus the timers and the
 * measured delays of both processes.
 *
 * @returns one message for each percentile outside its range
 */
export function disagreements({ load, delays, latencyUs, lateMs }: Told): readonly string[] {
  const script = new Script(delays)
  // The slow session depends on the order in which the sessions connected.
  const possible = Array.from({ length: delays.slowOneIn }, (_, turn) => script.latenciesMs(load, turn))
  const gapMs = 1_000 / load.ratePerSecond
  const count = load.ratePerSecond * load.seconds
  const faults = latencyUs.count === count ? [] : [`${latencyUs.count} requests, expected ${count}`]
  for (const [name, share] of Object.entries(SHARES) as [keyof typeof SHARES, number][]) {
    const toldMs = (latencyUs[name] ?? Number.NaN) / 1_000
    const exactMs = possible.map((each) => each[Math.ceil(share * count - 1e-9) - 1] as number)
    const lowMs = Math.min(...exactMs) * (1 - HDR_SHARE) - gapMs
    const highMs = Math.max(...exactMs) * (1 + HDR_SHARE) + gapMs + TIMERS_MS + lateMs
    if (latencyUs[name] === null && (1 - share) * count < 10) continue
    if (!(toldMs >= lowMs && toldMs <= highMs)) faults.push(`${name} is ${toldMs} ms, expected ${lowMs} to ${highMs}`)
  }
  return faults
}
