import { existsSync } from 'node:fs'
import { basename, join } from 'node:path'
import { ZktuneError } from '../../base/kernel/errors.ts'
import type { ServerView } from '../../config/deployment/server-view.ts'
import { unknownValues, valueDifferences } from '../../config/explain/value-diff.ts'
import { STDIN } from '../../config/files/profile-files.ts'
import { deployedSettings } from '../../config/profile/deployed-settings.ts'
import { accessFlagsOf } from '../../config/profile/remote-flags.ts'
import { diffDocument, differenceCountText } from '../../report/config/explain-document.ts'
import { terminalText } from '../../report/document/terminal.ts'
import { viewOf } from '../config/explain-command.ts'
import { connectStringOf, isAddress } from '../../library/plan/production-source.ts'
import { EXIT } from '../shell/failure.ts'
import type { ExitCode } from '../shell/failure.ts'
import type { DiffFlags } from '../../library/call/options.ts'
import { documentOf, recordsText } from '../shell/output-form.ts'
import type { Shell } from '../shell/shell.ts'
import { diffRecords, recordAt } from './diff-records.ts'
import { diffReleases, namesRelease } from './diff-releases.ts'
import { suggestedComparison } from '../../library/compare/suggested-comparison.ts'
import { RESULT_FILE } from '../../harness/measure/run-record.ts'

/** @param third only with releases */
export async function diff(
  paths: readonly [string, string],
  third: string | null,
  flags: DiffFlags,
  shell: Shell,
): Promise<ExitCode> {
  const hasAddress = third === null && paths.some(isAddress)
  if (!hasAddress) refuseAccessFlags(flags)
  if (hasAddress) {
    const { diffRunning } = await import('./diff-running.ts')
    await diffRunning(paths, flags, shell)
    return EXIT.done
  }
  if (third !== null || namesRelease(paths)) {
    diffReleases(third === null ? paths : [...paths, third], flags, shell)
    return EXIT.done
  }
  if (paths.every((path) => path === STDIN)) {
    const mend = 'Name a file for one of the two.'
    throw new ZktuneError('UsageConflict', {
      where: 'zktune diff',
      what: 'both configurations cannot come from stdin',
      mend,
    })
  }
  const records = paths.map(recordAt)
  if (records.some((record) => record !== null)) {
    diffRecords(paths, records, flags, shell)
    return EXIT.done
  }
  const [one, other] = paths.map((path) => viewOf(path, flags, shell)) as [ServerView, ServerView]
  const differences = valueDifferences(one, other)
  const unknown = unknownValues(one, other)
  const count = differenceCountText(differences.length, unknown.length)
  if (flags.plain === true) {
    if (unknown.length > 0) shell.progress.note(count)
    shell.print(recordsText(differences.map(({ key, values: [left, right] }) => [key, left.value, right.value])))
  } else if (flags.quiet === true) shell.print(`${count}\n`)
  else if (flags.json === true) shell.print(documentOf('diff', { files: paths, differences, unknown }))
  else {
    const needsSize = [one, other].some(({ files }) => deployedSettings(files).missingMembers !== null)
    // compare needs two files: stdin has been read.
    const canCompare = differences.length > 0 && !paths.includes(STDIN)
    const next = canCompare ? suggestedComparison(paths, differences, needsSize) : { command: null, gap: null }
    shell.print(terminalText(diffDocument(paths, differences, unknown, next), shell.terminal))
  }
  return EXIT.done
}

/** Compares the servers of `--from` with a file, or only with each other. */
export async function diffFrom(operands: readonly string[], flags: DiffFlags, shell: Shell): Promise<ExitCode> {
  const { from = [] } = flags
  const refuse = (what: string): never => {
    const mend = 'Write for example: zktune diff zoo.cfg --from zk1:2181,zk2:2181'
    throw new ZktuneError('UsageConflict', { where: '--from', what, mend })
  }
  for (const input of from) if (!isAddress(input)) refuse(`"${input}" is no host:port`)
  const all = [...operands, ...from]
  const files = operands.filter((operand) => !isAddress(operand))
  if (files.length > 1 || namesRelease(files))
    refuse('running servers can be compared with only one file, and with no release')
  if (files.length === 0 && !connectStringOf(all).includes(',')) refuse('one server needs a file to compare it with')
  const { diffRunning } = await import('./diff-running.ts')
  await diffRunning(all, flags, shell)
  return EXIT.done
}

/** An output folder, or its result. */
export function isResult(operand: string): boolean {
  return existsSync(basename(operand) === RESULT_FILE ? operand : join(operand, RESULT_FILE))
}

function refuseAccessFlags(flags: DiffFlags): void {
  const [where] = Object.entries(accessFlagsOf(flags)).find(([, value]) => value !== undefined) ?? []
  if (where === undefined) return
  const what = 'this flag is for running servers, and no operand is an address'
  throw new ZktuneError('UsageConflict', {
    where,
    what,
    mend: 'Use --from host:port in place of a file, or remove the flag.',
  })
}
