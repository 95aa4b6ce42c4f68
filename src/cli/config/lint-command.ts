import { existsSync, readFileSync } from 'node:fs'

import { writeOutputFile } from '../../base/io/output-file.ts'
import { errorText, ZktuneError } from '../../base/kernel/errors.ts'
import { gather, throwProblems, type Problem } from '../../base/kernel/problems.ts'
import { securityPlan } from '../../config/lint/security/security-plan.ts'
import { lineDiff } from '../../report/document/line-diff.ts'
import { githubAnnotations, lintJson, lintSarif } from '../../report/config/lint-exchange.ts'
import { lintDocument, lintSummary, uncheckedNotes } from '../../report/config/lint-document.ts'
import type { LintedFiles } from '../../report/config/lint-document.ts'
import { fixed } from '../../config/lint/fix.ts'
import type { LintFinding } from '../../config/lint/lint-rule.ts'
import type { Severity } from '../../config/deployment/site.ts'
import { RULE_TEXTS } from '../../config/lint/rule-texts.ts'
import { asWritten } from '../../config/zoocfg/as-written.ts'
import { shownZooCfg } from '../../config/zoocfg/secrets.ts'
import { RISK_TEXTS } from '../../config/lint/security/risk-texts.ts'
import type { ExitCode } from '../shell/failure.ts'
import { EXIT } from '../shell/failure.ts'
import type { LintFlags } from '../../library/call/options.ts'
import { recordsText } from '../shell/output-form.ts'
import { STDIN } from '../../config/files/profile-files.ts'
import { configurationsAt, readServers } from '../../config/files/server-files.ts'
import { UserFiles } from '../../config/files/user-files.ts'
import type { Shell } from '../shell/shell.ts'
import { releaseNotices } from '../../library/config/release-notices.ts'
import { reportedFindings } from '../../library/config/lint-findings.ts'
import { terminalText } from '../../report/document/terminal.ts'
import { listing } from '../../report/document/document.ts'

const FAIL_ON: Readonly<Record<string, readonly Severity[]>> = {
  error: ['error'],
  warning: ['error', 'warning'],
  info: ['error', 'warning', 'info'],
  never: [],
}

/** Checks all configurations at the paths. Files of one ensemble are also checked against each other. */
export function lintFiles(paths: readonly string[], flags: LintFlags, shell: Shell): ExitCode {
  refuseFixOf(paths, flags)
  const failing = failingOf(flags.failOn)
  const texts = new UserFiles()
  const files = readServers([...new Set(paths.flatMap(configurationsAt))], texts)
  const notes = files.flatMap(({ note, unread }) => [note ?? [], unread === undefined ? [] : errorText(unread)].flat())
  for (const note of new Set(notes)) shell.progress.note(note)
  const { findings, unchecked, ignoredCount, hasIgnoredError } = reportedFindings(files, texts, flags, shell)
  const corrected = new Map<string, string>()
  const unsaved: Problem[] = []
  if (flags.fix === true) {
    for (const { file, text } of files.filter(({ made }) => made === undefined)) {
      const target = gather(unsaved, () => fixFile(file, text.reveal(), findings, flags, shell))
      if (target !== null) corrected.set(file, target)
    }
    const left = findings.flatMap(leftNote)
    for (const note of new Set(left)) shell.progress.note(note)
    if (corrected.size === 0 && unsaved.length === 0)
      shell.progress.note(`--fix wrote nothing: no finding has ${left.length === 0 ? 'an' : 'a safe'} automatic fix.`)
  }
  const fileCount = new Set(files.map(({ file }) => file)).size
  const isSecurity = flags.security === true
  const plan = isSecurity ? securityPlan(findings) : undefined
  const releases = releaseNotices(files, flags.zookeeperVersion)
  const looked = {
    plan,
    releases,
    fileCount,
    corrected,
    unchecked,
    ignoredCount,
    hasIgnoredError,
    isSecurity,
    isFull: flags.verbose === true,
  }
  shell.print(textOf(findings, looked, flags, shell))
  throwProblems(unsaved)
  return findings.some(({ severity }) => failing.includes(severity)) ? EXIT.failed : EXIT.done
}

function textOf(findings: readonly LintFinding[], looked: LintedFiles, flags: LintFlags, shell: Shell): string {
  const isForPrograms = [flags.sarif, flags.json, flags.plain].includes(true)
  if (isForPrograms || flags.quiet === true) for (const note of uncheckedNotes(looked)) shell.progress.note(note)
  if (isForPrograms && (looked.ignoredCount ?? 0) > 0) shell.progress.note(lintSummary(findings, looked))
  // The first text of an id is used.
  const rules = flags.security === true ? [...RISK_TEXTS, ...RULE_TEXTS] : RULE_TEXTS
  if (flags.sarif === true) return lintSarif(findings, rules, shell.version)
  if (flags.json === true) return lintJson(findings, looked)
  if (flags.plain === true) return recordsText(findings.map(recordOf))
  const annotations = shell.environment['GITHUB_ACTIONS'] === 'true' ? githubAnnotations(findings) : ''
  if (flags.quiet === true) return `${annotations}${lintSummary(findings, looked)}\n`
  return annotations + terminalText(lintDocument(findings, looked), shell.terminal)
}

function leftNote({ file, line, rule, withheldFix, rollout }: LintFinding): readonly string[] {
  if (withheldFix === undefined || rollout?.kind !== 'steps') return []
  return [`Not fixed: ${file}:${line} [${rule}] needs steps; read them before you start the server. ${rollout.why}`]
}

function recordOf({ file, line, column, severity, rule, message }: LintFinding): readonly string[] {
  return [`${file}:${line}:${column}`, severity, rule, message]
}

function refuseFixOf(paths: readonly string[], flags: LintFlags): void {
  const refuse = (what: string, mend: string): never => {
    throw new ZktuneError('UsageConflict', { where: 'zktune lint', what, mend })
  }
  if (flags.inPlace === true && flags.fix !== true) refuse('--in-place has an effect only with --fix', 'Add --fix.')
  if (flags.fix === true && flags.security === true)
    refuse('--fix cannot close security risks', 'Change the file as the findings say, and check it again.')
  if (flags.fix === true && paths.includes(STDIN)) refuse('--fix cannot change stdin', 'Name the file.')
}

/**
 * Writes a corrected copy, or with --in-place the file itself and a backup. Prints the difference on stderr.
 *
 * @returns the file with the corrections; null when there are none
 */
function fixFile(
  file: string,
  text: string,
  findings: readonly LintFinding[],
  flags: LintFlags,
  shell: Shell,
): string | null {
  const fixedText = fixed(file, text, findings)
  if (fixedText === text) return null
  const isInPlace = flags.inPlace === true
  const earlier = isInPlace ? null : copyWith(`${file}.fixed`, fixedText)
  if (earlier !== null) {
    shell.progress.note(`${earlier} has these fixes already.`)
    return earlier
  }
  const target = isInPlace ? file : unusedFileName(`${file}.fixed`)
  const diff = lineDiff(
    { name: file, text: asWritten(shownZooCfg(text)) },
    { name: target, text: asWritten(shownZooCfg(fixedText)) },
  )
  shell.progress.note(terminalText(listing(diff, 'diff'), shell.terminal).trimEnd())
  if (isInPlace) {
    const backup = unusedFileName(`${file}.bak`)
    write(backup, text, file)
    shell.progress.note(`Backup: ${backup}`)
  }
  write(target, fixedText, file)
  shell.progress.note(`Written: ${target}`)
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

function failingOf(text = 'warning'): readonly Severity[] {
  const severities = FAIL_ON[text]
  if (severities !== undefined) return severities
  throw new ZktuneError('BadConfigValue', {
    where: '--fail-on',
    what: `unknown severity "${text}"`,
    mend: `Use one of ${Object.keys(FAIL_ON).join(', ')}.`,
  })
}
