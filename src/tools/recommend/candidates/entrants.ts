/** The first trial decides which candidates need pairs. */
import { rounded } from '../../../base/text/numbers.ts'
import { defaultNumber } from '../../../config/catalogue/catalogue.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import { hasLargeSnapshots } from '../../../plan/model/planned-cycle.ts'
import { writesOf } from '../../../harness/measure/machine/disk-probe.ts'
import { recordedRate } from '../facts/checked-load.ts'
import { shareOf } from '../space/workload-activities.ts'
import { CAPACITY } from '../trials/latency-metrics.ts'
import type { TrialOutcome } from '../trials/logged-trial.ts'
import type { Candidate } from './candidate.ts'
import { remediesFor } from './bottleneck-remedies.ts'
import { SIZE_LIMITS } from '../../../plan/model/size-limits.ts'
import { stateSnapshotBytes } from '../../../plan/model/state-size.ts'
import { shortestLogTransactions } from '../../../advice/sizing/snapshot-model.ts'

export type FirstTrial = Pick<Extract<TrialOutcome, { kind: 'measured' }>, 'metrics' | 'bottleneck' | 'gcShare'>

/** From this share of the time in pauses on, another heap or collector can give a gain that counts. */
export const MUCH_GC_SHARE = 0.1
/** Another value of the user can slow down the first trial, and later trials may lack that value. */
const USUAL_OPS_PER_SECOND = 10_000
/** The fewest writes after which a value of each setting has an effect. */
const LOG_LIMITS: Readonly<
  Record<string, { readonly event: string; readonly writesFor: (value: number, writeBytes: number) => number }>
> = {
  snapCount: {
    event: 'a snapshot',
    writesFor: (snapCount, bytes) => shortestLogTransactions(bytes, { snapCount, snapSizeLimitBytes: null }),
  },
  snapSizeLimitInKb: {
    event: 'a snapshot',
    writesFor: (kib, bytes) => shortestLogTransactions(bytes, { snapCount: Infinity, snapSizeLimitBytes: 1_024 * kib }),
  },
  txnLogSizeLimitInKb: { event: 'a new log file', writesFor: (kib, bytes) => (1_024 * kib) / bytes },
  preAllocSize: { event: 'a growth of the log', writesFor: (kib, bytes) => (1_024 * kib) / bytes },
}

/**
 * In the order of their expected gain: findings of lint, known gains, the user's other values, and the rest. The users of a large
 * tree notice spikes, memory and recovery first, so its changes for peak throughput come last.
 *
 * @param first null before that trial, and if it has failed
 */
export function entrantsOf(all: readonly Candidate[], plan: RunPlan, first: FirstTrial | null): readonly Candidate[] {
  const rankOf = ({ isLikely, source, isOnlyForCapacity }: Candidate): number =>
    (isLikely === true ? 0 : 2) +
    (source === 'own' ? 0 : 1) +
    (isOnlyForCapacity === true && hasLargeSnapshots(plan) ? 4 : 0)
  return all
    .filter((candidate) => fitsBottleneck(candidate, plan, first))
    .filter((candidate, _, fitting) => candidate === fitting.find(({ name }) => name === candidate.name))
    .flatMap((candidate, _, fitting) => {
      const dismissal = whyIdle(candidate, plan, first)
      if (dismissal === null) return candidate
      return fitting.some((other) => replacesValue(other, candidate)) ? [] : { ...candidate, dismissal }
    })
    .sort((one, other) => rankOf(one) - rankOf(other))
}

/** The row of such a known change has the advice on the user's value. */
function replacesValue({ source, dismissal, settings }: Candidate, own: Candidate): boolean {
  return source === 'known' && dismissal === undefined && own.changes.some(({ key }) => key in settings)
}

function fitsBottleneck(
  { name, forBottleneck, needsApache }: Candidate,
  plan: RunPlan,
  first: FirstTrial | null,
): boolean {
  if (forBottleneck === undefined) return true
  // The built-in engine cannot test it, and its bottleneck says nothing about Apache ZooKeeper.
  if (needsApache === true) return false
  if (first?.bottleneck !== undefined && remediesFor(first.bottleneck).includes(name)) return true
  if (forBottleneck === 'round-trips') return plan.links.length > 0
  return forBottleneck === 'gc' && ((first?.gcShare ?? 0) >= MUCH_GC_SHARE || canCollectorWin(plan))
}

function canCollectorWin({ state }: RunPlan): boolean {
  return state !== undefined && stateSnapshotBytes(state) >= SIZE_LIMITS.collectorSnapshotBytes
}

/** @returns a clause if the user's value cannot slow down a trial; else null */
function whyIdle(
  { source, remedy, changes: [change] }: Candidate,
  plan: RunPlan,
  first: FirstTrial | null,
): string | null {
  const limit = LOG_LIMITS[change?.key ?? '']
  if (source !== 'own' || change === undefined || limit === undefined) return null
  const { workload, durationMs } = plan
  const value = Number(change.from)
  const fallback = defaultNumber(change.key)
  const writes = limit.writesFor(value, writesOf(workload).bytes)
  const atFullLoad = Math.max(USUAL_OPS_PER_SECOND, first?.metrics[CAPACITY] ?? Infinity)
  // A remedy is measured only at the load of production.
  const opsPerSecond = (remedy === undefined ? null : recordedRate(plan)) ?? atFullLoad
  const writesInTrial = (opsPerSecond * shareOf(workload, 'writes') * durationMs) / 1_000
  const lead = `with ${change.key}=${change.from}, ${limit.event} needs at least ${rounded(writes)} writes`
  if (writes > writesInTrial) return `${lead}, which no trial reaches`
  return fallback > 0 && value > fallback ? `${lead}, so the default saves no work` : null
}
