import { withFlags } from '../shell/declared-option.ts'
import { FSCK_FLAGS } from '../../library/call/flags/verify-flags.ts'
import type { FsckFlags } from '../../library/call/options.ts'
import type { ProgramContext } from './program-context.ts'

export function addFsckCommand({ program, shell, onDone }: ProgramContext): void {
  const fsck = program
    .command('fsck')
    .summary('Check the data files of a server for damage.')
    .description(
      'Check the data files of a server, built-in or Apache, for damage. Changes nothing; the server may run.',
    )
    .argument('<path>', 'dataDir, a configuration such as zoo.cfg, or a folder with several servers')
  withFlags(fsck, FSCK_FLAGS).action(async (path: string, flags: FsckFlags) => {
    const command = await import('../verify/fsck-command.ts')
    onDone(await command.fsck(path, flags, shell))
  })
}
