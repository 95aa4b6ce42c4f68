/** The alternatives for each concern that a command for new servers leaves open. */
import { gather } from '../../base/kernel/problems.ts'
import { readShippedProfiles } from '../../files/profile-files.ts'
import { ProfileLibrary } from '../../plan/profiles/library.ts'
import type { RunPlan } from '../../plan/model/plan.ts'
import { nearestChoices, type PlannedChoice } from '../../tools/recommend/candidates/open-choice.ts'
import type { RecommendTask } from '../../tools/recommend/run/recommend-task.ts'
import { syncMsOf } from '../../tools/recommend/space/disk-bounds.ts'
import type { RecommendFlags } from '../call/options.ts'
import { namedProfile } from './profile-plan.ts'

/** With fewer cores, further JVMs need minutes to catch up with the warm ones of the baseline. */
const CORES_FOR_NEW_JVMS = 4

/** @param planWith gives the plan of the same command with these profiles. A profile that cannot run with it is left out */
export function openChoices(
  { plan, host, isRaceOnly, isForProduction }: Pick<RecommendTask, 'plan' | 'host' | 'isRaceOnly' | 'isForProduction'>,
  { config, profile: named = [], tolerate }: RecommendFlags,
  planWith: (profiles: readonly string[], isOnBuiltin?: boolean) => RunPlan,
): readonly PlannedChoice[] {
  if (config !== undefined || isRaceOnly !== true || isForProduction === true || plan.load.kind === 'replay') return []
  const library = new ProfileLibrary(readShippedProfiles())
  const chosen = named.map((name) => namedProfile(name, library).concern)
  const syncMs = Math.max(plan.hardware?.disk?.syncMs ?? 0, ...host.disks.map(syncMsOf))
  const lacksCores = plan.engine === 'apache' && plan.hosts === undefined && host.cores < CORES_FOR_NEW_JVMS
  const standIn = lacksCores ? gather([], () => ({ ...planWith(named, true), seed: plan.seed })) : null
  return nearestChoices(plan, syncMs)
    .filter(({ concern }) => !chosen.includes(concern))
    .flatMap((choice) => {
      // The effect of storage differs between the engines.
      const builtinBaseline = choice.concern === 'storage' ? null : standIn
      const own = gather([], () => planWith([...named, choice.profile], builtinBaseline !== null))
      const isSizeStated = choice.concern === 'cluster' && (tolerate !== undefined || own?.voters === plan.voters)
      return own === null || isSizeStated
        ? []
        : { ...choice, plan: { ...own, seed: plan.seed }, ...(builtinBaseline && { builtinBaseline }) }
    })
}
