import { rateText, rounded } from '../../../base/text/numbers.ts'
import type { PhaseResult } from './bench-result.ts'

const REACHED = 0.95
/** Standard deviations by which random arrivals can fall short. */
const CHANCE = 3
/** The last replies come after the end of a phase. A longer wait is a queue. */
const LAST_REPLIES_MAX_US = 100_000

/** Whether the servers fell behind the offered rate. A latency then belongs to no steady load. */
export function hasMissedRate({
  ratePerSecond,
  opsPerSecond,
  seconds,
  arrivals,
  errors,
  latencyUs,
}: PhaseResult): boolean {
  if (ratePerSecond === null || arrivals === 'recorded') return false
  const due = ratePerSecond * Math.max(0, seconds - Math.min(LAST_REPLIES_MAX_US, latencyUs.mean ?? 0) / 1e6)
  const failed = Object.entries(errors).reduce((sum, [code, count]) => sum + (code.startsWith('UN') ? 0 : count), 0)
  return opsPerSecond * seconds + failed < REACHED * due - (arrivals === 'poisson' ? CHANCE * Math.sqrt(due) : 1)
}

export function missedRateText({
  ratePerSecond,
  opsPerSecond,
}: Pick<PhaseResult, 'ratePerSecond' | 'opsPerSecond'>): string {
  return `the servers answered only ${rounded(opsPerSecond)} of ${rateText(ratePerSecond ?? 0)}`
}
