import type { Command } from 'commander'

import { didYouMean } from '../../base/kernel/did-you-mean.ts'
import { ZktuneError } from '../../base/kernel/errors.ts'
import { assignableKeys } from '../../plan/profiles/assignments.ts'
import { ENGINES } from '../../plan/model/engine.ts'
import { ProfileLibrary } from '../../plan/profiles/library.ts'
import { ARRIVALS } from '../../plan/model/plan.ts'
import { completionScript, SHELLS } from './completion.ts'
import type { ExitCode } from '../shell/failure.ts'
import { EXIT } from '../shell/failure.ts'
import { readShippedProfiles } from '../../files/profile-files.ts'
import type { Shell } from '../shell/shell.ts'

export function completion(name: string, program: Command, shell: Shell): ExitCode {
  const wanted = SHELLS.find((known) => known === name)
  if (wanted === undefined) {
    throw new ZktuneError('UnknownName', {
      where: 'zktune completion',
      what: `unsupported shell "${name}"`,
      mend: `Use one of ${SHELLS.join(', ')}.${didYouMean(name, SHELLS)}`,
    })
  }
  const profiles = new ProfileLibrary(readShippedProfiles()).all
  const keys = assignableKeys().map((key) => `${key}=`)
  const words = {
    '--engine': ENGINES,
    '--set': keys,
    '--sweep': keys,
    '--arrivals': ARRIVALS,
    '--profile': profiles.map((profile) => profile.name),
    '--workload': profiles.filter(({ concern }) => concern === 'workload').map((profile) => profile.name),
  }
  shell.print(completionScript(wanted, program, words))
  return EXIT.done
}
