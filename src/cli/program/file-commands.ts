import { withFlags } from '../shell/declared-option.ts'
import { DIFF_FLAGS, EXPLAIN_FLAGS, LINT_FLAGS, PROFILES_FLAGS } from '../../library/call/flags/file-flags.ts'
import type { DiffFlags, ExplainFlags, LintFlags, ProfilesFlags } from '../../library/call/options.ts'
import type { ProgramContext } from './program-context.ts'

/** Commands that read configuration files and start nothing. */
export function addFileCommands({ program, shell, onDone }: ProgramContext): void {
  const lint = program
    .command('lint')
    .description('Find errors and risky settings in configuration files.')
    .argument(
      '<file...>',
      'zoo.cfg, folder with *.cfg files, .env, Compose or Kubernetes file, k8s://NAMESPACE; - reads stdin',
    )
  withFlags(lint, LINT_FLAGS).action(async (paths: string[], flags: LintFlags) => {
    const command = await import('../config/lint-command.ts')
    onDone(await command.lintCommand(paths, { ...flags, verbose: program.opts()['verbose'] === true }, shell))
  })

  const explain = program
    .command('explain')
    .description('Explain a setting, rule, change, message, metric or release.')
    .argument(
      '<key|file>',
      'zoo.cfg key or file, name of a rule or change, log message, metric, 3.8.0 or ZOOKEEPER-3988; - reads stdin',
    )
  withFlags(explain, EXPLAIN_FLAGS).action(async (subject: string, flags: ExplainFlags) => {
    const command = await import('../config/explain-command.ts')
    onDone(await command.explain(subject, flags, shell))
  })

  const diff = program
    .command('diff')
    .summary('Compare files, running servers, metrics or releases.')
    .description(
      'Show how two configurations differ. Each can be a file, a recommendation or running servers. It also compares two releases, or two files of inspect --save.',
    )
    .argument('[a]', 'zoo.cfg, output folder of recommend, or file of inspect --save; - reads stdin')
    .argument(
      '[b]',
      'a file of the same kind, host:port,host:port, or a release such as 3.8.0; required without --from',
    )
    .argument('[release]', 'release to compare with the first release')
  withFlags(diff, DIFF_FLAGS).action(
    async (one: string | undefined, other: string | undefined, third: string | undefined, flags: DiffFlags) => {
      const command = await import('../diff/diff-command.ts')
      const advice = diff.args.find(command.isResult)
      if (advice !== undefined) {
        const { diffAdvice } = await import('../diff/diff-advice.ts')
        const inputs = [...diff.args.filter((operand) => operand !== advice), ...(flags.from ?? [])]
        onDone(await diffAdvice(advice, inputs, flags, shell))
      } else if (flags.from !== undefined) onDone(await command.diffFrom(diff.args, flags, shell))
      else if (one !== undefined && other !== undefined)
        onDone(await command.diff([one, other], third ?? null, flags, shell))
      else
        diff.error(`missing required argument '${one === undefined ? 'a' : 'b'}'`, {
          code: 'commander.missingArgument',
        })
    },
  )

  const profiles = program
    .command('profiles')
    .description('List the built-in profiles, or print one.')
    .argument('[name]', 'profile, by name or path')
  withFlags(profiles, PROFILES_FLAGS).action(async (name: string | undefined, flags: ProfilesFlags) => {
    const command = await import('../config/profiles-command.ts')
    onDone(command.profiles(name ?? null, flags, shell))
  })
}
