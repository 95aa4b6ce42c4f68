/** Whether the record can answer a question about a peak. */
import { durationText } from '../../base/kernel/duration-text.ts'
import type { Fact } from './production.ts'

/** Load and pauses follow the time of day. */
const PERIOD_LEAST_SECONDS = 86_400

/** The shortest period of these facts, as `14 d`; null unless each was measured for a day. */
export function observedPeriod(...facts: readonly (Fact | undefined)[]): string | null {
  if (facts.some((fact) => fact?.basis !== 'measured')) return null
  const seconds = Math.min(...facts.map((fact) => fact?.period?.seconds ?? fact?.period?.leastSeconds ?? 0))
  return seconds < PERIOD_LEAST_SECONDS ? null : durationText(1_000 * seconds, 2)
}
