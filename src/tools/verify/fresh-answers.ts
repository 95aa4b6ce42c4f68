/** The verdict on the answers under full load. */
import { THRESHOLDS } from '../../base/stats/thresholds.ts'
import {
  ANSWER_CHECKS,
  summedCount,
  SYNC_CHECKS,
  type AnswerCheck,
  countsOf,
} from '../../plan/workload/load/answer-counts.ts'
import { areOftenStale } from '../experiment/stale-answers.ts'
import { UNDER_LOAD, verdictOf, type AuditResult, type PromiseResult } from './audit/audit-history.ts'
import type { VerifiedRun } from './verify-result.ts'

type LoadedRun = Pick<VerifiedRun, 'engine' | 'fullLoad'>

/** Apache's defaults give rare stale answers, so only frequent ones count. The built-in engine must give none. */
function failedChecks({ engine, fullLoad }: LoadedRun): readonly AnswerCheck[] {
  return ANSWER_CHECKS.filter((check) => {
    const counts = countsOf(fullLoad?.periods ?? [], check)
    return engine === 'builtin' ? summedCount(counts).stale > 0 : areOftenStale(counts)
  })
}

/** Adds the guarantee of that phase, unless the run has too few checks for it. */
export function withFullLoad(audit: AuditResult, run: LoadedRun): AuditResult {
  const failed = failedChecks(run)
  const { checked } = summedCount(SYNC_CHECKS.flatMap((check) => countsOf(run.fullLoad?.periods ?? [], check)))
  if (failed.length === 0 && checked < THRESHOLDS.staleAnswers.checksMin) return audit
  const breaksSync = failed.some((check) => SYNC_CHECKS.includes(check))
  const promises: readonly PromiseResult[] = [
    ...audit.promises.map((each): PromiseResult =>
      breaksSync && each.promise === 'synced-reads-linearizable'
        ? { ...each, verdict: 'violated', reason: null }
        : each,
    ),
    { promise: UNDER_LOAD, verdict: failed.length === 0 ? 'held' : 'violated', reason: null, counterexample: null },
  ]
  return { ...audit, promises, verdict: verdictOf(promises), ...(failed.length > 0 && { staleChecks: failed }) }
}
