/** The last check of a decision. The journal keeps its outcome. */
import { withoutChanges } from './decision.ts'
import { SavedMeasurements, type Measured } from './final-measurements.ts'
import { Journal } from './journal.ts'
import { listedChanges, offersIn } from './proposal.ts'
import type { RecommendOptions } from './recommend-task.ts'
import type { MeasuredRecommendation, RehearsedChanges } from './recommendation.ts'
import { REHEARSAL_LEAST_MS, whyNotRehearsed } from './rehearsal-time.ts'

export interface RehearsalOptions extends Pick<RecommendOptions, 'disk' | 'folder' | 'signal' | 'onUnsaved'> {
  /** The rest of a time budget; Infinity without a limit. */
  readonly leftMs: number
  readonly isResumed: boolean
  /** Rehearses the listed changes. The time limit is undefined for a budget of trials. */
  readonly rehearse: (timeLimitMs: number | undefined) => Promise<RehearsedChanges>
}

/** The recommendation with its rehearsal, and without changes that fail in it. */
export async function withRehearsal(
  found: MeasuredRecommendation,
  options: RehearsalOptions,
): Promise<MeasuredRecommendation> {
  if (listedChanges(found).length === 0) return found
  const { journal, entries } = Journal.open(options.disk, options.folder)
  try {
    if (options.onUnsaved !== undefined) journal.onFailure(options.onUnsaved)
    const rehearsal = await rehearsalOf(found, new SavedMeasurements(journal, entries), options)
    const hasFailed = rehearsal.kind === 'measured' && rehearsal.value.verdict === 'failed'
    return { ...(hasFailed ? withoutChanges(found) : found), rehearsal }
  } finally {
    journal.close()
  }
}

async function rehearsalOf(
  found: MeasuredRecommendation,
  saved: SavedMeasurements,
  { leftMs, isResumed, rehearse, signal }: RehearsalOptions,
): Promise<Measured<RehearsedChanges>> {
  // A resumed search can derive other values, from a measurement for which the time was missing.
  const subject = `rehearsal of ${listedChanges(found)
    .map(({ key, to }) => `${key}=${to}`)
    .join(' ')}`
  // A larger budget repeats the rehearsal, because the smaller one may have cut it short.
  const name = `${subject} within ${found.budget}`
  // The trials have used the budget when the user comes back to accept an offer.
  const limitMs = isResumed && offersIn(found).some(({ isAccepted }) => isAccepted) ? Infinity : leftMs
  const why = whyNotRehearsed(found.plan) ?? (limitMs < REHEARSAL_LEAST_MS ? 'the time budget was used up' : null)
  // Journals before version 4 name no budget.
  const earlier = saved.find<RehearsedChanges>(name) ?? saved.find<RehearsedChanges>(subject)
  if (earlier !== null) return earlier
  if (why !== null) return { kind: 'not-measured', why }
  return await saved.once(name, signal, () => rehearse(limitMs === Infinity ? undefined : limitMs))
}
