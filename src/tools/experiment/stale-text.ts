import type { StaleComparison } from './stale-answers.ts'
import { shareText, staleCountText } from '../../plan/workload/load/answer-text.ts'

/** A clause about the other side: `41 % of 212 reads after sync on the leader were stale, instead of 0 of 198`. */
export function staleAnswersText({ verdict, isSuspected, check, baseline, other }: StaleComparison): string {
  if (verdict === 'too-few-checks' && !isSuspected) return 'too few answers were checked for stale reads'
  if (verdict === 'not-more' && !isSuspected)
    return `${staleCountText(check, other)}${other.stale === 0 ? '' : `, and ${shareText(baseline)} without the change`}`
  const rates = `${staleCountText(check, other)}, instead of ${shareText(baseline)}`
  return isSuspected ? `${rates}, which can still be chance` : rates
}
