import { counted } from '../../base/text/numbers.ts'
import type { Unchecked } from '../../config/lint/conclusions.ts'
import { isHardening } from '../../config/lint/hardening.ts'
import { SEVERITIES } from '../../config/lint/lint-rule.ts'
import { RULE_TEXTS } from '../../config/lint/rule-texts.ts'
import type { LintFinding } from '../../config/lint/lint-rule.ts'
import type { Severity } from '../../config/deployment/site.ts'
import type { Style } from '../document/style.ts'
import { strong, warned } from '../document/style.ts'
import { wrapped } from '../../base/text/wrap.ts'

export interface LintedFiles {
  readonly fileCount: number
  /** For each file that `--fix` corrected, the file with the corrections. */
  readonly corrected: ReadonlyMap<string, string>
  readonly unchecked?: readonly Unchecked[]
  readonly ignoredCount?: number
  /** The findings are those of `lint --security`, in their order. */
  readonly isSecurity?: boolean
  /** Hardening advice also gets its effect and fix. */
  readonly isFull?: boolean
}

type Group = readonly [LintFinding, ...LintFinding[]]

const COLUMNS_MAX = 100
const SUBJECTS_MAX = 4
const ADVICE: ReadonlySet<string> = new Set(
  RULE_TEXTS.filter(({ enforcement }) => enforcement === 'advice').map(({ id }) => id),
)

/** One block for each finding, worst first; then one line for each hardening advice, the gaps, and a summary. */
export function lintText(findings: readonly LintFinding[], looked: LintedFiles, style: Style): string {
  const width = Math.min(style.columns, COLUMNS_MAX)
  const groups = grouped(looked.isSecurity === true ? findings : findings.toSorted(byUrgency), looked)
  const folded = looked.isFull === true ? [] : groups.filter(([first]) => isHardening(first))
  const hardening = folded.map(([first, ...others]) => {
    return `  ${headline(first, style)}${others.length === 0 ? '' : ` (${others.length + 1} times)`}`
  })
  const blocks = [
    ...groups.slice(0, groups.length - folded.length).map((group) => blockOf(group, looked, style, width)),
    ...(folded.length === 0 ? [] : [['Hardening advice (--verbose adds effects and fixes):', ...hardening]]),
    ...uncheckedNotes(looked).map((note) => wrapped(note, width)),
    [lintSummary(findings, looked)],
  ]
  return `${blocks.map((lines) => lines.join('\n')).join('\n\n')}\n`
}

/** Hardening advice is last. Within a severity, a server that does not work comes before a risky value. */
function byUrgency(one: LintFinding, other: LintFinding): number {
  return (
    Number(isHardening(one)) - Number(isHardening(other)) ||
    SEVERITIES.indexOf(one.severity) - SEVERITIES.indexOf(other.severity) ||
    Number(ADVICE.has(one.rule)) - Number(ADVICE.has(other.rule))
  )
}

function headline({ file, line, column, severity, message, rule }: LintFinding, style: Style): string {
  const label = severity === 'info' ? severity : warned(severity, style)
  return `${strong(`${file}:${line}:${column}`, style)} ${label}: ${message} [${rule}]`
}

function blockOf([finding, ...repeated]: Group, looked: LintedFiles, style: Style, width: number): readonly string[] {
  const placeOf = ({ file, line }: LintFinding): string => (file === finding.file ? `line ${line}` : `${file}:${line}`)
  const others = [...new Set(repeated.map(placeOf))].filter((place) => place !== placeOf(finding))
  const texts = [
    finding.effect,
    fixText(finding, looked),
    ...(others.length === 0 ? [] : [`Also in ${others.join(', ')}.`]),
  ]
  return [headline(finding, style), ...texts.flatMap((text) => wrapped(text, width - 4)).map((line) => `    ${line}`)]
}

function fixText({ fix, file, mend }: LintFinding, { corrected }: LintedFiles): string {
  const target = fix === null ? undefined : corrected.get(file)
  return target === undefined ? `Fix: ${mend}` : `Fixed in ${target}.`
}

/** The servers of an ensemble often have the same problems: one group for each, in the order of the first findings. */
function grouped(findings: readonly LintFinding[], looked: LintedFiles): readonly Group[] {
  const groups = new Map<string, [LintFinding, ...LintFinding[]]>()
  for (const finding of findings) {
    const { rule, severity, message, effect } = finding
    const texts = isHardening(finding) && looked.isFull !== true ? [] : [effect, fixText(finding, looked)]
    const key = JSON.stringify([rule, severity, message, ...texts])
    const group = groups.get(key)
    if (group === undefined) groups.set(key, [finding])
    else group.push(finding)
  }
  return [...groups.values()]
}

/** One sentence for each reason why rules were not checked. */
export function uncheckedNotes({ unchecked = [], isSecurity, isFull, fileCount }: LintedFiles): readonly string[] {
  const reasonOf = ({ cause }: Unchecked): string =>
    typeof cause === 'string' ? cause : `${cause.file}:${cause.line} has an error`
  return [...new Set(unchecked.map(reasonOf))].map((reason) => {
    const all = (field: 'rule' | 'subject' | 'file'): readonly string[] => [
      ...new Set(unchecked.filter((each) => reasonOf(each) === reason).map((each) => each[field])),
    ]
    const [rules, subjects] = [all('rule'), all('subject')]
    const more = subjects.length > SUBJECTS_MAX ? ` and ${subjects.length - SUBJECTS_MAX} more` : ''
    const files = fileCount > 1 ? ` in ${all('file').join(', ')}` : ''
    const names = isSecurity === true || isFull === true ? `: ${rules.join(', ')}` : ''
    const skipped = `${counted(rules.length, isSecurity === true ? 'risk' : 'rule')} skipped${names}`
    return `Not checked${files}: ${subjects.slice(0, SUBJECTS_MAX).join(', ')}${more}, because ${reason}. ${skipped}.`
  })
}

/** The last line: counts by severity. */
export function lintSummary(findings: readonly LintFinding[], looked: LintedFiles): string {
  const { fileCount, corrected, ignoredCount = 0 } = looked
  const ignored = ignoredCount === 0 ? '' : ` ${counted(ignoredCount, 'finding')} ignored.`
  const files = fileCount === 1 ? '1 file' : `${fileCount} files`
  if (findings.length === 0) return `No findings in ${files}.${ignored}`
  const count = (severity: Severity, name: string): string => {
    const number = findings.filter((finding) => finding.severity === severity).length
    return `${number} ${name}${number === 1 || severity === 'info' ? '' : 's'}`
  }
  const fixable = findings.filter(({ fix }) => fix !== null)
  const done = fixable.filter(({ file }) => corrected.has(file)).length
  const open = fixable.length - done
  const next = `${done === 0 ? '' : ` ${done} fixed.`}${open === 0 ? '' : ` ${open} fixable with --fix.`}`
  return `${count('error', 'error')}, ${count('warning', 'warning')}, ${count('info', 'info')} in ${files}.${next}${ignored}`
}
