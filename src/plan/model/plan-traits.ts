/** Questions about a plan that decide which advice is true for it. */
import { isByFlag, originOf } from './origin.ts'
import type { RunPlan } from './plan.ts'
import { settingsOf } from './plan-settings.ts'

/** False if the plan uses something that only the built-in engine has. */
export function runsOnApache({ settings, workload }: RunPlan): boolean {
  return workload.shape.via !== 'gateway' && !settings.some(({ key }) => key.startsWith('zktune.'))
}

/** Whether the file of `--config` lists the servers. */
export function hasServerLines({ replaced }: RunPlan): boolean {
  return replaced.some(({ key }) => key.startsWith('server.'))
}

/** Whether the servers start with the user's znodes, which are confidential. */
export function hasUserData({ state }: Pick<RunPlan, 'state'>): boolean {
  return state?.tree?.from === 'snapshot'
}

/** Whether the user's znodes admit only a login of the run. The REST gateway cannot log in. */
export function hasClosedCopy(plan: RunPlan): boolean {
  return hasUserData(plan) && plan.workload.shape.via !== 'gateway'
}

/** Whether the leader accepts no clients. */
export function hasSilentLeader({ settings, voters }: Pick<RunPlan, 'settings' | 'voters'>): boolean {
  return voters > 1 && settingsOf({ settings }).written('leaderServes') === 'no'
}

/** The number of servers that accept clients. */
export function servingServers(plan: Pick<RunPlan, 'settings' | 'voters' | 'observers'>): number {
  return plan.voters + plan.observers - Number(hasSilentLeader(plan))
}

/** Whether the request rate follows from `--average-writes`. */
export function hasStatedLoad(plan: RunPlan): boolean {
  return isByFlag(originOf(plan, 'load'), '--average-writes')
}
