import type { LintFinding } from '../../config/lint/lint-rule.ts'
import type { Severity } from '../../config/deployment/site.ts'
import type { Style } from '../document/style.ts'
import { strong, warned } from '../document/style.ts'
import { wrapped } from '../../base/text/wrap.ts'

export interface LintedFiles {
  readonly fileCount: number
  /** For each file that `--fix` corrected, the file with the corrections. */
  readonly corrected: ReadonlyMap<string, string>
  /** Equal findings in several files are one block; default: one for each file. */
  readonly joinsFiles?: boolean
}

/** One block for each finding, `file:line:column` first, and a summary line. */
export function lintText(findings: readonly LintFinding[], looked: LintedFiles, style: Style): string {
  const lines: string[] = []
  for (const [finding, ...repeated] of grouped(findings, looked.joinsFiles === true)) {
    const where = `${finding.file}:${finding.line}:${finding.column}`
    const severity = finding.severity === 'info' ? finding.severity : warned(finding.severity, style)
    lines.push(`${strong(where, style)} ${severity}: ${finding.message} [${finding.rule}]`)
    const target = finding.fix === null ? undefined : looked.corrected.get(finding.file)
    for (const text of [finding.effect, target === undefined ? `Fix: ${finding.mend}` : `Fixed in ${target}.`])
      for (const line of wrapped(text, Math.min(style.columns, 100) - 4)) lines.push(`    ${line}`)
    const others = repeated.map(({ file, line }) => (file === finding.file ? `line ${line}` : `${file}:${line}`))
    if (others.length > 0) lines.push(`    Also in ${others.join(', ')}.`)
    lines.push('')
  }
  lines.push(lintSummary(findings, looked))
  return `${lines.join('\n')}\n`
}

/** The servers of a Compose file often have the same problems: one group for each, in the order of the first findings. */
function grouped(
  findings: readonly LintFinding[],
  joinsFiles: boolean,
): Iterable<readonly [LintFinding, ...LintFinding[]]> {
  const groups = new Map<string, [LintFinding, ...LintFinding[]]>()
  for (const finding of findings) {
    const { file, rule, message, effect, mend } = finding
    const key = JSON.stringify([joinsFiles ? '' : file, rule, message, effect, mend])
    const group = groups.get(key)
    if (group === undefined) groups.set(key, [finding])
    else group.push(finding)
  }
  return groups.values()
}

/** The last line: counts by severity. */
export function lintSummary(findings: readonly LintFinding[], { fileCount, corrected }: LintedFiles): string {
  const files = fileCount === 1 ? '1 file' : `${fileCount} files`
  if (findings.length === 0) return `No findings in ${files}.`
  const count = (severity: Severity, name: string): string => {
    const number = findings.filter((finding) => finding.severity === severity).length
    return `${number} ${name}${number === 1 || severity === 'info' ? '' : 's'}`
  }
  const fixable = findings.filter(({ fix }) => fix !== null)
  const done = fixable.filter(({ file }) => corrected.has(file)).length
  const open = fixable.length - done
  const next = `${done === 0 ? '' : ` ${done} fixed.`}${open === 0 ? '' : ` ${open} fixable with --fix.`}`
  return `${count('error', 'error')}, ${count('warning', 'warning')}, ${count('info', 'info')} in ${files}.${next}`
}
