import { OPERATIONS } from '../../../plan/model/operations.ts'
import type { OperationKind, Workload } from '../../../plan/model/plan.ts'
import { hasNotifications } from '../../../plan/workload/load/workload-detail.ts'
import type { WorkloadActivity } from '../../../config/catalogue/search-knob.ts'

const EVERYTHING: readonly WorkloadActivity[] = ['writes', 'reads', 'connections', 'watches']

/** The activities of a server under a workload. */
export function activitiesOf({ mix, shape }: Workload): ReadonlySet<WorkloadActivity> {
  const activities = new Set<WorkloadActivity>(hasNotifications(shape) ? ['watches'] : [])
  for (const [kind, weight] of Object.entries(mix)) {
    if (weight <= 0) continue
    const own = OPERATIONS[kind as OperationKind].activities
    for (const activity of own === 'all' ? EVERYTHING : own) activities.add(activity)
  }
  return activities
}

/** The share of the requests that cause an activity, from 0 to 1. Recipes and other compound operations count as reads and writes. */
export function shareOf({ mix, shape }: Workload, activity: WorkloadActivity): number {
  const { listNotifications = 0, valueNotifications = 0 } = shape.detail ?? {}
  let own = activity === 'watches' ? listNotifications + valueNotifications : 0
  let all = 0
  for (const [kind, weight] of Object.entries(mix)) {
    all += weight
    const { activities } = OPERATIONS[kind as OperationKind]
    const caused: readonly WorkloadActivity[] = activities === 'all' ? ['writes', 'reads'] : activities
    if (caused.includes(activity)) own += weight
  }
  return own / all
}
