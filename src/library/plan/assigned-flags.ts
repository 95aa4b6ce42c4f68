import { gather, type Problem } from '../../base/kernel/problems.ts'
import type { FlagList } from '../../base/text/flag.ts'
import { readProfileFile, readShippedProfiles } from '../../files/profile-files.ts'
import { withAssignedFlags } from '../../plan/profiles/assignments.ts'
import { impliedAssignments } from '../../plan/workload/implied-load.ts'
import { looksLikePath, ProfileLibrary } from '../../plan/profiles/library.ts'
import { readProfile } from '../../plan/profiles/profile-text.ts'

/** `withAssignedFlags` for a command with a load, which also gets the operations that its assignments need. */
export function withAssignedLoad<Flags extends Parameters<typeof impliedAssignments>[0]>(
  given: Flags,
  declared: FlagList,
  problems: Problem[],
): ReturnType<typeof withAssignedFlags<Flags>> {
  const flags = withAssignedFlags(given, declared, problems)
  const implied = impliedAssignments(flags, isWorkload)
  return implied.length === 0
    ? flags
    : withAssignedFlags({ ...flags, set: [...implied, ...(flags.set ?? [])] }, declared, problems)
}

/** The assignments that `withAssignedLoad` adds. */
export function impliedLoad(given: Parameters<typeof impliedAssignments>[0], declared: FlagList): readonly string[] {
  return impliedAssignments(withAssignedFlags(given, declared, []), isWorkload)
}

/** The plan reports a profile that cannot be read. */
function isWorkload(name: string): boolean {
  const read = () =>
    looksLikePath(name)
      ? readProfile(readProfileFile(name))
      : new ProfileLibrary(readShippedProfiles()).get(name, '--profile')
  return gather([], read)?.concern === 'workload'
}
