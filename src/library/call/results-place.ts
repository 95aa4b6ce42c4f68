import { join, resolve } from 'node:path'

import { commandLine } from '../../base/text/command-line.ts'
import { ZktuneError } from '../../base/kernel/errors.ts'
import { whatIsAt } from '../../files/profile-files.ts'
import type { Environment, Caller } from './caller.ts'
import { homeFolder } from '../../base/io/own-folders.ts'
import { makeFolders } from '../../base/io/make-folders.ts'
import { tryFileIn } from '../../base/io/output-file.ts'
import { explainSystemError } from '../../base/io/system-error.ts'

/**
 * The folder of saved runs. The default follows the XDG base directory specification.
 *
 * @param given the value of `--results`; undefined: not set
 * @throws ZktuneError BadConfigValue when it is a file
 */
export function resultsParent(given: string | undefined, environment: Environment): string {
  if (given !== undefined) {
    if (whatIsAt(given) === 'file') throw noFolder(given)
    return resolve(given)
  }
  const state = environment['XDG_STATE_HOME']
  return join(state === undefined || state === '' ? join(homeFolder(), '.local', 'state') : state, 'zktune', 'runs')
}

function noFolder(given: string): ZktuneError {
  return new ZktuneError('BadConfigValue', {
    where: `--results ${given}`,
    what: 'this is a file, not a folder',
    mend: `Specify the folder of the runs. To print this run: ${commandLine('zktune report', [given])}`,
  })
}

/**
 * The parent folder for a run that begins. Only a folder that the user has named must be writable.
 *
 * @returns null: the run is not saved
 */
export function savingParent(given: string | false | undefined, { environment, progress }: Caller): string | null {
  if (given === false) return null
  const parent = resultsParent(given, environment)
  if (given !== undefined) return parent
  try {
    makeFolders(parent)
    tryFileIn(parent)
    return parent
  } catch (error) {
    const { what } = explainSystemError(error instanceof ZktuneError ? error.cause : error)
    progress.note(
      `Warning: this run is not saved: cannot write to ${parent}: ${what}. Fix: --results with a writable folder.`,
    )
    return null
  }
}
