import type { OperationKind, Workload } from '../../../config/profile/plan.ts'
import { hasNotifications } from '../../../config/profile/load/workload-detail.ts'
import type { WorkloadActivity } from '../../../config/catalogue/search-knob.ts'

/** The activities of each operation kind. Unlisted kinds count as all activities. */
const ACTIVITIES: Readonly<Partial<Record<OperationKind, readonly WorkloadActivity[]>>> = {
  get: ['reads'],
  exists: ['reads'],
  children: ['reads'],
  set: ['writes'],
  create: ['writes'],
  delete: ['writes'],
  ephemeral: ['writes'],
  sequential: ['writes'],
  multi: ['writes'],
  // A sync is a quorum round, followed by a get.
  sync: ['writes', 'reads'],
  // Opening and closing a session are writes too.
  connect: ['connections', 'writes'],
  close: ['connections', 'writes'],
  watch: ['watches', 'writes', 'reads'],
}
const EVERYTHING: readonly WorkloadActivity[] = ['writes', 'reads', 'connections', 'watches']

/** The activities of a server under a workload. */
export function activitiesOf({ mix, shape }: Workload): ReadonlySet<WorkloadActivity> {
  const activities = new Set<WorkloadActivity>(hasNotifications(shape) ? ['watches'] : [])
  for (const [kind, weight] of Object.entries(mix)) {
    if (weight <= 0) continue
    for (const activity of ACTIVITIES[kind as OperationKind] ?? EVERYTHING) activities.add(activity)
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
    if ((ACTIVITIES[kind as OperationKind] ?? ['writes', 'reads']).includes(activity)) own += weight
  }
  return own / all
}
