import type { LintFinding, Severity } from '../../config/lint/lint-rule.ts'
import { counted } from '../../base/text/numbers.ts'
import { group, indented, line, paragraph, type Document } from '../document/document.ts'
import { marked, strong, type Text } from '../document/text.ts'

export interface LintedFiles {
  readonly fileCount: number
  /** For each file that `--fix` corrected, the file with the corrections. */
  readonly corrected: ReadonlyMap<string, string>
  /** Equal findings in several files are one block; default: one for each file. */
  readonly joinsFiles?: boolean
}

/** One block for each finding, `file:line:column` first, and a summary line. */
export function lintDocument(findings: readonly LintFinding[], looked: LintedFiles): Document {
  const blocks = [...grouped(findings, looked.joinsFiles === true)].map(([finding, ...repeated]) => {
    const { file, severity, message, rule, effect, fix, mend } = finding
    const target = fix === null ? undefined : looked.corrected.get(file)
    const others = repeated.map((each) => (each.file === file ? `line ${each.line}` : `${each.file}:${each.line}`))
    return group(
      line(strong(`${file}:${finding.line}:${finding.column}`), ' ', severityText(severity), `: ${message} [${rule}]`),
      indented(
        4,
        paragraph(effect),
        paragraph(target === undefined ? `Fix: ${mend}` : `Fixed in ${target}.`),
        others.length === 0 ? null : line(`Also in ${others.join(', ')}.`),
      ),
    )
  })
  return [blocks, line(lintSummary(findings, looked))]
}

export function severityText(severity: Severity): Text {
  return severity === 'info' ? severity : marked('alert', severity)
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
  const files = counted(fileCount, 'file')
  if (findings.length === 0) return `No findings in ${files}.`
  const count = (severity: Severity): number => findings.filter((finding) => finding.severity === severity).length
  const fixable = findings.filter(({ fix }) => fix !== null)
  const done = fixable.filter(({ file }) => corrected.has(file)).length
  const open = fixable.length - done
  const next = `${done === 0 ? '' : ` ${done} fixed.`}${open === 0 ? '' : ` ${open} fixable with --fix.`}`
  return `${counted(count('error'), 'error')}, ${counted(count('warning'), 'warning')}, ${count('info')} info in ${files}.${next}`
}
