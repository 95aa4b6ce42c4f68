import { homedir } from 'node:os'
import { join, resolve } from 'node:path'

import { commandLine } from '../../base/text/command-line.ts'
import { ZktuneError } from '../../base/kernel/errors.ts'
import { whatIsAt } from '../../config/files/profile-files.ts'
import type { Environment } from './caller.ts'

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
  return join(state === undefined || state === '' ? join(homedir(), '.local', 'state') : state, 'zktune', 'runs')
}

function noFolder(given: string): ZktuneError {
  return new ZktuneError('BadConfigValue', {
    where: `--results ${given}`,
    what: 'this is a file, not a folder',
    mend: `Name the folder of the runs. To print this run: ${commandLine('zktune report', [given])}`,
  })
}
