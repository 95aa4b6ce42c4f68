import type { PlannedChange } from './known/known-change.ts'
import type { RecommendTask } from './recommend-task.ts'
import { rehearsalMsOf } from './rehearsal-time.ts'
import { PAIRS } from './tuning/trial-budget.ts'

/** The durations of the first trial, of a later one, and of one with a crash, a hang and a restart. */
type TrialTimes = Readonly<Record<'firstMs' | 'trialMs' | 'surveyMs', number>>

/** The usual duration of a recommendation for production, without a search. */
export function expectedDurationMs(task: RecommendTask, { firstMs, trialMs, surveyMs }: TrialTimes): number {
  const { known = [], proposals, facts, budget } = task
  const open = known.filter(
    (each) => (each.obstacle ?? each.dismissal ?? each.estimate) === undefined && !each.isOnlyForCapacity,
  )
  const trialsOf = ({ remedy }: PlannedChange): number =>
    remedy?.cause === null || remedy?.trial === 'copy' ? 2 : 2 * PAIRS.min
  const trials = open.reduce((sum, change) => sum + trialsOf(change), 1)
  const hasEdits =
    proposals.length + facts.sizing.changes.length > 0 ||
    open.some(({ changes, remedy }) => changes.length > 0 && remedy?.cause !== null)
  const checksMs = surveyMs + 4 * trialMs + rehearsalMsOf({ ...task, budget: { kind: 'time', ms: Infinity } })
  const ms = firstMs + trials * trialMs + surveyMs + (hasEdits ? checksMs : 0)
  return budget.kind === 'time' ? Math.min(ms, budget.ms) : ms
}
