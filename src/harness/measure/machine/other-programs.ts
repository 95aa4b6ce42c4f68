import type { BenchResult } from '../result/bench-result.ts'
import { isCrowded, usualShare } from './machine-finding.ts'

/** The share of the cores that other programs took, at full load if the run has one; null: they did not disturb it. */
export function otherProgramsShare({ plan, boots }: Pick<BenchResult, 'plan' | 'boots'>): number | null {
  // Running servers may be those programs.
  if (plan.remote !== null) return null
  const phases = boots.flatMap((boot) => boot.phases)
  const closed = phases.filter(({ kind }) => kind === 'closed')
  return usualShare(
    (closed.length > 0 ? closed : phases).map(({ use }) => {
      const { otherShare = null, busyShare = 0 } = use?.machine ?? {}
      return isCrowded(otherShare ?? 0, busyShare) ? otherShare : null
    }),
  )
}
