/** Applies the safe fixes of lint to the starting file before the search, so that the trials do not measure simple mistakes. */
import { Secret } from '../../../base/kernel/secret.ts'
import type { DeployedServer } from '../../../config/deployment/deployment.ts'
import { ServerView } from '../../../config/deployment/server-view.ts'
import type { LineEdit } from '../../../config/deployment/site.ts'
import { clearanceOf } from '../../../advice/lint/edit-gate.ts'
import type { LintFinding, TypedFinding } from '../../../advice/lint/lint-rule.ts'
import { lintConclusions } from '../../../advice/lint/lint.ts'
import { RULE_TEXTS, type RuleId } from '../../../advice/lint/rule-texts.ts'
import { escapeValue, findEntry, readProperties, setProperty } from '../../../config/zoocfg/properties.ts'
import { defaultText, findKnob } from '../../../config/catalogue/catalogue.ts'
import type { Release } from '../../../config/catalogue/release.ts'
import { shownValue } from '../../../config/zoocfg/secrets.ts'

export interface AppliedFix {
  /** The lint rule. */
  readonly rule: string
  readonly key: string
  /** Line number in the original file, from 1. */
  readonly line: number
  /** The old value, empty if there was none; secrets are hidden. */
  readonly from: string
  /** Null when the line was commented out. */
  readonly to: string | null
  /** The problem that lint found, as a clause without a full stop. */
  readonly why: string
}

interface FixedStart {
  /** Line numbers do not change: a removed line becomes a comment. */
  readonly text: string
  readonly fixes: readonly AppliedFix[]
}

/** Makes all fixes that are safe in a rolling restart. */
export function fixedStart(server: DeployedServer, release: Release, ignored: readonly string[] = []): FixedStart {
  const view = new ServerView(server, release)
  const text = server.text.reveal()
  const { file, knowledge } = server
  const findingsOf = (lines: string): readonly TypedFinding[] =>
    lintConclusions([{ file, text: new Secret(lines), knowledge }], release, [], (_, { fix }) => Boolean(fix)).findings
  const fixOf = (finding: TypedFinding): LineEdit | null => {
    const { fix } = finding
    return fix === null || ignored.includes(finding.rule) || activatesValue(finding) || !isClear(finding, view)
      ? null
      : fix
  }
  const fixes: AppliedFix[] = []
  let result = text
  let findings = findingsOf(text)
  // From the end, so that earlier positions stay valid.
  for (const entry of readProperties(text).entries.toReversed()) {
    const { line, column, key, value } = entry
    const here = findings.filter((each) => each.line === line && each.column === column && fixOf(each) !== null)
    const finding = here.find((each) => fixOf(each)?.kind === 'delete') ?? here[0]
    const fix = finding === undefined ? null : fixOf(finding)
    if (finding === undefined || fix === null) continue
    const { rule, message: why } = finding
    const [start, written] =
      fix.kind === 'set'
        ? [entry.valueStart, (entry.hasSeparator ? '' : '=') + escapeValue(fix.value)]
        : [entry.start, '# A line was removed here, because a later line has the same key.']
    result = result.slice(0, start) + written + result.slice(entry.valueEnd)
    findings = findingsOf(result)
    const to = fix.kind === 'set' ? shownValue(key, fix.value) : null
    fixes.push({ rule, key, line, from: shownValue(key, value), to, why })
  }
  return { text: result, fixes: fixes.reverse() }
}

/** Their edit is all that the file can mean, and it opens no port and changes no login. */
const REPAIRS: ReadonlySet<string> = new Set<RuleId>([
  'integer-key-not-a-number',
  'purge-interval-suffix-pre-310',
  'cnx-timeout-malformed',
  'ticktime-zero',
  'ticktime-negative',
  'initlimit-missing',
  'synclimit-missing',
  'min-session-above-max',
  'min-session-above-derived-max',
  'datadir-unset',
  'secure-port-needs-netty',
  'election-alg-not-3',
  'selector-threads-below-one',
  'int-buffer-too-small',
])
/** One repair can uncover the next error. */
const REPAIRS_MAX = 20

/** The same with the repairs of a file that Apache refuses. No server runs with it, so they need no consent. */
export function repairedStart(server: DeployedServer, release: Release, ignored: readonly string[] = []): FixedStart {
  const start = fixedStart(server, release, ignored)
  const fixes = [...start.fixes]
  let { text } = start
  for (let round = 0; round < REPAIRS_MAX; round++) {
    const current = { ...server, text: new Secret(text) }
    const view = new ServerView(current, release)
    const { findings } = lintConclusions([current], release, [], ({ id }) => REPAIRS.has(id))
    const finding = findings.find(
      (each) =>
        REPAIRS.has(each.rule) &&
        !ignored.includes(each.rule) &&
        isClear(each, view) &&
        each.typedFix.edits !== null &&
        view.jvmSetting(each.key ?? '') === null,
    )
    if (finding === undefined) break
    for (const [key, value] of Object.entries(finding.typedFix.edits ?? {})) {
      // A deleted line would move the lines below it.
      const to = value ?? defaultText(key, 1, () => null) ?? ''
      text = setProperty(readProperties(text), key, to)
      const line = findEntry(readProperties(text), key)?.line ?? 1
      const { rule, message: why } =
        [finding, ...findings].find((each) => each.key === key && REPAIRS.has(each.rule)) ?? finding
      fixes.push({ rule, key, line, from: view.written(key) ?? '', to, why })
    }
  }
  return { text, fixes }
}

/** Any other fix becomes a proposal with a question. */
function isClear(finding: TypedFinding, view: ServerView): boolean {
  const edits = Object.entries(finding.typedFix.edits ?? {}).map(([key, to]) => ({ key, to }))
  return clearanceOf(edits, [view], [finding]).kind === 'clear'
}

/** The servers ignore such a line and run with the default. With the fix, the baseline would not be what they run. */
function activatesValue({ rule, key, fix }: LintFinding): boolean {
  if (fix?.kind !== 'set' || key === null || RULE_TEXTS.find(({ id }) => id === rule)?.enforcement !== 'silent')
    return false
  return fix.value !== String(findKnob(key)?.default)
}

/** `zoo.cfg:3: maxBatchSize is 0x; changed to maxBatchSize=0` */
export function appliedFixText(file: string, { line, key, to, why }: AppliedFix): string {
  return `${file}:${line}: ${why}; ${to === null ? 'line removed' : `changed to ${key}=${to}`}`
}
