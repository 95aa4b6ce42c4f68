/** Changes one line of zoo.cfg. A comment after the value moves to its own line above, byte for byte. */
import { escapeValue, findEntry, readProperties, type PropertyEntry } from '../zoocfg/properties.ts'
import type { LineEdit } from './site.ts'

const LINE_END = /\r\n|\n|\r/

export function withLineEdit(text: string, entry: PropertyEntry, fix: LineEdit): string {
  const start = lineStart(text, entry)
  const before = text.slice(0, start) + commentLines(text, entry, fix)
  if (fix.kind === 'delete') return before + text.slice(entry.valueEnd).replace(/^[^\r\n]*(\r\n|\n|\r|$)/, '')
  const raw = text.slice(entry.valueStart, entry.valueEnd)
  const at = commentStart(raw, fix)
  const kept = raw.slice(0, Math.max(0, at)).replace(/[ \t\f]+$/, '')
  const value =
    at !== -1 && readProperties(`key=${kept}`).entries[0]?.value === fix.value ? kept : escapeValue(fix.value)
  const separator = entry.hasSeparator ? '' : '='
  return before + text.slice(start, entry.valueStart) + separator + value + text.slice(entry.valueEnd)
}

/** For a line that has got its new value without the comment that it has in `original`. */
export function withCommentOf(original: string, text: string, key: string): string {
  const old = findEntry(readProperties(original), key)
  const entry = findEntry(readProperties(text), key)
  if (old === null || entry === null) return text
  const start = lineStart(text, entry)
  return text.slice(0, start) + commentLines(original, old, { kind: 'set', value: entry.value }) + text.slice(start)
}

function lineStart(text: string, entry: PropertyEntry): number {
  let { start } = entry
  while (start > 0 && !'\r\n'.includes(text.charAt(start - 1))) start--
  return start
}

function commentLines(text: string, entry: PropertyEntry, fix: LineEdit): string {
  const [newline = '\n'] = LINE_END.exec(text.slice(entry.valueEnd)) ?? LINE_END.exec(text) ?? []
  const raw = text.slice(entry.valueStart, entry.valueEnd)
  const at = commentStart(raw, fix)
  // A backslash continues a value, but not a comment.
  const lines = at === -1 ? [] : raw.slice(at).split(LINE_END)
  const indent = text.slice(lineStart(text, entry), entry.start)
  return lines.map((line, index) => `${indent}${index === 0 ? '' : '#'}${line}${newline}`).join('')
}

/** The first # that the fix does not keep; -1 if there is none. */
function commentStart(raw: string, fix: LineEdit): number {
  if (fix.kind === 'delete') return raw.search(/(?<=^|[ \t\f])#/)
  const keptCount = fix.value.split('#').length - 1
  return [...raw.matchAll(/#/g)][keptCount]?.index ?? -1
}
