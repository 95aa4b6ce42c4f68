/** The needs and limits of servers with certain settings, data and load. Every command that calculates a size asks here. */
import type { Facts } from '../../config/production/production.ts'
import { limitsOf, type Limit } from './limits.ts'
import { needsOf, type Needs } from './needs.ts'
import type { Provision, SizedKey } from './provision.ts'

export interface ResourcePrediction extends Needs {
  /** Only those that apply to these servers. A limit depends only on those before it. */
  readonly limits: readonly Limit[]
}

/** @param provision see `provisionOf`; to judge a change, predict again for `withEdits` */
export function predict(facts: Facts, provision: Provision): ResourcePrediction {
  const needs = needsOf(facts, provision)
  return { ...needs, limits: limitsOf(facts, provision, needs) }
}

/** @returns undefined if the limit does not apply to these servers */
export function limitOf({ limits }: ResourcePrediction, key: SizedKey): Limit | undefined {
  return limits.find((limit) => limit.key === key)
}
