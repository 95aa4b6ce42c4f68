/** Findings for programs: JSON, SARIF 2.1.0 and workflow commands of GitHub Actions. */
import { instructionText } from '../../config/catalogue/instruction.ts'
import type { LintFinding, RuleText } from '../../advice/lint/lint-rule.ts'
import type { Severity } from '../../config/deployment/site.ts'
import type { LintedFiles } from './lint-document.ts'
import { fixParagraph } from './rollout-document.ts'

const SARIF_LEVELS: Readonly<Record<Severity, string>> = { error: 'error', warning: 'warning', info: 'note' }
const GITHUB_LEVELS: Readonly<Record<Severity, string>> = { error: 'error', warning: 'warning', info: 'notice' }

type PublishedField = 'rule' | 'severity' | 'key' | 'file' | 'line' | 'column' | 'message' | 'effect' | 'mend'

interface PublishedFinding extends Pick<LintFinding, PublishedField> {
  /** `zktune lint --fix` can correct it. */
  readonly fixable: boolean
  readonly rollout?: LintFinding['rollout']
}

type Additions = Pick<LintedFiles, 'plan' | 'releases'>

/** `zktune lint --json`. */
export interface LintResult extends Additions {
  readonly schemaVersion: 1
  readonly command: 'lint'
  readonly findings: readonly PublishedFinding[]
}

export function lintJson(findings: readonly LintFinding[], additions: Additions = {}): string {
  return `${JSON.stringify(lintResult(findings, additions), null, 2)}\n`
}

export function lintResult(findings: readonly LintFinding[], { plan, releases = [] }: Additions): LintResult {
  const shown = findings.map(({ rule, severity, key, file, line, column, message, effect, mend, fix, rollout }) => ({
    rule,
    severity,
    key,
    file,
    line,
    column,
    message,
    effect,
    mend,
    fixable: fix !== null,
    rollout,
  }))
  return { schemaVersion: 1, command: 'lint', findings: shown, plan, ...(releases.length > 0 && { releases }) }
}

/** Source: SARIF 2.1.0 (OASIS), sections 3.13 (log), 3.19 (driver), 3.27 (result). */
export function lintSarif(findings: readonly LintFinding[], rules: readonly RuleText[], version: string): string {
  const used = rules
    .filter(({ id }) => findings.some(({ rule }) => rule === id))
    .filter(({ id }, index, all) => all.findIndex((other) => other.id === id) === index)
  const log = {
    $schema: 'https://json.schemastore.org/sarif-2.1.0.json',
    version: '2.1.0',
    runs: [
      {
        tool: {
          driver: {
            name: 'zktune',
            version,
            rules: used.map(({ id, severity, when, why, mend }) => ({
              id,
              shortDescription: { text: when },
              fullDescription: { text: why },
              help: { text: instructionText(mend) },
              defaultConfiguration: { level: SARIF_LEVELS[severity] },
            })),
          },
        },
        // Files are decoded as latin1, so one character is one byte.
        columnKind: 'unicodeCodePoints',
        results: findings.map(({ rule, severity, file, line, column, message, effect, mend, rollout }) => ({
          ruleId: rule,
          ruleIndex: used.findIndex(({ id }) => id === rule),
          level: SARIF_LEVELS[severity],
          message: { text: `${message}. ${effect} ${fixParagraph(mend, rollout)}` },
          locations: [
            {
              physicalLocation: {
                artifactLocation: { uri: uriOf(file) },
                region: { startLine: line, startColumn: column },
              },
            },
          ],
        })),
      },
    ],
  }
  return `${JSON.stringify(log, null, 2)}\n`
}

/** Workflow commands that GitHub Actions shows next to the changed lines of a pull request. */
export function githubAnnotations(findings: readonly LintFinding[]): string {
  return findings
    .map(({ rule, severity, file, line, column, message, mend, rollout }) => {
      const place = `file=${propertyText(file)},line=${line},col=${column},title=${propertyText(rule)}`
      return `::${GITHUB_LEVELS[severity]} ${place}::${commandText(`${message}. ${fixParagraph(mend, rollout)}`)}\n`
    })
    .join('')
}

/** Relative paths stay relative: viewers resolve them against the root of the repository. */
function uriOf(file: string): string {
  const path = file.split('/').map(encodeURIComponent).join('/')
  return file.startsWith('/') ? `file://${path}` : path.replace(/^\.\//, '')
}

function commandText(text: string): string {
  return text.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A')
}

function propertyText(text: string): string {
  return commandText(text).replaceAll(':', '%3A').replaceAll(',', '%2C')
}
