/** `zktune diff` with the output folder of `recommend` and running servers. */
import { misfitIn } from '../../base/io/shape-check.ts'
import { ZktuneError } from '../../base/kernel/errors.ts'
import { allOf, anyOf, fields, listOf, NUMBER, optional, orNull, TEXT } from '../../base/kernel/shape.ts'
import { commandLine } from '../../base/text/command-line.ts'
import { withoutDefaults } from '../../library/call/caller.ts'
import type { DiffFlags } from '../../library/call/options.ts'
import { connectStringOf } from '../../library/plan/production-source.ts'
import { checkAdvice } from '../../library/recommend/advice-check.ts'
import { readRecommendation } from '../../library/recommend/saved-recommendation.ts'
import { terminalText } from '../../report/document/terminal.ts'
import { adviceCheckDocument, adviceCheckText } from '../../report/recommend/advice-check-document.ts'
import { EXIT, type ExitCode } from '../shell/failure.ts'
import { documentOf, recordsText } from '../shell/output-form.ts'
import type { Shell } from '../shell/shell.ts'

const SETTING = orNull(TEXT)
const CHANGES = optional(listOf(fields({ key: TEXT, from: SETTING, to: SETTING })))
const PREDICTION = fields({ metric: TEXT, unit: TEXT, today: orNull(NUMBER), promised: NUMBER })
const SIZING = fields({ production: fields({}), changes: CHANGES, recommended: fields({ values: fields({}) }) })
/** The results of all releases fit this shape. */
const ADVICE = allOf(
  fields({ differences: CHANGES, predictions: optional(listOf(PREDICTION)), quick: optional(SIZING) }),
  anyOf(SIZING, fields({ connect: TEXT }), fields({ start: fields({}), verdict: fields({}) })),
)
const OWN_FLAGS = /^(?:from|tls.*|adminPort|exitCode|json|plain|quiet|format|verbose)$/

/** @param inputs the other operands and the values of `--from` */
export async function diffAdvice(
  folder: string,
  inputs: readonly string[],
  flags: DiffFlags,
  shell: Shell,
): Promise<ExitCode> {
  const saved = readRecommendation(folder)
  const misfit = saved === null ? 'it is damaged, or from another command' : misfitIn(saved.result, ADVICE)
  if (saved === null || misfit !== null) {
    const mend = 'Specify the output folder of zktune recommend, or a zoo.cfg.'
    throw new ZktuneError('BadConfigValue', {
      where: folder,
      what: `result.json is not a recommendation: ${misfit}`,
      mend,
    })
  }
  const connect = connectStringOf(inputs)
  if (connect === '') {
    const mend = `Specify a file in the folder, or run: ${commandLine('zktune diff', [folder, 'zk1:2181,zk2:2181,zk3:2181'])}`
    throw new ZktuneError('UsageConflict', {
      where: folder,
      what: 'a recommendation is compared with running servers',
      mend,
    })
  }
  const unused = Object.keys(withoutDefaults(flags, shell.settings)).find((name) => !OWN_FLAGS.test(name))
  if (unused !== undefined) {
    const where = `--${unused.replaceAll(/[A-Z]/g, '-$&').toLowerCase()}`
    throw new ZktuneError('UsageConflict', {
      where,
      what: 'this flag has no effect with a recommendation',
      mend: 'Remove it.',
    })
  }
  const check = await checkAdvice(saved.result, inputs, flags, shell)
  if (flags.plain === true) {
    const settings = check.settings.map(({ key, to, running, verdict }) => [
      key,
      to,
      [...new Set(running.map(({ value }) => value))].join(),
      verdict,
    ])
    const outcomes = check.outcomes.map(({ metric, expected, promised, observed, verdict }) => [
      metric,
      String(expected ?? promised),
      observed?.toString() ?? null,
      verdict,
    ])
    shell.print(recordsText([...settings, ...outcomes]))
  } else if (flags.quiet === true) shell.print(`${adviceCheckText(check)}\n`)
  else if (flags.json === true) shell.print(documentOf('diff', { folder, connect, ...check }))
  else shell.print(terminalText(adviceCheckDocument(check), shell.terminal))
  const isDone = check.verdict === 'arrived' || check.verdict === 'no-changes'
  return flags.exitCode === true && !isDone ? EXIT.failed : EXIT.done
}
