import type { BootPhase } from '../../../../../src/harness/measure/result/bench-result.ts'
import { Script, type ConstantLoad, type Delays } from './script.ts'

const SHARES = { p50: 0.5, p90: 0.9, p95: 0.95, p99: 0.99, p999: 0.999, max: 1 } as const

/** Precision of the histogram: three significant digits. */
const HDR_SHARE = 0.001
/**
 * The server checks for due replies once per millisecond, and the generator's timers have a resolution of 0.1 ms. Both
 * round up.
 */
const TIMERS_MS = 2
/**
 * A busy machine also delays the generator, but a generator that is late by itself is a bug in zktune. So its own
 * lateness explains only this much of a percentile. A process that waits for a core misses a few time slices, which
 * moves the tail but hardly the median. The limit of the tail is the smallest gap between fast and slow replies in the
 * tests, and a third of their shortest stall.
 */
const OWN_LATE_MS_MAX = { median: 10, tail: 100 }

interface Measured {
  readonly load: ConstantLoad
  readonly delays: Delays
  readonly phase: Pick<BootPhase, 'latencyUs' | 'sending' | 'generators'>
  /** Maximum delay of the server's event loop. The server is test code, so this delay counts in full. */
  readonly serverLateMs: number
}

/**
 * Compares reported percentiles with calculated ones. They may be lower by the precision of the histogram and one
 * request, which may fall inside or outside the stall. They may be higher by the same amount plus the timers and the
 * measured delays of both processes, those of the generator up to a limit.
 *
 * @returns one message for each percentile outside its range
 */
export function disagreements({ load, delays, phase, serverLateMs }: Measured): readonly string[] {
  const { latencyUs, sending, generators } = phase
  const ownLateMs =
    Math.max(...generators.map(({ eventLoopDelayMs }) => eventLoopDelayMs.max)) + (sending?.latenessUs.max ?? 0) / 1_000
  const script = new Script(delays)
  // The slow session depends on the order in which the sessions connected.
  const possible = Array.from({ length: delays.slowOneIn }, (_, turn) => script.latenciesMs(load, turn))
  const gapMs = 1_000 / load.ratePerSecond
  const count = load.ratePerSecond * load.seconds
  const faults = latencyUs.count === count ? [] : [`${latencyUs.count} requests, expected ${count}`]
  for (const [name, share] of Object.entries(SHARES) as [keyof typeof SHARES, number][]) {
    const reportedMs = (latencyUs[name] ?? Number.NaN) / 1_000
    const exactMs = possible.map((each) => each[Math.ceil(share * count - 1e-9) - 1] as number)
    const lowMs = Math.min(...exactMs) * (1 - HDR_SHARE) - gapMs
    const lateMs = serverLateMs + Math.min(ownLateMs, OWN_LATE_MS_MAX[name === 'p50' ? 'median' : 'tail'])
    const highMs = Math.max(...exactMs) * (1 + HDR_SHARE) + gapMs + TIMERS_MS + lateMs
    if (latencyUs[name] === null && (1 - share) * count < 10) continue
    if (!(reportedMs >= lowMs && reportedMs <= highMs))
      faults.push(`${name} is ${reportedMs} ms, expected ${lowMs} to ${highMs}`)
  }
  return faults
}
