import { isShare, percentOf } from '../../base/kernel/quantity.ts'
import { ZktuneError } from '../../base/kernel/errors.ts'
import { percentNumber } from '../../base/text/numbers.ts'
import { learnWorkload } from '../../tools/learn/learn-workload.ts'
import { traceText, workloadProfile, workloadSummary } from '../../report/workload/workload-text.ts'
import { profileNameFor, saveProfile } from '../../library/call/new-profile.ts'
import type { WorkloadDocument } from '../shell/documents.ts'
import type { ExitCode } from '../shell/failure.ts'
import { EXIT } from '../shell/failure.ts'
import type { WorkloadFlags } from '../../library/call/options.ts'
import type { Shell } from '../shell/shell.ts'
import { traceOptionsOf } from './trace-flags.ts'
import { terminalText } from '../../report/document/terminal.ts'

/** Derives a workload profile from the data files of a server. */
export async function workload(flags: WorkloadFlags, shell: Shell): Promise<ExitCode> {
  const { progress } = shell
  const name = profileNameFor(flags.output)
  const readShare = readShareOf(flags.reads)
  if (isShare(flags.reads ?? '')) {
    const meant = percentNumber(readShare * 100, 9)
    progress.note(`Warning: --reads ${flags.reads} means ${flags.reads} %. For ${meant} %, write --reads ${meant}%.`)
  }
  const learned = await learnWorkload({
    path: flags.from,
    dataLogDir: flags.dataLogDir ?? null,
    readShare,
    trace: traceOptionsOf(flags),
    onFile: (file) => {
      if (progress.isInteractive) progress.show({ phase: `reading ${file}`, totalMs: null, opsPerSecond: null })
    },
  })
  progress.end()
  if (learned.trace !== null) progress.note(traceText(learned.trace))
  const text = workloadProfile(learned, name)
  if (flags.output !== undefined) saveProfile(flags.output, text, shell)
  const document: WorkloadDocument = { schemaVersion: 1, command: 'workload', ...learned, text }
  if (flags.json === true) shell.print(`${JSON.stringify(document, null, 2)}\n`)
  else
    shell.print(
      flags.output === undefined
        ? text
        : terminalText(workloadSummary(learned, flags.output, readShare), shell.terminal),
    )
  return EXIT.done
}

function readShareOf(text: string | undefined): number {
  if (text === undefined) return 0
  const percent = percentOf(text, 'optional')
  if (percent < 100) return percent / 100
  throw new ZktuneError('BadConfigValue', {
    where: '--reads',
    what: `"${text}" is not a percentage from 0 to below 100`,
    mend: 'Write the share of reads among all requests, such as 80%.',
  })
}
