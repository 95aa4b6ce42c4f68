/** A plan with `--requests` ends after a count, and not after its duration. */
import type { RunPlan } from '../model/plan.ts'

/** A guess for a full load, until a trial has run. */
const ASSUMED = { perSecond: 20_000, perSecondInFlight: 1_000 } as const

/** For a load that only prepares a measurement. */
export function withoutRequestCount(plan: RunPlan): RunPlan {
  const timed = { ...plan }
  delete timed.requests
  return timed
}

/** The expected time of the measured load. */
export function expectedLoadMs({ requests, durationMs, load, workload }: RunPlan): number {
  if (requests === undefined) return durationMs
  const fullRate = Math.min(ASSUMED.perSecond, ASSUMED.perSecondInFlight * workload.sessions * workload.inFlight)
  return (1_000 * requests) / (load.kind === 'open' ? load.ratePerSecond : fullRate)
}
