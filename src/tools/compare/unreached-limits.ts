/** A limit that the load does not reach has no effect on a trial, so equal results say nothing about it. */
import { counted, grouped } from '../../base/text/numbers.ts'
import { listed } from '../../base/kernel/list-text.ts'
import type { RunPlan } from '../../plan/model/plan.ts'
import { openRequestsOf } from '../../plan/workload/full-load.ts'
import { differingLimits } from '../../harness/measure/bottleneck/request-limits.ts'
import { differingArms, type Arm } from './arm.ts'
import type { CompareNote, TrialRecord } from './compare-result.ts'

/** A server at one of these limits refuses requests or sessions. */
const REFUSING_LIMITS: readonly string[] = [
  'throttled_op_wait_time',
  'largeRequestMaxBytes',
  'multiRead.maxOps',
  'multiRead.maxResponseBytes',
  'connection_throttle_tokens',
  'netty.server.outstandingHandshake.limit',
]

/** @param arms with the load of their pairs */
export function unreachedLimitNotes(arms: readonly Arm[], trials: readonly TrialRecord[]): readonly CompareNote[] {
  const paired = trials.filter(({ block, kind }) => block > 0 && kind === 'measured')
  const plans = arms.map(({ plan }) => plan)
  const [first] = plans
  if (first === undefined || paired.length === 0) return []
  const texts = [
    ...differingLimits(plans).flatMap(({ key, openRequests }) => {
      if (paired.some(({ bottleneck }) => bottleneck?.setting === key || bottleneck?.reachedLimits?.includes(key)))
        return []
      const unreached = `the load did not reach the limit ${key}, so the results do not show its effect.`
      const offered = Math.max(...plans.map((plan) => offeredRequests(plan, paired)))
      if (offered < openRequests) return `${unreached}${fixOf(first, offered, openRequests)}`
      // A batch ends as soon as the log is idle, so enough writes in flight need not fill it.
      return key === 'maxBatchSize' ? `${unreached} The usual sync covered fewer writes.` : []
    }),
    ...refusalTexts(arms, trials),
  ]
  return texts.map((text) => ({ kind: 'unreached-limit', text }))
}

/** At a fixed rate, the requests in flight follow from Little's law. */
function offeredRequests(plan: RunPlan, trials: readonly TrialRecord[]): number {
  if (plan.load.kind !== 'open' && plan.load.kind !== 'replay') return openRequestsOf(plan)
  return Math.max(
    ...trials.map(({ metrics }) => Math.ceil(((metrics['all.opsPerSecond'] ?? 0) * (metrics['all.mean'] ?? 0)) / 1e6)),
  )
}

function fixOf({ load, workload }: RunPlan, offered: number, needed: number): string {
  if (needed === Infinity) return ' The load has no writes.'
  const fix =
    load.kind === 'open' || load.kind === 'replay'
      ? 'a higher rate'
      : `--in-flight ${Math.ceil(needed / workload.sessions)}`
  return ` It had ${counted(offered, 'request')} in flight, and needs ${grouped(needed)}. Fix: ${fix}.`
}

function refusalTexts(arms: readonly Arm[], trials: readonly TrialRecord[]): readonly string[] {
  const keys = differingArms(arms).flatMap(({ differences }) => differences.map(({ key }) => key))
  const limits = REFUSING_LIMITS.filter((key) => keys.includes(key))
  if (limits.length === 0 || trials.some(({ kind, errors }) => kind === 'failed' || errors !== undefined)) return []
  return [`no request failed, so the results do not show what clients see at the limit ${listed(limits, 'or')}.`]
}
