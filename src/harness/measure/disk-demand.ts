import { MIB } from '../../base/kernel/units.ts'
import { writesOf } from './disk-probe.ts'
import { plannedStorage } from './costs/planned-storage.ts'
import { weightIn, CREATIONS } from '../../config/profile/load/split-mix.ts'
import { meanBytes } from '../../config/profile/value-sizes.ts'
import { writtenSizes } from '../../config/profile/load/workload-detail.ts'
import type { RunPlan } from '../../config/profile/plan.ts'

/** A fast machine writes this to the logs of all its servers. */
const FULL_LOAD = { writesPerSecond: 100_000, bytesPerSecond: 300 * MIB }
/** After a purge, a server has the logs of up to so many snapshots. */
const LOGS_KEPT = { builtin: 2, apache: 3 }

/** The disk space for the logs of all servers of a run: certainly, and at most. */
export function logDemand(plan: RunPlan): { readonly leastBytes: number; readonly mostBytes: number } {
  const { load, workload, durationMs, warmupMs, requests } = plan
  const servers = plan.voters + plan.observers
  const { bytes } = writesOf(workload)
  const { snapCount, snapSizeLimitBytes } = plannedStorage(plan)
  const share = weightIn(workload.mix, ['set', ...CREATIONS]) / weightIn(workload.mix)
  const seconds = (durationMs + warmupMs) / 1_000
  const fastest = (seconds * Math.min(FULL_LOAD.writesPerSecond, FULL_LOAD.bytesPerSecond / bytes)) / servers
  const isReached = load.kind === 'open' && share * load.ratePerSecond * seconds <= fastest
  const count = requests ?? (isReached ? load.ratePerSecond * seconds : null)
  const logBytes = Math.min(snapCount * bytes, snapSizeLimitBytes ?? Infinity)
  return {
    // A snapshot is due after half of its limit at the earliest.
    leastBytes: servers * Math.min((count ?? 0) * share * meanBytes(writtenSizes(workload.shape)), logBytes / 2),
    mostBytes:
      servers *
      Math.min((count ?? fastest) * share * bytes, logBytes * LOGS_KEPT[plan.apache === null ? 'builtin' : 'apache']),
  }
}
