/**
 * A lossless parser for Java properties files, compatible with `java.util.Properties.load` (OpenJDK 17). It keeps the position
 * of each key and value, so that one value can be changed without touching the rest.
 *
 *   text     (blank line | comment | entry)*        lines end with \n, \r or \r\n
 *   comment  blanks ('#' | '!') anything            never continued
 *   entry    blanks key [blanks] ['=' | ':'] [blanks] value
 *   line     an odd number of backslashes at its end joins the next line, without that line's leading blanks
 *   escapes  \t \n \r \f \uXXXX; a backslash before any other character vanishes
 *
 * Apache reads zoo.cfg as ISO 8859-1. Decode and encode files as `latin1`, which preserves every byte.
 */

const BLANKS = ' \t\f'

export interface PropertyEntry {
  /** Unescaped. */
  readonly key: string
  /** Unescaped, including trailing whitespace. */
  readonly value: string
  /** Offset in the text of the key's first character. */
  readonly start: number
  /** Position of the key, from 1; the column in characters. */
  readonly line: number
  readonly column: number
  /** Offsets of the raw value, including continued lines; the end is exclusive. */
  readonly valueStart: number
  readonly valueEnd: number
  /** False for a key without `=`, `:` or a space after it. */
  readonly hasSeparator: boolean
}

/** A `\u` without four hexadecimal digits: `Properties.load` refuses the whole file. */
interface MalformedEscape {
  readonly line: number
  readonly column: number
}

export interface Properties {
  readonly text: string
  /** In the order of the text, including duplicates; the last one is effective. */
  readonly entries: readonly PropertyEntry[]
  readonly malformed: readonly MalformedEscape[]
}

export function readProperties(text: string): Properties {
  const entries: PropertyEntry[] = []
  const malformed: MalformedEscape[] = []
  const positions = new LinePositions(text)
  for (const line of logicalLines(text)) entries.push(readEntry(line, positions, malformed))
  return { text, entries, malformed }
}

/** The effective entry for `key`: the last one. */
export function findEntry(properties: Properties, key: string): PropertyEntry | null {
  return properties.entries.findLast((entry) => entry.key === key) ?? null
}

/**
 * Changes the effective value of `key` and nothing else. Adds a line at the end if the key is missing.
 *
 * @returns the new text
 */
export function setProperty(properties: Properties, key: string, value: string): string {
  const { text } = properties
  const entry = findEntry(properties, key)
  if (entry !== null) {
    const separator = entry.hasSeparator ? '' : '='
    return text.slice(0, entry.valueStart) + separator + escapeValue(value) + text.slice(entry.valueEnd)
  }
  const newline = /\r\n|\n|\r/.exec(text)?.[0] ?? '\n'
  const line = propertyLine(key, value) + newline
  // The last line may have no line break, or end with a backslash that would join the next line.
  const closings = ['', newline, newline + newline]
  const closing = closings.find((candidate) => isOneMore(readProperties(text + candidate + line), properties))
  return text + (closing ?? newline + newline) + line
}

function isOneMore(properties: Properties, than: Properties): boolean {
  return properties.entries.length === than.entries.length + 1
}

/** The byte order mark of UTF-8, decoded as latin1. */
export const BYTE_ORDER_MARK = '\u00ef\u00bb\u00bf'

/** An escaped `key=value` line without a line break. */
export function propertyLine(key: string, value: string): string {
  return `${escapeKey(key)}=${escapeValue(value)}`
}

/** @returns the text without any line of `key` */
export function withoutProperty({ text, entries }: Properties, key: string): string {
  return entries
    .filter((entry) => entry.key === key)
    .reduceRight(
      (rest, { start, column, valueEnd }) =>
        rest.slice(0, start - column + 1) + rest.slice(valueEnd).replace(/^(\r\n|\n|\r)/, ''),
      text,
    )
}

/** `String.trim` of Java, which Apache applies to keys and values. */
export function javaTrim(text: string): string {
  let start = 0
  let end = text.length
  while (start < end && text.charCodeAt(start) <= 0x20) start++
  while (end > start && text.charCodeAt(end - 1) <= 0x20) end--
  return text.slice(start, end)
}

/** A logical line with its escapes, and the offset of each character in the text. */
interface LogicalLine {
  readonly characters: string
  readonly offsets: readonly number[]
}

/** Follows `Properties.LineReader.readLine` step by step, including its special cases. */
function* logicalLines(text: string): Generator<LogicalLine> {
  let characters = ''
  let offsets: number[] = []
  let isSkippingBlanks = true
  let isContinued = false
  let isAfterBackslash = false
  for (let offset = 0; offset < text.length; offset++) {
    const character = text.charAt(offset)
    const isLineBreak = character === '\n' || character === '\r'
    if (isSkippingBlanks) {
      if (BLANKS.includes(character) || (isLineBreak && !isContinued)) continue
      isSkippingBlanks = false
      isContinued = false
    }
    if (characters === '' && (character === '#' || character === '!')) {
      offset = endOfLine(text, offset)
      isSkippingBlanks = true
    } else if (!isLineBreak) {
      characters += character
      offsets.push(offset)
      isAfterBackslash = character === '\\' && !isAfterBackslash
    } else if (characters === '') {
      isSkippingBlanks = true
    } else if (!isAfterBackslash || offset === text.length - 1) {
      // At the end of the text, there is no line to join; only the backslash is dropped.
      yield lineOf(characters, offsets, isAfterBackslash)
      characters = ''
      offsets = []
      isSkippingBlanks = true
      isAfterBackslash = false
    } else {
      characters = characters.slice(0, -1)
      offsets.pop()
      isSkippingBlanks = true
      isContinued = true
      isAfterBackslash = false
      if (character === '\r' && text[offset + 1] === '\n') offset++
    }
  }
  if (characters !== '') yield lineOf(characters, offsets, isAfterBackslash)
}

function lineOf(characters: string, offsets: number[], dropsLast: boolean): LogicalLine {
  return dropsLast ? { characters: characters.slice(0, -1), offsets } : { characters, offsets }
}

function endOfLine(text: string, from: number): number {
  for (let offset = from; offset < text.length; offset++) {
    if (text[offset] === '\n' || text[offset] === '\r') return offset
  }
  return text.length
}

function readEntry(line: LogicalLine, positions: LinePositions, malformed: MalformedEscape[]): PropertyEntry {
  const { characters, offsets } = line
  const keyEnd = endOfKey(characters)
  let valueFrom = keyEnd
  let isSeparated = false
  while (valueFrom < characters.length) {
    const character = characters.charAt(valueFrom)
    if (!BLANKS.includes(character)) {
      if (isSeparated || (character !== '=' && character !== ':')) break
      isSeparated = true
    }
    valueFrom++
  }
  const start = offsets[0] ?? 0
  const last = offsets[characters.length - 1]
  const end = last === undefined ? start : last + 1
  const valueStart = valueFrom < characters.length ? (offsets[valueFrom] ?? end) : end
  const unescape = (from: number, to: number): string =>
    unescapeJava(characters, from, to, (index) => malformed.push(positions.at(offsets[index] ?? start)))
  return {
    key: unescape(0, keyEnd),
    value: unescape(valueFrom, characters.length),
    start,
    ...positions.at(start),
    valueStart,
    valueEnd: end,
    hasSeparator: valueFrom > keyEnd,
  }
}

function endOfKey(characters: string): number {
  let isEscaped = false
  for (let index = 0; index < characters.length; index++) {
    const character = characters.charAt(index)
    if (!isEscaped && ('=:'.includes(character) || BLANKS.includes(character))) return index
    isEscaped = character === '\\' && !isEscaped
  }
  return characters.length
}

const ESCAPED_LETTERS = new Map([
  ['t', '\t'],
  ['n', '\n'],
  ['r', '\r'],
  ['f', '\f'],
])

function unescapeJava(text: string, from: number, to: number, onMalformed: (index: number) => void): string {
  let result = ''
  for (let index = from; index < to; index++) {
    const character = text.charAt(index)
    if (character !== '\\') {
      result += character
      continue
    }
    index++
    const escaped = text.charAt(index)
    if (escaped !== 'u') {
      result += ESCAPED_LETTERS.get(escaped) ?? escaped
      continue
    }
    const digits = text.slice(index + 1, Math.min(index + 5, to))
    if (/^[0-9A-Fa-f]{4}$/.test(digits)) {
      result += String.fromCharCode(Number.parseInt(digits, 16))
      index += 4
    } else {
      onMalformed(index - 1)
    }
  }
  return result
}

function escapeKey(key: string): string {
  return escapeCharacters(key).replace(/[ =:]/g, '\\$&').replace(/^[#!]/, '\\$&')
}

/** Escapes only what is necessary, so that `host:2888:3888;2181` stays readable. */
export function escapeValue(value: string): string {
  return escapeCharacters(value).replace(/^[ =:]/, '\\$&')
}

function escapeCharacters(text: string): string {
  let result = ''
  for (const unit of text.split('')) {
    const name = [...ESCAPED_LETTERS].find(([, character]) => character === unit)?.[0]
    if (name !== undefined) result += `\\${name}`
    else if (unit === '\\') result += '\\\\'
    else if (unit < ' ' || unit > '~') result += `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`
    else result += unit
  }
  return result
}

/** Converts offsets to lines and columns. */
class LinePositions {
  readonly #starts: number[] = [0]

  constructor(text: string) {
    for (const match of text.matchAll(/\r\n|\n|\r/g)) this.#starts.push(match.index + match[0].length)
  }

  at(offset: number): { readonly line: number; readonly column: number } {
    let low = 0
    let high = this.#starts.length - 1
    while (low < high) {
      const middle = (low + high + 1) >> 1
      if ((this.#starts[middle] ?? 0) <= offset) low = middle
      else high = middle - 1
    }
    return { line: low + 1, column: offset - (this.#starts[low] ?? 0) + 1 }
  }
}
