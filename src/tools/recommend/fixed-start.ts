/** Applies the safe fixes of lint to the starting file before the search, so that the trials do not measure simple mistakes. */
import { fixed } from '../../config/lint/fix.ts'
import { lint } from '../../config/lint/lint.ts'
import { readProperties } from '../../config/zoocfg/properties.ts'
import type { Release } from '../../config/catalogue/release.ts'
import { shownValue } from '../../config/zoocfg/secrets.ts'

export interface AppliedFix {
  /** The lint rule. */
  readonly rule: string
  readonly key: string
  /** Line number in the original file, from 1. */
  readonly line: number
  /** The old value; secrets are hidden. */
  readonly from: string
  /** Null when the line was commented out. */
  readonly to: string | null
  /** The problem that lint found, as a clause without a full stop. */
  readonly why: string
}

export interface FixedStart {
  /** Line numbers do not change: a removed line becomes a comment. */
  readonly text: string
  readonly fixes: readonly AppliedFix[]
}

/**
 * @param text decoded as latin1
 * @param rules the rules to fix; null: all that have an automatic fix
 */
export function fixedStart(
  file: string,
  text: string,
  release: Release,
  rules: ReadonlySet<string> | null = null,
): FixedStart {
  const fixes: AppliedFix[] = []
  let result = text
  // From the end, so that earlier positions stay valid.
  for (const { line, column, key, value } of [...readProperties(text).entries].reverse()) {
    const here = lint([{ file, text: result }], release).filter(
      ({ fix, rule, ...at }) =>
        fix !== null && at.line === line && at.column === column && (rules === null || rules.has(rule)),
    )
    const finding = here.find(({ fix }) => fix?.kind === 'delete') ?? here[0]
    if (finding?.fix === undefined || finding.fix === null) continue
    const { fix, rule, message: why } = finding
    const applied = { rule, key, line, from: shownValue(key, value), why }
    if (fix.kind === 'set') {
      result = fixed(file, result, [finding])
      fixes.push({ ...applied, to: shownValue(key, fix.value) })
    } else {
      result = commentedOut(result, line, column, `# ${key} removed by zktune recommend: ${why}`)
      fixes.push({ ...applied, to: null })
    }
  }
  return { text: result, fixes: fixes.reverse() }
}

function commentedOut(text: string, line: number, column: number, comment: string): string {
  const entry = readProperties(text).entries.find((each) => each.line === line && each.column === column)
  if (entry === undefined) return text
  return text.slice(0, entry.start) + comment.replaceAll(/[\r\n]+/g, ' ') + text.slice(entry.valueEnd)
}

/** `zoo.cfg:3: maxBatchSize is 0x; changed to maxBatchSize=0` */
export function appliedFixText(file: string, { line, key, to, why }: AppliedFix): string {
  return `${file}:${line}: ${why}; ${to === null ? 'line removed' : `changed to ${key}=${to}`}`
}
