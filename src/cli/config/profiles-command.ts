import { looksLikePath, ProfileLibrary } from '../../plan/profiles/library.ts'
import { type Profile, DEFAULT_PROFILES } from '../../plan/profiles/profile.ts'
import { readProfile } from '../../plan/profiles/profile-text.ts'
import { profileList } from '../../report/config/profile-list.ts'
import { shownValue } from '../../config/zoocfg/secrets.ts'
import type { ExitCode } from '../shell/failure.ts'
import { EXIT } from '../shell/failure.ts'
import type { ProfilesFlags } from '../../library/call/options.ts'
import { documentOf, recordsText } from '../shell/output-form.ts'
import { readGivenFile, readProfileFile, readShippedProfiles } from '../../files/profile-files.ts'
import type { Shell } from '../shell/shell.ts'
import { terminalText } from '../../report/document/terminal.ts'

/**
 * Lists the built-in profiles, or prints the file of one, as a template for the user's own.
 *
 * @param name a built-in name or a path; null: all
 */
export function profiles(name: string | null, flags: ProfilesFlags, shell: Shell): ExitCode {
  const library = new ProfileLibrary(readShippedProfiles())
  const defaults = Object.values(DEFAULT_PROFILES)
  if (name === null) {
    if (flags.plain === true) {
      shell.print(recordsText(library.all.map(({ name: each, concern, description }) => [each, concern, description])))
    } else if (flags.json === true) shell.print(documentOf('profiles', { profiles: library.all.map(shown) }))
    else shell.print(terminalText(profileList(library.all, defaults), shell.terminal))
    return EXIT.done
  }
  const profile = looksLikePath(name) ? readProfile(readProfileFile(name)) : library.get(name, 'zktune profiles')
  shell.print(
    flags.json === true ? documentOf('profiles', { profile: shown(profile) }) : readGivenFile(profile.file, 'profile'),
  )
  return EXIT.done
}

/** A profile in JSON, with the keys of its file. */
function shown(profile: Profile): object {
  const { name, concern, description, file, parents, isUnsafe, voters, observers, settings, workload } = profile
  return {
    name,
    concern,
    description,
    file,
    extends: parents,
    isUnsafe,
    voters,
    observers,
    settings: Object.fromEntries(settings.map(({ key, value }) => [key, shownValue(key, value)])),
    workload: concern === 'workload' ? workload : null,
  }
}
