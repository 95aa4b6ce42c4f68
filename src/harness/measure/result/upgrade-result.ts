/** Gives a run or a comparison that an earlier release has saved the values of today's results, so that no report needs their history. */
import { byPercentile } from '../../../base/stats/percentiles.ts'

/** The names of the fields that hold a `LatencySummary`. */
const SUMMARIES: ReadonlySet<string> = new Set(['latencyUs', 'serviceUs', 'latenessUs', 'syncUs'])

/** A percentile that the earlier release did not calculate becomes null. It changes the parsed JSON in place, which can be large. */
export function upgradeResult<Saved extends object>(saved: Saved): Saved {
  for (const [name, value] of Object.entries(saved) as [string, unknown][]) {
    if (typeof value !== 'object' || value === null) continue
    const fields: Partial<Record<string, unknown>> = value
    if (SUMMARIES.has(name) && 'count' in value)
      Object.assign(
        value,
        byPercentile((each) => fields[each] ?? null),
      )
    else if (typeof fields[0] !== 'number') upgradeResult(value)
  }
  return saved
}
