/**
 * Files of variables: `.env`, Compose's `env_file` and Docker's `--env-file`.
 *
 * Read as Compose does: a `#` after a blank starts a comment, single quotes keep a value as it is, double quotes have
 * escapes, and a quoted value can span lines.
 */
import { interpolated } from './compose-variables.ts'
import type { Variable } from './container.ts'

const START = /^[ \t]*(?:export[ \t]+)?([A-Za-z_][\w.-]*)[ \t]*[=:][ \t]*/
const ESCAPES: ReadonlyMap<string, string> = new Map([
  ['n', '\n'],
  ['r', '\r'],
  ['t', '\t'],
])

export function readEnvFile(text: string): readonly Variable[] {
  const lines = text.replace(/^\ufeff/, '').split(/\r\n|\n|\r/)
  const found: Variable[] = []
  const values = new Map<string, string>()
  for (let index = 0; index < lines.length; index++) {
    const line = lines[index] ?? ''
    const [start, name] = START.exec(line) ?? []
    if (start === undefined || name === undefined) continue
    const place = { line: index + 1, column: line.indexOf(name) + 1 }
    let rest = line.slice(start.length)
    const quote = /^["']/.exec(rest)?.[0]
    if (quote !== undefined) {
      const remaining = [rest, ...lines.slice(index + 1)].join('\n')
      const end = closingQuote(remaining, quote)
      if (end > 0) {
        rest = remaining.slice(0, end + 1)
        index += rest.split('\n').length - 1
      }
    }
    const value = valueOf(rest, values)
    values.set(name, value)
    found.push({ name, value, place })
  }
  return found
}

/** @returns -1 if there is none */
function closingQuote(text: string, quote: string): number {
  for (let at = 1; at < text.length; at++) {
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
      ? written.replace(/(^|\s)#.*$/, '').trim()
      : content.replaceAll(
          /\\(.)/g,
          (whole, letter: string) => ESCAPES.get(letter) ?? (letter === '$' ? whole : letter),
        )
  const { text: replaced, missing } = interpolated(text.replaceAll('\\$', '$$$$'), values)
  return missing.length === 0 ? replaced : text
}
