/** The conditions of a search's trials: their JVMs, the knobs that they leave alone, and the checks of the result. */
import type { DiskModel } from '../../base/kernel/disk-model.ts'
import { readShippedProfiles } from '../../files/profile-files.ts'
import { plannedHardware } from '../../plan/model/hardware.ts'
import { ProfileLibrary } from '../../plan/profiles/library.ts'
import type { RunPlan } from '../../plan/model/plan.ts'
import { hasLargeSnapshots } from '../../plan/model/planned-cycle.ts'
import { canKeepEnsembles } from '../../harness/trial/kept-ensembles.ts'
import type { RecommendingHost } from '../../tools/recommend/facts/host.ts'
import type { SettingValues } from '../../tools/recommend/facts/settings.ts'
import type { RecommendTask } from '../../tools/recommend/run/recommend-task.ts'
import { withoutHeldKnobs } from '../../tools/recommend/space/held-knobs.ts'
import type { SearchSpace } from '../../tools/recommend/space/search-space.ts'
import { activitiesOf } from '../../tools/recommend/space/workload-activities.ts'
import type { RecommendFlags } from '../call/options.ts'
import type { SavedSearch } from './saved-search.ts'

const FAST_PROFILE = 'local-nvme'

interface ConditionInputs {
  readonly flags: Pick<RecommendFlags, 'knobs' | 'freshJvm'>
  /** Null: a new search. */
  readonly resumed: SavedSearch | null
  readonly host: Pick<RecommendingHost, 'cores' | 'memoryBytes'>
  /** False for the wide search, whose trials each have another configuration. */
  readonly isRaceOnly: boolean
  readonly promising: readonly SettingValues[]
}

/** A resumed search keeps the conditions that it began with. */
export function conditionsOf(
  whole: SearchSpace,
  plan: RunPlan,
  { flags, resumed, host, isRaceOnly, promising }: ConditionInputs,
): Pick<RecommendTask, 'space' | 'keepsJvms' | 'keepsEnsembles' | 'transfer'> {
  const fasterDisk = fasterDiskThan(plan)
  if (resumed !== null) {
    const { keepsJvms, keepsEnsembles, onSharedCores } = resumed
    return { space: whole, keepsJvms, keepsEnsembles, transfer: { onSharedCores, fasterDisk } }
  }
  const keepsJvms = plan.engine === 'apache' && flags.freshJvm !== true
  const { space, onSharedCores } = withoutHeldKnobs(whole, plan, {
    cores: host.cores,
    asked: flags.knobs ?? [],
    keepsJvms,
    promising,
  })
  const keepsEnsembles =
    isRaceOnly && flags.freshJvm !== true && hasLargeSnapshots(plan) && canKeepEnsembles([plan, plan], host)
  return { space, keepsJvms: keepsJvms && !keepsEnsembles, keepsEnsembles, transfer: { onSharedCores, fasterDisk } }
}

/** Null unless the plan emulates a slower disk, and writes to it. */
function fasterDiskThan({ hardware, workload }: RunPlan): DiskModel | null {
  const own = hardware?.disk ?? null
  if (own === null || !activitiesOf(workload).has('writes')) return null
  const { disk } = plannedHardware(FAST_PROFILE, [
    new ProfileLibrary(readShippedProfiles()).get(FAST_PROFILE, 'recommend').hardware,
  ])
  const isSlower = disk !== null && (own.syncMs > disk.syncMs || (own.syncsPerSecond ?? own.bytesPerSecond) !== null)
  return isSlower
    ? { ...disk, syncMs: Math.min(own.syncMs, disk.syncMs), syncP99Ms: Math.min(own.syncMs, disk.syncP99Ms) }
    : null
}
