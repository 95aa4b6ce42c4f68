/** Whether the trials had enough garbage collections to judge a heap or a collector. */
import { GC_PAUSES_MIN } from '../../harness/measure/run/gc-pauses.ts'
import { hasLargeSnapshots } from '../../plan/model/planned-cycle.ts'
import type { Arm } from './arm.ts'
import type { TrialRecord } from './compare-result.ts'
import { haveOtherJvms } from './resource-differences.ts'

/** A large tree makes collections rare and long, so a side that has had too few of them looks faster than it is. */
export function lacksCollections(arms: readonly Arm[], trials: readonly TrialRecord[]): boolean {
  const hasTooFew = ({ label }: Arm): boolean => {
    const counts = trials.flatMap(({ arm, block, gcPauses }) => (arm === label && block > 0 ? (gcPauses ?? []) : []))
    return counts.length > 0 && counts.reduce((sum, count) => sum + count, 0) < GC_PAUSES_MIN
  }
  return haveOtherJvms(arms) && arms.some(({ plan }) => hasLargeSnapshots(plan)) && arms.some(hasTooFew)
}
