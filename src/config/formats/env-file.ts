/**
 * Files of variables: `.env`, Compose's `env_file` and Docker's `--env-file`.
 *
 * Read as Compose does: a `#` after a blank starts a comment, single quotes keep a value as it is, double quotes have
 * escapes, and a quoted value can span lines.
 */
import { secretIndex } from '../../base/kernel/secret.ts'
import { interpolated } from './compose-variables.ts'
import type { Interpolated } from './compose-variables.ts'
import type { Environment, Variable } from './container.ts'

const START = /^[\ufeff \t]*(?:export[ \t]+)?([A-Za-z_][\w.-]*)[ \t]*[=:][ \t]*/
const ESCAPES: ReadonlyMap<string, string> = new Map([
  ['n', '\n'],
  ['r', '\r'],
  ['t', '\t'],
])

/** All variables of a file. A reference to a variable from elsewhere stays as it is written. */
export function readEnvFile(text: string): readonly Variable[] {
  return variablesIn(text, null).map(({ variable }) => variable)
}

/**
 * The variables of a file, apart from those that refer to an unknown one.
 *
 * @param file the name for the slots of the values; null: it is the file that is read
 * @param known the variables from elsewhere
 */
export function environmentIn(
  text: string,
  file: string | null,
  known: ReadonlyMap<string, string> = new Map(),
): Omit<Environment, 'addition'> {
  const all = variablesIn(text, file, known)
  return {
    variables: all.flatMap(({ variable, missing }) => (missing.length === 0 ? [variable] : [])),
    missing: all.flatMap(({ variable: { name, value, place }, missing: [other] }) =>
      other === undefined
        ? []
        : [
            {
              name,
              place,
              written: value,
              why: `${secretIndex(`${name}=${value}`) === null ? other : `a variable in ${name}`} is not set in the files that zktune reads`,
            },
          ],
    ),
  }
}

interface ReadVariable {
  readonly variable: Variable
  /** The unknown variables that it refers to. */
  readonly missing: readonly string[]
}

function variablesIn(
  text: string,
  file: string | null,
  known: ReadonlyMap<string, string> = new Map(),
): readonly ReadVariable[] {
  const found: ReadVariable[] = []
  const values = new Map(known)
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
    const { text: value, missing } = valueOf(written, values)
    next = slot.end
    if (missing.length === 0) values.set(name, value)
    // Docker's --env-file takes quotes as part of the value.
    const place = { line, column: head.indexOf(name) + 1 }
    found.push({ variable: { name, value, place, slot: { ...slot, file, needsQuotes: false } }, missing })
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

function valueOf(written: string, values: ReadonlyMap<string, string>): Interpolated {
  const [, quote, content = ''] = /^(["'])([\s\S]*)\1$/.exec(written.trimEnd()) ?? []
  if (quote === "'") return { text: content, missing: [] }
  const text =
    quote === undefined
      ? written
      : content.replaceAll(
          /\\(.)/g,
          (whole, letter: string) => ESCAPES.get(letter) ?? (letter === '$' ? whole : letter),
        )
  const { text: replaced, missing } = interpolated(text.replaceAll('\\$', '$$$$'), values)
  return { text: missing.length === 0 ? replaced : text, missing }
}
