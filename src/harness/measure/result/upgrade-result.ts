/**
 * Gives a run, a comparison or a recommendation that an earlier release has saved the values of today's results, so that no reader needs
 * their history. A required field that this step fills has the tag `@upgraded`, which keeps it optional in the published schema.
 */
import { byPercentile } from '../../../base/stats/percentiles.ts'
import { upgradePlan, type SavedPlan } from '../../../plan/model/upgrade-plan.ts'

/** The names of the fields that hold a `LatencySummary`. */
const SUMMARIES: ReadonlySet<string> = new Set(['latencyUs', 'serviceUs', 'latenessUs', 'syncUs'])

/** A percentile that the earlier release did not calculate becomes null. It changes the parsed JSON in place, which can be large. */
export function upgradeResult<Saved extends object>(saved: Saved): Saved {
  for (const [name, value] of Object.entries(saved) as [string, unknown][]) {
    if (typeof value !== 'object' || value === null) continue
    const fields: Partial<Record<string, unknown>> = value
    if (name === 'plan') upgradeInPlace(value)
    else if (SUMMARIES.has(name) && 'count' in value)
      Object.assign(
        value,
        byPercentile((each) => fields[each] ?? null),
      )
    else if (typeof fields[0] !== 'number') upgradeResult(value)
  }
  return saved
}

/** A damaged plan stays as it is, so that the check against the schema can report the damaged field. */
function upgradeInPlace(plan: object): void {
  try {
    Object.assign(plan, upgradePlan(plan as SavedPlan))
  } catch (error) {
    if (!(error instanceof TypeError)) throw error
  }
}
