/** Arguments of `compare` that name a release: `3.9.7`, `zoo.cfg@3.9.7`. */
import { existsSync } from 'node:fs'

interface ArmArgument {
  /** A file or a profile; null: the defaults. */
  readonly configuration: string | null
  /** Null: the argument names none. */
  readonly release: string | null
}

const WITH_RELEASE = /^(?:(.+)@)?(\d+\.\d+(?:\.\d+)?)$/

/** An existing file is never a release. */
export function readArmArgument(argument: string): ArmArgument {
  const [, configuration = null, release] = existsSync(argument) ? [] : (WITH_RELEASE.exec(argument) ?? [])
  return release === undefined ? { configuration: argument, release: null } : { configuration, release }
}

/** `zoo.cfg 3.8.6 3.9.7` is short for `zoo.cfg@3.8.6 zoo.cfg@3.9.7`. */
export function expandedArguments(names: readonly string[]): readonly string[] {
  const [first = '', ...others] = names
  const areReleases = others.length >= 2 && others.every((name) => readArmArgument(name).configuration === null)
  return areReleases && readArmArgument(first).release === null ? others.map((name) => `${first}@${name}`) : names
}
