/**
 * Files of variables: `.env`, Compose's `env_file` and Docker's `--env-file`.
 *
 * Read as Compose does: a `#` after a blank starts a comment, single quotes keep a value as it is, double quotes have
 * escapes, and a quoted value can span lines.
 */
import { interpolated } from './compose-variables.ts'
import type { Variable } from './container.ts'

const START = /^[\ufeff \t]*(?:export[ \t]+)?([A-Za-z_][\w.-]*)[ \t]*[=:][ \t]*/
const ESCAPES: ReadonlyMap<string, string> = new Map([
  ['n', '\n'],
  ['r', '\r'],
  ['t', '\t'],
])

/** @param file the name for the slots of the values; null: it is the file that is read */
export function readEnvFile(text: string, file: string | null = null): readonly Variable[] {
  const found: Variable[] = []
  const values = new Map<string, string>()
  let next = 0
  let line = 0
  for (const { 0: whole, index } of text.matchAll(/[^\r\n]*(?:\r\n|\n|\r|$)/g)) {
    line++
    const [head, name] = index < next ? [] : (START.exec(whole) ?? [])
    if (head === undefined || name === undefined) continue
    const start = index + head.length
    const closing = closingQuote(text, start)
    const bare = whole
      .slice(head.length)
      .replace(/(^|\s)#[^]*/, '')
      .trimEnd()
    const written = closing < 0 ? bare : text.slice(start, closing + 1).replaceAll(/\r\n?/g, '\n')
    const slot = closing < 0 ? { start, end: start + bare.length } : { start: start + 1, end: closing }
    const value = valueOf(written, values)
    next = slot.end
    values.set(name, value)
    // Docker's --env-file takes quotes as part of the value.
    found.push({
      name,
      value,
      place: { line, column: head.indexOf(name) + 1 },
      slot: { ...slot, file, needsQuotes: false },
    })
  }
  return found
}

/** @returns -1 if no quote opens at `start`, or if it is not closed */
function closingQuote(text: string, start: number): number {
  const quote = text.charAt(start)
  if (quote !== '"' && quote !== "'") return -1
  for (let at = start + 1; at < text.length; at++) {
    if (text[at] === '\\' && quote === '"') at++
    else if (text[at] === quote) return at
  }
  return -1
}

function valueOf(written: string, values: ReadonlyMap<string, string>): string {
  const [, quote, content = ''] = /^(["'])([\s\S]*)\1$/.exec(written.trimEnd()) ?? []
  if (quote === "'") return content
  const text =
    quote === undefined
      ? written
      : content.replaceAll(
          /\\(.)/g,
          (whole, letter: string) => ESCAPES.get(letter) ?? (letter === '$' ? whole : letter),
        )
  const { text: replaced, missing } = interpolated(text.replaceAll('\\$', '$$$$'), values)
  return missing.length === 0 ? replaced : text
}
