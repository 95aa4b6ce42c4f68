/** The settings that limit the requests in progress, and the load that reaches each of them. */
import { defaultNumber } from '../../../config/catalogue/catalogue.ts'
import { outstandingLimitPerServer } from '../../../config/zoocfg/settings/limit-settings.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import { writeShareOf } from '../../../plan/model/read-or-write.ts'
import { settingsOf } from '../../../plan/model/plan-settings.ts'

export const REQUEST_LIMITS = ['globalOutstandingLimit', 'request_throttle_max_requests', 'maxBatchSize'] as const

export type RequestLimit = (typeof REQUEST_LIMITS)[number]

/** The clients must offer this multiple of a limit, because some of their requests are always on their way. */
export const OFFERED_MIN = 1.5
/** One batch of writes is being synced while the next one fills. */
export const BATCHES_IN_FLIGHT = 2

/** The limit of one server; Infinity: there is none. */
export function serverLimitOf(plan: RunPlan, key: RequestLimit): number {
  const value = settingsOf(plan).number(key) ?? defaultNumber(key)
  if (key === 'globalOutstandingLimit') return outstandingLimitPerServer(value, plan.voters, false)
  return value > 0 ? value : Infinity
}

/** The fewest requests in flight, of all sessions together, that keep the servers at this limit; Infinity: no load does. */
export function requestsToReach(plan: RunPlan, key: RequestLimit): number {
  const limit = Math.max(1, serverLimitOf(plan, key))
  if (key !== 'maxBatchSize') return Math.ceil(OFFERED_MIN * limit * (plan.voters + plan.observers))
  return Math.ceil((OFFERED_MIN * BATCHES_IN_FLIGHT * limit) / writeShareOf(plan.workload.mix))
}

/** The limits in which the plans differ, each with the load that reaches its lowest value. */
export function differingLimits(
  plans: readonly RunPlan[],
): readonly { readonly key: RequestLimit; readonly openRequests: number }[] {
  if (plans.some(({ remote }) => remote !== null)) return []
  const valueOf = (plan: RunPlan, key: RequestLimit): number => settingsOf(plan).number(key) ?? defaultNumber(key)
  return REQUEST_LIMITS.filter((key) => new Set(plans.map((plan) => valueOf(plan, key))).size > 1).map((key) => ({
    key,
    openRequests: Math.min(...plans.map((plan) => requestsToReach(plan, key))),
  }))
}
