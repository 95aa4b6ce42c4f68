import { defaultNumber } from '../../config/catalogue/catalogue.ts'
import type { RunPlan } from '../model/plan.ts'
import { ownZnodesOf } from './load/own-znodes.ts'
import { settingsOf } from '../model/plan-settings.ts'

/** The error for a longer reply, over which the Java client loses its connection. Its code follows those of the recipes. */
export const REPLY_TOO_LONG = { code: 6, name: 'REPLYTOOLONG' } as const

/**
 * The `jute.maxbuffer` of the clients of a run. Without a stated one, they have the default, or the larger value of the servers.
 *
 * @returns null for a load that real clients have sent, because they can read its replies
 */
export function clientBufferBytes({ workload, settings, production, load, state }: RunPlan): number | null {
  if (workload.shape.clientMaxBuffer !== undefined) return workload.shape.clientMaxBuffer
  const isReal = load.kind === 'replay' || workload.ratePerSecond !== undefined || (production?.inputs.length ?? 0) > 0
  if (isReal || state?.tree?.from === 'snapshot') return null
  return usualLimit(settings)
}

/** For a recorded load with lists of another size, which no real client has read. */
export function withClientLimit(plan: RunPlan): RunPlan {
  const { workload, settings, load } = plan
  if (clientBufferBytes(plan) !== null || load.kind === 'replay') return plan
  // The load then lists the real folders of the snapshot.
  if (plan.state?.tree?.from === 'snapshot' && ownZnodesOf(workload.shape).lists.count === 0) return plan
  return { ...plan, workload: { ...workload, shape: { ...workload.shape, clientMaxBuffer: usualLimit(settings) } } }
}

function usualLimit(settings: RunPlan['settings']): number {
  const ofServers = settingsOf({ settings }).number('jute.maxbuffer')
  return Math.max(defaultNumber('jute.maxbuffer'), ofServers ?? 0)
}
