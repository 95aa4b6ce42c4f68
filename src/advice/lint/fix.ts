import { readProperties, type PropertyEntry } from '../../config/zoocfg/properties.ts'
import type { LintFinding } from './lint-rule.ts'
import type { LineEdit } from '../../config/deployment/site.ts'
import { withLineEdit } from '../../config/deployment/line-edit.ts'

/**
 * Applies the fixes of all findings to a text and changes nothing else. A fix replaces a value or deletes the whole line.
 *
 * @param findings findings for other files are ignored
 */
export function fixed(file: string, text: string, findings: readonly LintFinding[]): string {
  const entryAt = new Map(readProperties(text).entries.map((entry) => [`${entry.line}:${entry.column}`, entry]))
  const fixes = new Map<PropertyEntry, LineEdit>()
  for (const { fix, line, column, file: where } of findings) {
    const entry = entryAt.get(`${line}:${column}`)
    if (fix === null || where !== file || entry === undefined) continue
    // Deleting a line makes other fixes of it unnecessary.
    if (fixes.get(entry)?.kind !== 'delete') fixes.set(entry, fix)
  }
  // From the end, so that earlier offsets stay valid.
  return [...fixes]
    .sort(([one], [other]) => other.start - one.start)
    .reduce((result, [entry, fix]) => withLineEdit(result, entry, fix), text)
}
