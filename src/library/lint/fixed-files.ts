/** `lint --fix`. */
import { existsSync, readFileSync } from 'node:fs'
import { writeOutputFile } from '../../base/io/output-file.ts'
import { ZktuneError } from '../../base/kernel/errors.ts'
import { gather, type Problem } from '../../base/kernel/problems.ts'
import type { DeployedServer } from '../../config/deployment/deployment.ts'
import { lineDiff } from '../../report/document/line-diff.ts'
import type { LintedFiles } from '../../report/config/lint-document.ts'
import { fixed } from '../../advice/lint/fix.ts'
import type { LintFinding } from '../../advice/lint/lint-rule.ts'
import { asWritten } from '../../config/zoocfg/as-written.ts'
import { shownZooCfg } from '../../config/zoocfg/secrets.ts'
import type { LintFlags } from '../call/options.ts'
import { STDIN } from '../../files/profile-files.ts'
import { isClusterAddress } from '../../config/formats/cluster-address.ts'
import type { Caller } from '../call/caller.ts'

export interface FixingCaller extends Caller {
  /** Gets the changes of a file, without secrets, before they are written. */
  readonly onDiff?: (diff: string) => void
}

export interface FixedFiles extends Pick<LintedFiles, 'corrected'> {
  /** Why a file is not written. Throw it after the findings are printed. */
  readonly unsaved: readonly Problem[]
}

export function refuseFixOf(paths: readonly string[], flags: LintFlags): void {
  const refuse = (what: string, mend: string): never => {
    throw new ZktuneError('UsageConflict', { where: 'zktune lint', what, mend })
  }
  if (flags.inPlace === true && flags.fix !== true) refuse('--in-place has an effect only with --fix', 'Add --fix.')
  if (flags.fix === true && flags.security === true)
    refuse('--fix cannot close security risks', 'Change the file as the findings say, and check it again.')
  if (flags.fix === true && paths.includes(STDIN)) refuse('--fix cannot change stdin', 'Specify the file.')
  if (flags.fix === true && paths.some(isClusterAddress))
    refuse('--fix changes nothing in a cluster', 'For a plan, run zktune recommend --quick --from with this address.')
}

export function fixFiles(
  servers: readonly DeployedServer[],
  findings: readonly LintFinding[],
  flags: LintFlags,
  caller: FixingCaller,
): FixedFiles {
  const corrected = new Map<string, string>()
  const unsaved: Problem[] = []
  if (flags.fix !== true) return { corrected, unsaved }
  for (const { file, text } of servers.filter(({ made }) => made === undefined)) {
    const target = gather(unsaved, () => fixFile(file, text.reveal(), findings, flags, caller))
    if (target !== null) corrected.set(file, target)
  }
  const left = findings.flatMap(leftNote)
  for (const note of new Set(left)) caller.progress.note(note)
  if (corrected.size === 0 && unsaved.length === 0)
    caller.progress.note(`--fix wrote nothing: no finding has ${left.length === 0 ? 'an' : 'a safe'} automatic fix.`)
  return { corrected, unsaved }
}

function leftNote({ file, line, rule, withheldFix, rollout }: LintFinding): readonly string[] {
  if (withheldFix === undefined || rollout?.kind !== 'steps') return []
  return [
    `Not fixed: ${file}:${line} [${rule}] needs extra steps; read them before you start the server. ${rollout.why}`,
  ]
}

/**
 * Writes a corrected copy, or with --in-place the file itself and a backup.
 *
 * @returns the file with the corrections; null when there are none
 */
function fixFile(
  file: string,
  text: string,
  findings: readonly LintFinding[],
  flags: LintFlags,
  caller: FixingCaller,
): string | null {
  const fixedText = fixed(file, text, findings)
  if (fixedText === text) return null
  const isInPlace = flags.inPlace === true
  const earlier = isInPlace ? null : copyWith(`${file}.fixed`, fixedText)
  if (earlier !== null) {
    caller.progress.note(`${earlier} has these fixes already.`)
    return earlier
  }
  const target = isInPlace ? file : unusedFileName(`${file}.fixed`)
  const diff = lineDiff(
    { name: file, text: asWritten(shownZooCfg(text)) },
    { name: target, text: asWritten(shownZooCfg(fixedText)) },
  )
  caller.onDiff?.(diff)
  if (isInPlace) {
    const backup = unusedFileName(`${file}.bak`)
    write(backup, text, file)
    caller.progress.note(`Backup: ${backup}`)
  }
  write(target, fixedText, file)
  caller.progress.note(`Written: ${target}`)
  return target
}

function write(file: string, text: string, source: string): void {
  const mend = 'Check the permissions and free space of the folder, or remove --fix.'
  writeOutputFile(file, Buffer.from(text, 'latin1'), { sources: [source], mend })
}

/** A name that no file has: `name`, `name.2`, … */
function unusedFileName(name: string): string {
  for (let number = 1; ; number++) if (!existsSync(numbered(name, number))) return numbered(name, number)
}

/** The file of an earlier run with this text; null: none. */
function copyWith(name: string, text: string): string | null {
  for (let number = 1; existsSync(numbered(name, number)); number++)
    if (readFileSync(numbered(name, number), 'latin1') === text) return numbered(name, number)
  return null
}

function numbered(name: string, number: number): string {
  return number === 1 ? name : `${name}.${number}`
}
