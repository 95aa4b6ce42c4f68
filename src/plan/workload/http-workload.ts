/** Checks for HTTP workloads, which use autocannon. */
import type { Problem } from '../../base/kernel/problems.ts'
import { refuseUnlessCan } from '../model/engine.ts'
import type { Sourced } from '../profiles/plan-flags.ts'
import type { OperationKind, RunPlan, PlannedLoad, Via, Workload } from '../model/plan.ts'

const KINDS: Readonly<Record<Exclude<Via, 'sessions'>, readonly OperationKind[]>> = {
  gateway: ['get', 'set', 'exists', 'children'],
  admin: ['admin'],
}

/** HTTP workloads support only the closed loop, so it is their default. */
export function loadOf(
  load: Sourced<PlannedLoad>,
  shape: Sourced<Pick<Workload['shape'], 'via'>>,
): Sourced<PlannedLoad> {
  if (shape.value.via === 'sessions' || load.origin.kind !== 'default') return load
  return { value: { kind: 'closed' }, origin: shape.origin }
}

export function checkHttp(plan: RunPlan, problems: Problem[]): void {
  const { workload, origins, clients, engine, load } = plan
  const { via } = workload.shape
  const kinds = Object.keys(workload.mix)
  if (via === 'sessions') {
    if (kinds.includes('admin')) problems.push(wrongKind('admin', via, 'Add via=admin to the workload profile.', plan))
    return
  }
  for (const kind of kinds) {
    if (KINDS[via].some((known) => known === kind)) continue
    problems.push(wrongKind(kind, via, `Use only ${KINDS[via].join(', ')}.`, plan))
  }
  if (via === 'gateway') refuseUnlessCan(engine, 'gateway', origins['workload.shape'], problems)
  if (load.kind !== 'closed') {
    const what = 'HTTP workloads support only a closed loop, because autocannon does not keep a request rate precisely'
    problems.push({ code: 'NotSupported', where: origins.load, what, mend: `Remove it, or use --closed.` })
  }
  if (via === 'gateway' && clients.auth !== 'none') {
    const what = 'the REST gateway does not authenticate, so it cannot access the znodes of a user'
    const mend = 'Remove the security profile, or use another workload.'
    problems.push({ code: 'UsageConflict', where: origins['clients.auth'], what, mend })
  }
}

function wrongKind(kind: string, via: Via, mend: string, { origins }: RunPlan): Problem {
  const what = `the mix contains "${kind}", which is not possible with via=${via}`
  return { code: 'BadConfigValue', where: origins['workload.mix'], what, mend }
}
