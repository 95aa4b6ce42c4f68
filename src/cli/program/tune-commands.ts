import { withFlags } from '../shell/declared-option.ts'
import { KNOBS_FLAGS, RECOMMEND_FLAGS } from '../../library/call/flags/tune-flags.ts'
import type { KnobsFlags, RecommendRunFlags } from '../../library/call/options.ts'
import type { ProgramContext } from './program-context.ts'

export function addTuneCommands({ program, shell, onDone }: ProgramContext): void {
  const recommend = program
    .command('recommend')
    .summary('Search for a better configuration by measuring.')
    .description(
      'Search for a better configuration by measuring, and write a zoo.cfg with the evidence for each change.',
    )
  withFlags(recommend, RECOMMEND_FLAGS).action(async (flags: RecommendRunFlags) => {
    const command = await import('../recommend/recommend-command.ts')
    onDone((await command.recommendCommand({ ...flags, verbose: program.opts()['verbose'] === true }, shell)).code)
  })

  const knobs = program.command('knobs').description('List the settings that recommend varies, with ranges.')
  withFlags(knobs, KNOBS_FLAGS).action(async (flags: KnobsFlags) => {
    const command = await import('../recommend/knobs-command.ts')
    onDone(command.knobs(flags, shell))
  })
}
