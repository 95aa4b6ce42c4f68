import { Command, Help, Option } from 'commander'

import { wrapped } from '../../base/text/wrap.ts'
import { COMMANDS, EXAMPLES, examplesText } from '../shell/examples.ts'
import { commandExitCodesText, EXIT_CODES_TEXT } from './exit-codes.ts'
import { addAgentCommand } from './agent-command.ts'
import { addFileCommands } from './file-commands.ts'
import { addFsckCommand } from './fsck-command.ts'
import { addHostsCommand } from './hosts-command.ts'
import { addMeasureCommands } from './measure-commands.ts'
import type { ProgramContext, ProgramOptions } from './program-context.ts'
import { addRunCommands } from './run-commands.ts'
import { addServerCommands } from './server-commands.ts'
import { addTuneCommands } from './tune-commands.ts'
import { addVerifyCommand } from './verify-command.ts'
import { addWorkloadCommand } from './workload-command.ts'

const HELP_COLUMNS_MAX = 100

const SETTINGS_TEXT = `
Defaults for flags:
  Set them in zktune.ini (working directory or $XDG_CONFIG_HOME/zktune), such
  as "sessions = 8", or in the environment, such as ZKTUNE_SESSIONS=8.
  A flag overrides the environment, the environment overrides zktune.ini.
  --verbose prints the source of each value.
`

/** The output of `zktune` without arguments. */
export const SHORT_HELP = `zktune measures, compares and tunes ZooKeeper configurations.

${examplesText(EXAMPLES.zktune)}
${wrapped(`Commands: ${COMMANDS.join(', ')}.`, 80).join('\n')}
More: \`zktune --help\`, \`zktune help bench\`.
`

/**
 * All commands and flags. An action imports the code of its command only when it runs, so that help and usage errors
 * appear quickly.
 *
 * Parsing throws CommanderError. Help is written through `shell.print`.
 */
export function buildProgram({ shell, version, onDone }: ProgramOptions): Command {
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
    .configureHelp({ visibleOptions: withGlobalOptions, subcommandTerm: (command) => command.name() })
    .usage('<command> [options]')
    .addHelpText('before', examplesText(EXAMPLES.zktune))
    .addHelpText('after', EXIT_CODES_TEXT + SETTINGS_TEXT)

  const context: ProgramContext = { program, shell, onDone }
  program.commandsGroup('Measure:')
  addMeasureCommands(context)
  addVerifyCommand(context)
  program.commandsGroup('Tune:')
  addTuneCommands(context)
  program.commandsGroup('Check configuration files:')
  addFileCommands(context)
  program.commandsGroup('Run and inspect servers:')
  addServerCommands(context)
  addHostsCommand(context)
  addFsckCommand(context)
  addWorkloadCommand(context)
  addAgentCommand(context)
  program.commandsGroup('Saved runs:')
  addRunCommands(context)
  program.commandsGroup('Other:')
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
    const examples = Object.entries(EXAMPLES).find(([name]) => name === command.name())?.[1] ?? []
    command.addHelpText('before', examplesText(examples)).addHelpText('after', commandExitCodesText(command.name()))
  }
  return program
}

/** The options of a command, and at the end those that every command has. */
function withGlobalOptions(command: Command): Option[] {
  const own = new Help().visibleOptions(command)
  const isHelp = ({ long }: Option): boolean => long === '--help'
  const inherited = command.parent?.options.filter(({ long }) => long !== '--version') ?? []
  return command.parent === null
    ? own
    : [...own.filter((option) => !isHelp(option)), ...[...inherited, ...own.filter(isHelp)].map(asGlobal)]
}

function asGlobal({ flags, description }: Option): Option {
  return new Option(flags, description).helpGroup('For every command:')
}
