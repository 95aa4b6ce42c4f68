import { atLevel, openRequestsOf } from '../../../config/profile/full-load.ts'
import { CAPACITY } from '../../../config/profile/phase-name.ts'
import type { BenchResult } from '../bench-result.ts'
import { otherShareOf } from '../machine-finding.ts'

/** The meaning of a throughput at full load. */
interface ThroughputClaim {
  /**
   * - `capacity`: more open requests gave no more
   * - `at-least`: the load generator or other programs were the limit, the calibration ended before a plateau, or one of its steps gave clearly more
   * - `of-load`: the load was stated
   */
  readonly kind: 'capacity' | 'at-least' | 'of-load'
  readonly openRequests: number
}

/** A step is short, so a smaller lead can be noise. */
const STEP_LEAD_MAX = 1.25

export function throughputClaim({
  plan,
  calibration,
  bottleneck,
  phases,
  machineFindings = [],
}: Pick<BenchResult, 'machineFindings' | 'plan' | 'calibration' | 'bottleneck' | 'phases'>): ThroughputClaim {
  const openRequests = openRequestsOf(calibration ? atLevel(plan, calibration) : plan)
  if (bottleneck?.cause === 'load-generator' || otherShareOf({ machineFindings }) !== null)
    return { kind: 'at-least', openRequests }
  if (calibration === undefined) return { kind: 'of-load', openRequests }
  const measured = phases.find(({ name }) => name === CAPACITY)?.opsPerSecond ?? 0
  const isHighest = calibration.steps.every(({ opsPerSecond }) => opsPerSecond <= STEP_LEAD_MAX * measured)
  return { kind: calibration.end === 'plateau' && isHighest ? 'capacity' : 'at-least', openRequests }
}
