import type { FsckFlags } from '../shell/options.ts'
import type { ProgramContext } from './program-context.ts'
import { JSON_FLAG } from './shared-flags.ts'

export function addFsckCommand({ program, shell, onDone }: ProgramContext): void {
  program
    .command('fsck')
    .summary('Check the data files of a server for damage.')
    .description(
      'Check the data files of a server, built-in or Apache, for damage. Changes nothing; the server may run.',
    )
    .argument('<path>', 'dataDir, zoo.cfg, or a folder with several servers')
    .option('--data-log-dir <folder>', 'folder of the transaction log, if it is separate (default: as in zoo.cfg)')
    .optionsGroup('Output:')
    .option(...JSON_FLAG)
    .option('--quiet', 'print only the verdict')
    .action(async (path: string, flags: FsckFlags) => {
      const command = await import('../verify/fsck-command.ts')
      onDone(await command.fsck(path, flags, shell))
    })
}
