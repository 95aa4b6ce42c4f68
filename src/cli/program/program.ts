import { Command, Option } from 'commander'

import type { ExitCode } from '../shell/failure.ts'
import type { Shell } from '../shell/shell.ts'
import { addCommands } from './commands.ts'
import { addFormatFlag } from './format-flag.ts'
import { addHelp } from './help.ts'
import { operandOf } from './typed-words.ts'

const HELP_COLUMNS_MAX = 100

interface ProgramOptions {
  readonly shell: Shell
  readonly version: string
  /** Gets the exit code of the command that ran. */
  readonly onDone: (code: ExitCode) => void
}

/**
 * All commands and flags. An action imports the code of its command only when it runs, so that help and usage errors
 * appear quickly.
 *
 * Parsing throws CommanderError. Help is written through `shell.print`.
 */
export function buildProgram({ shell, version, onDone }: ProgramOptions, hasFullHelp = false): Command {
  const program = new Command('zktune')
    .description('Measure, compare and tune ZooKeeper configurations on real ensembles.')
    .version(version, '-V, --version', 'print the version; with --verbose also engines and Node')
    .option('--verbose', 'print full reports, setting sources and stack traces')
    .option('--no-color', 'print without colour (same as NO_COLOR=1)')
    .addHelpOption(new Option('-h, --help', 'print this help'))
    .exitOverride()
    .configureOutput({
      writeOut: (text) => shell.print(text),
      // commander also throws its errors; they are printed once, with all others.
      writeErr: () => undefined,
      getOutHelpWidth: () => Math.min(shell.terminal.columns, HELP_COLUMNS_MAX),
    })
    .usage('<command> [options]')

  addCommands(program, shell, onDone)
  program
    .command('completion')
    .description('Print a completion script for your shell.')
    .argument('<shell>', 'bash, zsh or fish')
    .action(async (name: string) => {
      const { completion } = await import('./completion-command.ts')
      onDone(completion(name, program, shell))
    })
  program.helpCommand('help [command]', 'Print the help of a command.')

  for (const command of program.commands) {
    addFormatFlag(command)
    const operand = operandOf(command)
    if (operand !== null) command.usage(`[options] ${operand}`)
  }
  addHelp(program, hasFullHelp)
  return program
}
