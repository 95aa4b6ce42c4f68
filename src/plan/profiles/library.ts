import { didYouMean } from '../../base/kernel/did-you-mean.ts'
import { ZktuneError } from '../../base/kernel/errors.ts'
import { throwProblems } from '../../base/kernel/problems.ts'
import type { Problem } from '../../base/kernel/problems.ts'
import { readProfile } from './profile-text.ts'
import type { ProfileText } from './profile-text.ts'
import { CONCERNS } from './profile.ts'
import type { Concern, Profile } from './profile.ts'

/** The shipped profiles, by name. A command needs few of them, so each is read at its first use. */
export class ProfileLibrary {
  readonly #byName: Map<string, Profile | ProfileText>

  /** @throws InvalidInput for two profiles of one name */
  constructor(profiles: readonly (Profile | ProfileText)[]) {
    const problems: Problem[] = []
    const byName = new Map<string, Profile | ProfileText>()
    for (const profile of profiles) {
      const other = byName.get(profile.name)
      if (other !== undefined) {
        const what = `${other.file} already uses the profile name "${profile.name}"`
        problems.push({ code: 'UsageConflict', where: profile.file, what, mend: 'Rename one of the two files.' })
      }
      byName.set(profile.name, profile)
    }
    throwProblems(problems)
    this.#byName = byName
  }

  /** Sorted by concern, then by name. */
  get all(): readonly Profile[] {
    const order = ({ concern }: Profile): number => CONCERNS.indexOf(concern)
    return [...this.#byName.values()]
      .map((each) => this.#read(each))
      .sort((one, other) => order(one) - order(other) || (one.name < other.name ? -1 : 1))
  }

  /**
   * @param where the flag, or the file and key, that names it
   * @throws ZktuneError UnknownName
   */
  get(name: string, where: string, concern: Concern | null = null): Profile {
    const profile = this.#byName.get(name)
    if (profile !== undefined) return this.#read(profile)
    const names = this.all.filter((other) => concern === null || other.concern === concern).map((other) => other.name)
    throw new ZktuneError('UnknownName', {
      where,
      what: `there is no ${concern === null ? '' : `${concern} `}profile "${name}"`,
      mend: `${fixTextOf(concern, names)} For a file, write a path with a / or the extension .ini.${didYouMean(name, names)}`,
    })
  }

  /**
   * The profiles that this profile extends, followed by the profile itself. Later ones override earlier ones.
   *
   * @throws ZktuneError UnknownName, UsageConflict for a cycle, BadConfigValue for a parent of another concern
   */
  lineage(profile: Profile): readonly Profile[] {
    const done: Profile[] = []
    this.#addLineage(profile, [], done)
    return done
  }

  #read(entry: Profile | ProfileText): Profile {
    const profile = 'text' in entry ? readProfile(entry) : entry
    this.#byName.set(entry.name, profile)
    return profile
  }

  #addLineage(profile: Profile, heirs: readonly Profile[], done: Profile[]): void {
    const where = `${profile.file} [profile] extends`
    const path = [...heirs, profile]
    for (const name of profile.parents) {
      if (looksLikePath(name)) {
        throw new ZktuneError('UnknownName', {
          where,
          what: `extends takes the name of a profile, not the path "${name}"`,
          mend: 'Copy the lines of that file into this one, or use a name from zktune profiles.',
        })
      }
      const parent = this.get(name, where, profile.concern)
      if (path.includes(parent)) {
        throw new ZktuneError('UsageConflict', {
          where,
          what: `the profiles extend each other in a cycle: ${[...path, parent].map((each) => each.name).join(' > ')}`,
          mend: 'Remove extends= from one of them.',
        })
      }
      if (parent.concern !== profile.concern) {
        throw new ZktuneError('BadConfigValue', {
          where,
          what: `"${name}" is a ${parent.concern} profile, but "${profile.name}" is a ${profile.concern} profile`,
          mend: 'Extend a profile of the same concern.',
        })
      }
      this.#addLineage(parent, path, done)
    }
    if (!done.includes(profile)) done.push(profile)
  }
}

/** Lists the names only for a single concern, because all of them are too many. */
function fixTextOf(concern: Concern | null, names: readonly string[]): string {
  return concern === null ? 'Run zktune profiles to list all profiles.' : `Use one of ${names.join(', ')}.`
}

/** Whether the argument is a path, not a name. */
export function looksLikePath(argument: string): boolean {
  return argument.includes('/') || argument.includes('\\') || /\.ini$/i.test(argument)
}
