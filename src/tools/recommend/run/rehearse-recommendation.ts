/** The last check of a decision. The journal keeps its outcome. */
import { withoutChanges } from '../decision/decision.ts'
import { listedChanges } from '../decision/proposal.ts'
import { lackedTime, type MeasuredRecommendation, type RehearsedChanges } from '../decision/recommendation.ts'
import { TIME_OVER } from '../facts/budget.ts'
import { SavedMeasurements, type Measured } from '../trials/saved-measurements.ts'
import { Journal } from '../trials/journal.ts'
import type { RecommendOptions } from './recommend-task.ts'
import { REHEARSAL_LEAST_MS, whyNotRehearsed } from './rehearsal-time.ts'

export interface RehearsalOptions extends Pick<RecommendOptions, 'disk' | 'folder' | 'signal' | 'onUnsaved'> {
  /** The rest of a time budget; Infinity without a limit. */
  readonly leftMs: number
  /** The user has come back after a short run, or to accept an offer by its name, so a rehearsal that lacked time runs again. */
  readonly isAskedAgain: boolean
  /** Rehearses the listed changes. The time limit is undefined for a budget of trials. */
  readonly rehearse: (timeLimitMs: number | undefined) => Promise<RehearsedChanges>
}

/** The recommendation with its rehearsal, and without changes that fail in it. */
export async function rehearseRecommendation(
  found: MeasuredRecommendation,
  options: RehearsalOptions,
): Promise<MeasuredRecommendation> {
  if (listedChanges(found).length === 0) return found
  const { journal, entries } = Journal.open(options.disk, options.folder)
  try {
    if (options.onUnsaved !== undefined) journal.onFailure(options.onUnsaved)
    const rehearsal = await rehearseOnce(found, new SavedMeasurements(journal, entries), options)
    const hasFailed = rehearsal.kind === 'measured' && rehearsal.value.verdict === 'failed'
    return { ...(hasFailed ? withoutChanges(found) : found), rehearsal }
  } finally {
    journal.close()
  }
}

async function rehearseOnce(
  found: MeasuredRecommendation,
  saved: SavedMeasurements,
  { leftMs, isAskedAgain, rehearse, signal }: RehearsalOptions,
): Promise<Measured<RehearsedChanges>> {
  // A resumed search can derive other values, from a measurement for which the time was missing.
  const subject = `rehearsal of ${listedChanges(found)
    .map(({ key, to }) => `${key}=${to}`)
    .join(' ')}`
  // A larger budget repeats the rehearsal, because the smaller one may have cut it short.
  const name = `${subject} within ${found.budget}`
  const earlier = saved.find<RehearsedChanges>(name)
  if (earlier !== null && !(isAskedAgain && lackedTime(earlier))) return earlier
  const why = whyNotRehearsed(found.plan)
  if (why !== null) return { kind: 'not-measured', why }
  if (leftMs < REHEARSAL_LEAST_MS) return saved.save(name, { kind: 'not-measured', why: TIME_OVER, lackedTime: true })
  const own = earlier === null ? name : `${subject} without a limit`
  return await saved.once(own, signal, () => rehearse(leftMs === Infinity ? undefined : leftMs))
}
