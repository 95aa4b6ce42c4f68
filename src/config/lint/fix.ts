import { escapeValue, readProperties } from '../zoocfg/properties.ts'
import type { PropertyEntry } from '../zoocfg/properties.ts'
import type { LintFinding } from './lint-rule.ts'
import type { Fix } from '../deployment/site.ts'

/**
 * Applies the fixes of all findings to a text and changes nothing else. A fix replaces a value or deletes the whole line.
 *
 * @param findings findings for other files are ignored
 */
export function fixed(file: string, text: string, findings: readonly LintFinding[]): string {
  const entryAt = new Map(readProperties(text).entries.map((entry) => [`${entry.line}:${entry.column}`, entry]))
  const fixes = new Map<PropertyEntry, Fix>()
  for (const { fix, line, column, file: where } of findings) {
    const entry = entryAt.get(`${line}:${column}`)
    if (fix === null || where !== file || entry === undefined) continue
    // Deleting a line makes other fixes of it unnecessary.
    if (fixes.get(entry)?.kind !== 'delete') fixes.set(entry, fix)
  }
  // From the end, so that earlier offsets stay valid.
  let result = text
  for (const [entry, fix] of [...fixes].sort(([one], [other]) => other.start - one.start)) {
    if (fix.kind === 'set') {
      const value = (entry.hasSeparator ? '' : '=') + escapeValue(fix.value)
      result = result.slice(0, entry.valueStart) + value + result.slice(entry.valueEnd)
    } else {
      const { start, end } = wholeLines(result, entry)
      result = result.slice(0, start) + result.slice(end)
    }
  }
  return result
}

function wholeLines(text: string, entry: PropertyEntry): { readonly start: number; readonly end: number } {
  let start = entry.start
  while (start > 0 && !'\r\n'.includes(text.charAt(start - 1))) start--
  const rest = /^[^\r\n]*(\r\n|\n|\r|$)/.exec(text.slice(entry.valueEnd))?.[0] ?? ''
  return { start, end: entry.valueEnd + rest.length }
}
