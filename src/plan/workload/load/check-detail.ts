import type { Problem } from '../../../base/kernel/problems.ts'
import type { OperationKind, RunPlan } from '../../model/plan.ts'
import { CREATIONS, weightIn } from './split-mix.ts'
import { hasNotifications } from './workload-detail.ts'

const NEEDS: readonly (readonly [
  'listNotifications' | 'valueNotifications' | 'missingReads',
  readonly OperationKind[],
])[] = [
  ['listNotifications', ['children']],
  ['listNotifications', [...CREATIONS, 'multi']],
  ['valueNotifications', ['get', 'exists']],
  ['valueNotifications', ['set', 'multi']],
  ['missingReads', ['exists']],
]

/** These operations consist of several requests. */
const COMPOSITES: readonly OperationKind[] = [
  'sync',
  'connect',
  'close',
  'watch',
  'lock',
  'election',
  'queue',
  'barrier',
  'storm',
  'reconnect',
  'admin',
]

/** Refuses a load in which the servers would count other requests than `--requests` does. */
export function checkCountable({ requests, workload: { mix, shape, name } }: RunPlan, problems: Problem[]): void {
  const obstacles = [
    ...COMPOSITES.filter((kind) => (mix[kind] ?? 0) > 0),
    ...(hasNotifications(shape) ? ['notifications'] : []),
    ...(shape.detail?.requestsInRow === undefined ? [] : ['requestsInRow']),
    ...(shape.via === 'sessions' ? [] : ['HTTP']),
  ]
  if (requests === undefined || obstacles.length === 0) return
  const what = `it counts single requests, and the workload ${name} has ${obstacles.join(', ')}`
  problems.push({ code: 'UsageConflict', where: '--requests', what, mend: 'Use --duration, or another workload.' })
}

/** Refuses a detail that the load would ignore. */
export function checkDetail({ workload: { mix, shape }, origins }: RunPlan, problems: Problem[]): void {
  const { detail, via } = shape
  if (detail === undefined) return
  const refuse = (what: string, mend: string): void =>
    void problems.push({ code: 'BadConfigValue', where: origins['workload.shape'], what, mend })
  if (via !== 'sessions')
    return refuse(`via=${via} does not support ${Object.keys(detail).join(', ')}`, 'Delete these keys, or via.')
  for (const [key, kinds] of NEEDS) {
    if ((detail[key] ?? 0) === 0 || weightIn(mix, kinds) > 0) continue
    refuse(`${key} needs ${kinds.map((kind) => `mix.${kind}`).join(' or ')}`, `Add such a weight, or delete ${key}.`)
  }
}
