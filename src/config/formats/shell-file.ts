/** Reads the variables that a shell script assigns. The script is never run: the results of commands and conditions are unknown. */
import { BLANK, mayBeEmpty, perhaps, PLACEHOLDER_TEXT, plainText, tracedValue, whyUnknown } from './traced-text.ts'
import type { Origin, TextPiece, TracedText } from './traced-text.ts'

export interface ShellFile {
  /** Null: the start script, which is no file of the user. */
  readonly file: string | null
  readonly text: string
  /** The encoding of the file, if it starts with a byte order mark. */
  readonly mark?: 'utf-8' | 'utf-16'
}

/** The shell does not read a file as an editor shows it. */
export interface FormatFault {
  readonly file: string
  /** From 1. */
  readonly line: number
  readonly cause: 'line-ends' | 'utf-8' | 'utf-16'
}

interface Assignment {
  readonly name: string
  readonly value: TracedText
  /** True if it stands before a command, and so is valid only for that command. */
  readonly isTemporary: boolean
}

interface Replacement {
  readonly name: string
  readonly value: TracedText
  readonly old: TracedText | undefined
}

/** Keeps the time linear for scripts that double a value again and again. */
const EXPANDED_CHARACTERS_MAX = 2_000_000
const NESTING_MAX = 16
/** In one command; keeps the time linear. */
const ASSIGNMENTS_MAX = 64
const DECLARING = ['export', 'declare', 'typeset', 'readonly', 'local']
const OPENING = ['if', 'case', 'for', 'while', 'until', 'select', '{']
const CLOSING = ['fi', 'esac', 'done', '}']
const CONTINUING = ['then', 'else', 'elif', 'do', '!']
const RESERVED = [...OPENING, ...CLOSING, ...CONTINUING, 'in']
/** For the shell, a carriage return is a character like any other. */
const LITERAL = { '': /[^ \t\n;&|()<>'"\\$`}]+/y, '"': /[^"\\$`\n}]+/y, "'": /[^'\n]+/y }

/** The variables of one shell, which reads one file after the other. */
export class ShellVariables {
  readonly assignments: Assignment[] = []
  /** The first one of each file and cause. */
  readonly faults: FormatFault[] = []
  readonly values = new Map<string, TracedText>()
  /** Stands for all that an unread file or `eval` has assigned; null: there is none. */
  unread: TextPiece | null = null
  /** The last command of a script that may have replaced any variable; null: there is none. */
  unreadCommand: Origin | null = null
  expandedCharacters = 0
  readonly ownNames: ReadonlySet<string>
  readonly included: (path: string) => ShellFile | null

  /**
   * @param ownNames the variables that are empty unless a file sets them; all others come from an unknown environment
   * @param included finds the file of a `source` command
   */
  constructor(ownNames: Iterable<string>, included: (path: string) => ShellFile | null = () => null) {
    this.ownNames = new Set(ownNames)
    this.included = included
  }

  read(file: ShellFile): void {
    new ShellReader(this, file, false).readCommands()
  }

  /** The value of a text in double quotes in the start script. */
  expanded(text: string): TracedText {
    return new ShellReader(this, { file: null, text: `"${text}"` }, false).word()
  }
}

class ShellReader {
  readonly #shell: ShellVariables
  readonly #file: string | null
  readonly #text: string
  readonly #mark: ShellFile['mark']
  /** An included file includes no others, which rules out loops. */
  readonly #isIncluded: boolean
  readonly #blocks: string[] = []
  #at = 0
  #line = 1
  #countedTo = 0
  #nesting = 0
  #variable: string | null = null
  #isChained = false
  #mayHaveEnded = false
  #hereDocumentEnd: string | null = null

  constructor(shell: ShellVariables, { file, text, mark }: ShellFile, isIncluded: boolean) {
    this.#shell = shell
    this.#file = file
    this.#text = text
    this.#mark = mark
    this.#isIncluded = isIncluded
  }

  readCommands(): void {
    if (this.#mark === 'utf-16') {
      const origin = this.#origin('', null)
      this.#fault('utf-16', origin)
      this.#shell.unread = {
        text: '$…',
        origin,
        doubt: { about: 'text', why: 'the shell cannot read a file in UTF-16' },
      }
      return
    }
    const hasMark = this.#take(/\ufeff|\u00ef\u00bb\u00bf/y) !== null || this.#mark === 'utf-8'
    // The shell takes the mark for the name of a program, and the rest of the command for its arguments.
    if (hasMark && this.#hasWord()) {
      this.#fault('utf-8', this.#origin('', null))
      const [first = ''] = /^\S*/.exec(this.#text.slice(this.#at)) ?? []
      this.#mayHaveEnded = RESERVED.includes(first) || first.endsWith('()')
      while (this.#hasWord()) this.word()
    }
    while (this.#at < this.#text.length) {
      this.#command()
      const separator = this.#take(/(?:&&|\|\|)[ \t\n]*|[\s\S]/y) ?? ''
      this.#isChained = /^(&&|\|)/.test(separator)
      if (separator === '(') this.#blocks.push('(')
      if (separator === ')' && this.#blocks.at(-1) === '(') this.#blocks.pop()
      if (separator.includes('\n')) this.#skipHereDocument()
    }
  }

  #command(): void {
    const assigned: Replacement[] = []
    const words: string[] = []
    let origin: Origin | null = null
    let mayHaveProgram = false
    while (this.#hasWord()) {
      const [program] = words
      const target = program === undefined || DECLARING.includes(program) ? this.#take(/[A-Za-z_]\w*\+?=/y) : null
      if (target !== null) {
        const name = target.replace(/\+?=$/, '')
        const old = this.#shell.values.get(name)
        const value = this.#assign(name, target.endsWith('+='), program === undefined ? [] : assigned)
        assigned.push({ name, old, value })
        continue
      }
      origin ??= this.#origin('', null)
      const start = this.#at
      const traced = this.#wordBefore(assigned)
      const word = plainText(traced)
      // An empty line is a program that is not found, which does no harm.
      if (word.includes('\r') && (word !== '\r' || program !== undefined || assigned.length > 0))
        this.#fault('line-ends', origin)
      // The shell stops at a syntax error.
      if (word.endsWith('\r') && RESERVED.includes(word.slice(0, -1))) this.#mayHaveEnded = true
      // A variable that is empty is no word, unless it has quotes.
      if (word === '' && !/["']/.test(this.#text.slice(start, this.#at))) continue
      // After an assignment, a variable that no file sets is empty too. Otherwise the shell would run it.
      const [, variable] = /^\$\{?(\w+)\}?$/.exec(this.#text.slice(start, this.#at)) ?? []
      const replaced = assigned.slice(-ASSIGNMENTS_MAX).find(({ name }) => name === variable)
      const isUnset =
        variable !== undefined && (replaced ? replaced.old : this.#shell.values.get(variable)) === undefined
      const isUncertain = variable !== undefined && whyUnknown(traced) !== null
      if ((isUnset || isUncertain) && program === undefined && assigned.length > 0) {
        mayHaveProgram ||= !isUnset
        continue
      }
      if (program === undefined && OPENING.includes(word)) this.#blocks.push(word)
      else if (program === undefined && CLOSING.includes(word)) this.#blocks.pop()
      else if (program === 'function' && word === '{') this.#blocks.push(words.splice(0).join(' '))
      else if (program !== undefined || !CONTINUING.includes(word)) words.push(word)
    }
    const [program, ...rest] = words
    const isTemporary = program !== undefined && !DECLARING.includes(program)
    for (const { name, value } of assigned) this.#shell.assignments.push({ name, value, isTemporary })
    if (isTemporary) this.#undo(assigned)
    else if (mayHaveProgram) this.#doubt(assigned)
    const computed = (isTemporary ? [program] : rest).find(
      (word) => word.startsWith(PLACEHOLDER_TEXT) && !word.includes('/'),
    )
    if (computed !== undefined) this.#markUnread(computed, origin, 'the template adds further lines')
    if (program === 'unset') for (const name of rest) this.#set(name, [])
    if (program === 'return' && !this.#blocks.includes('{')) this.#mayHaveEnded = true
    if (program === '.' || program === 'source' || program === 'eval') this.#include(program, rest[0] ?? '', origin)
  }

  /** The shell expands the words of a command, also those of `export`, before it makes the assignments of the command. */
  #wordBefore(assigned: readonly Replacement[]): TracedText {
    const { values } = this.#shell
    const latest = assigned.slice(-ASSIGNMENTS_MAX)
    const current = latest.map(({ name }) => [name, values.get(name) ?? []] as const)
    this.#undo(latest)
    const word = this.word()
    for (const [name, value] of current) values.set(name, value)
    return word
  }

  #undo(assigned: readonly Replacement[]): void {
    for (const { name, old } of assigned.toReversed()) {
      if (old === undefined) this.#shell.values.delete(name)
      else this.#shell.values.set(name, old)
    }
  }

  /** Repeats the assignments as if a condition stood before them. */
  #doubt(assigned: readonly Replacement[]): void {
    const current = new Map(assigned.map(({ name }) => [name, this.#shell.values.get(name) ?? []]))
    this.#undo(assigned)
    this.#isChained = true
    for (const [name, value] of current) this.#set(name, value)
  }

  /** Skips blanks, comments and redirections. */
  #hasWord(): boolean {
    for (;;) {
      if (this.#take(/[ \t]+|\\\n|#[^\n]*/y) !== null) continue
      const redirection = this.#take(/<<<|<<-?[ \t]*|[<>]+&?/y)
      if (redirection === null) return /[^\n;&|()]/.test(this.#text.charAt(this.#at))
      if (/^<<(?!<)/.test(redirection)) this.#hereDocumentEnd = plainText(this.word())
    }
  }

  #skipHereDocument(): void {
    while (this.#hereDocumentEnd !== null && this.#at < this.#text.length) {
      if (this.#take(/[^\n]*\n?/y)?.trim() === this.#hereDocumentEnd.trim()) this.#hereDocumentEnd = null
    }
  }

  #include(program: string, path: string, origin: Origin | null): void {
    const file = program === 'eval' || this.#isIncluded ? null : this.#shell.included(path)
    if (file !== null && this.#spend(file.text.length)) {
      new ShellReader(this.#shell, file, true).readCommands()
      return
    }
    const why = program === 'eval' ? 'the script runs eval' : `the script includes ${path}, which is not read`
    this.#markUnread(program === 'eval' ? program : `. ${path}`, origin, why)
  }

  #markUnread(text: string, origin: Origin | null, why: string): void {
    this.#shell.unread = { text, origin, doubt: { about: 'text', why } }
    this.#shell.unreadCommand = origin
  }

  /** @param pending the assignments that the value does not see */
  #assign(name: string, isAppended: boolean, pending: readonly Replacement[]): TracedText {
    const origin = this.#origin('', null)
    this.#variable = name
    const start = isAppended ? [this.#valueOf(name, `$${name}`)] : []
    const parts = [...start, this.#wordBefore(pending)]
    if (this.#take(/\(/y) !== null) {
      while (this.#at < this.#text.length && this.#take(/\)/y) === null) {
        if (this.#hasWord()) parts.push([BLANK], this.word())
        else this.#take(/[^)]/y)
      }
    }
    this.#variable = null
    const hasReturn = (piece: TextPiece): boolean => piece.origin?.file === this.#file && piece.text.includes('\r')
    if (parts.some((part) => part.some(hasReturn))) this.#fault('line-ends', origin)
    this.#set(name, parts.flat())
    return parts.slice(start.length).flat()
  }

  /** After an assignment under a condition, only what the old and the new value share is certain. */
  #set(name: string, value: TracedText): void {
    if (this.#blocks.length === 0 && !this.#isChained && !this.#mayHaveEnded) {
      this.#shell.values.set(name, value)
      return
    }
    const old = this.#valueOf(name, `$${name}`, true)
    const why = `${name} is set under a condition`
    const before = new Set(old)
    const after = new Set(value)
    const dropped = perhaps(
      old.filter((piece) => !after.has(piece)),
      why,
    )
    const doubted = perhaps(value, why)
    // A second copy of an old piece is new.
    const added = value.map((piece, at) => (before.delete(piece) ? piece : (doubted[at] ?? piece)))
    this.#shell.values.set(name, dropped.length === 0 ? added : [...dropped, BLANK, ...added])
  }

  /**
   * @param inBraces true for the text after an operator in `${…}`, which has blanks and ends at the brace
   * @param around the quote in which the word starts
   */
  word(inBraces = false, around: '' | '"' = ''): TracedText {
    const parts: TracedText[] = []
    let quote: keyof typeof LITERAL = around
    while (this.#at < this.#text.length) {
      const origin = this.#origin(quote, this.#at)
      const literal = this.#take(LITERAL[quote])
      const next = literal ?? this.#text.charAt(this.#at)
      if (literal === null) {
        if (inBraces ? next === '}' && quote === around : quote === '' && /[ \t\n;&|()<>]/.test(next)) break
        this.#at++
      }
      if (literal === null && next === quote) {
        quote = ''
        // Marks the place of a value that is empty.
        parts.push([{ text: '', origin, doubt: null }])
      } else if (literal !== null || quote === "'") parts.push(tracedValue(next, origin))
      else if (quote === '' && (next === '"' || next === "'")) quote = next
      else if (next === '\\') parts.push(this.#escaped(quote))
      else if (next === '$' || next === '`') parts.push(this.#expansion(next, quote))
      else parts.push([{ text: next, origin, doubt: null }])
    }
    return parts.flat()
  }

  #escaped(quote: string): TracedText {
    if (this.#take(/\n/y) !== null) return []
    const text = this.#take(quote === '' ? /[\s\S]/y : /["\\$`]/y) ?? '\\'
    return [{ text, origin: this.#origin(quote, null), doubt: null }]
  }

  #expansion(sign: string, quote: '' | '"'): TracedText {
    if (sign === '`' || this.#text.charAt(this.#at) === '(') {
      const result = [this.#unknown('$(…)', 'the script uses the output of a command')]
      if (sign === '`') this.#take(/[^`]*`?/y)
      else this.#skipBrackets('(', ')', 0)
      return result
    }
    const bare = this.#take(/[A-Za-z_]\w*|[\d@*#?$!]/y)
    if (bare !== null) return this.#valueOf(bare, `$${bare}`)
    if (this.#take(/\{/y) === null) return [{ text: '$', origin: this.#origin(quote, this.#at - 1), doubt: null }]
    const name = this.#take(/\w+/y) ?? ''
    this.#take(/\[[@*]\]/y)
    if (this.#take(/\}/y) !== null) return this.#valueOf(name, `\${${name}}`)
    const operator = this.#nesting < NESTING_MAX ? this.#take(/:?[-=+?]/y) : null
    if (operator === null) {
      const result = [this.#unknown(`\${${name}…}`, `the shell computes a value from ${name || 'a variable'}`)]
      this.#skipBrackets('{', '}', 1)
      return result
    }
    this.#nesting++
    const other = this.word(true, quote)
    this.#nesting--
    this.#take(/\}/y)
    return this.#chosen(name, operator, other)
  }

  /** `${NAME:-other}` and its relatives. */
  #chosen(name: string, operator: string, other: TracedText): TracedText {
    const value = this.#valueOf(name, `\${${name}}`, !operator.endsWith('?'))
    const why = whyUnknown(value)
    const isSet = operator.startsWith(':') ? plainText(value) !== '' : this.#shell.values.has(name) || why !== null
    if (operator.endsWith('+')) {
      if (!isSet) return []
      return why === null ? other : perhaps(other, why)
    }
    if (operator.endsWith('?') || (isSet && (why === null || !mayBeEmpty(value)))) return value
    const chosen = isSet && why !== null ? [...value, BLANK, ...perhaps(other, why)] : other
    if (operator.endsWith('=')) this.#set(name, chosen)
    return chosen
  }

  /** @param mayBeUnset true if the script provides for a variable that is not set */
  #valueOf(name: string, written: string, mayBeUnset = name === this.#variable): TracedText {
    const { values, unread, ownNames } = this.#shell
    const value = values.get(name)
    if (value === undefined) {
      if (mayBeUnset || ownNames.has(name)) return unread === null || this.#file === null ? [] : [unread]
      return [this.#unknown(written, `${name} is not set in the files that zktune reads`)]
    }
    const isAffordable = this.#spend(0) && this.#spend(value.reduce((sum, { text }) => sum + text.length + 1, 0))
    return isAffordable ? value : [this.#unknown(written, 'the values of the script are too long')]
  }

  #fault(cause: FormatFault['cause'], origin: Origin | null): void {
    const { faults } = this.#shell
    if (origin === null || faults.some((each) => each.file === origin.file && each.cause === cause)) return
    faults.push({ file: origin.file, line: origin.line, cause })
  }

  #spend(characters: number): boolean {
    this.#shell.expandedCharacters += characters
    return this.#shell.expandedCharacters <= EXPANDED_CHARACTERS_MAX
  }

  #skipBrackets(open: string, close: string, openCount: number): void {
    let depth = openCount
    do {
      const next = this.#take(/\\[\s\S]|'[^'\n]*'|[\s\S]/y)
      if (next === null) return
      if (next === open) depth++
      else if (next === close) depth--
    } while (depth > 0)
  }

  #unknown(text: string, why: string): TextPiece {
    return { text, origin: this.#origin('', null), doubt: { about: 'text', why } }
  }

  #origin(quote: string, offset: number | null): Origin | null {
    for (; this.#countedTo < this.#at; this.#countedTo++) {
      const character = this.#text[this.#countedTo]
      if (character === '\n' || (character === '\r' && this.#text[this.#countedTo + 1] !== '\n')) this.#line++
    }
    return this.#file === null ? null : { file: this.#file, line: this.#line, offset, quote, variable: this.#variable }
  }

  /** @param pattern sticky */
  #take(pattern: RegExp): string | null {
    pattern.lastIndex = this.#at
    const [found = null] = pattern.exec(this.#text) ?? []
    this.#at += found?.length ?? 0
    return found
  }
}
