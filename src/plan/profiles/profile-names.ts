import { namedBy } from './command-flags.ts'
import type { RunPlan } from '../model/plan.ts'
import { isDefaultProfile } from './profile.ts'

/** The chosen profiles that are no defaults, without the workload. */
function profileNames(plan: RunPlan): readonly string[] {
  const names = namedBy(plan).profiles.map((argument) => argument.replaceAll(/^.*[/\\]|\.ini$/gi, ''))
  return [...new Set(names)].filter((name) => !isDefaultProfile(name) && name !== plan.workload.name)
}

/** With the default of each concern for which the user has chosen nothing. */
export function allProfileNames(plan: RunPlan): readonly string[] {
  const { cluster, storage, security } = plan.profiles
  const chosen = profileNames(plan)
  return [...new Set([cluster, ...(chosen.includes(storage) ? [] : [storage]), ...chosen, security])]
}

/** A part of a heading: the profiles that all plans have. Empty without any. @param shown a name that the heading has already */
export function commonProfilesText(plans: readonly RunPlan[], shown = ''): readonly string[] {
  const [first = [], ...others] = plans.map(profileNames)
  const names = first.filter((name) => name !== shown && others.every((each) => each.includes(name)))
  return names.length === 0 ? [] : [names.join(', ')]
}
