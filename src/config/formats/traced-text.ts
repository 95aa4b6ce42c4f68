/** A value that is put together from places in the user's files, and that remembers them. */

export interface TextPiece {
  /** For an unknown piece: what the file has, such as `$HEAP`. */
  readonly text: string
  /** Null: the start script has it. */
  readonly origin: Origin | null
  /** Null: the piece is certain. */
  readonly doubt: Doubt | null
}

export interface Origin {
  readonly file: string
  /** From 1. */
  readonly line: number
  /** The start of the piece in the decoded text of the file; null: the file spells it in another way. */
  readonly offset: number | null
  /** The quote around the piece; empty: none. */
  readonly quote: string
  /** The variable that the file assigns it to; null: none. */
  readonly variable: string | null
}

interface Doubt {
  /** `text`: the piece can be any text. `presence`: the value has this text, or nothing. */
  readonly about: 'text' | 'presence'
  /** A clause. */
  readonly why: string
}

export type TracedText = readonly TextPiece[]

export const BLANK: TextPiece = { text: ' ', origin: null, doubt: null }

/** Stands for the result of an expression of a template. */
export const PLACEHOLDER = '\ue010'
/** The same for people. */
export const PLACEHOLDER_TEXT = '{{…}}'
export const BY_TEMPLATE = 'the template uses placeholders'
/** Stands for a blank at which a value is not split. */
export const KEPT_BLANK = '\ue011'

export function tracedValue(text: string, origin: Origin | null): TracedText {
  if (!text.includes(PLACEHOLDER)) return [{ text, origin, doubt: null }]
  const place = origin === null ? null : { ...origin, offset: null }
  const unknown: TextPiece = { text: PLACEHOLDER_TEXT, origin: place, doubt: { about: 'text', why: BY_TEMPLATE } }
  return text
    .split(PLACEHOLDER)
    .flatMap((part) => [unknown, { text: part, origin: place, doubt: null }])
    .slice(1)
}

export function plainText(traced: TracedText): string {
  return traced
    .map(({ text }) => text)
    .join('')
    .replaceAll(KEPT_BLANK, ' ')
}

/** The reason why the text is unknown; null if it is known. */
export function whyUnknown(traced: TracedText): string | null {
  return traced.find(({ doubt }) => doubt !== null)?.doubt?.why ?? null
}

/** The same text for a value that has it only under a condition. */
export function perhaps(traced: TracedText, why: string): TracedText {
  const doubt = { about: 'presence', why } as const
  return traced.map((piece) => ({ ...piece, doubt: piece.doubt ?? doubt }))
}

/** True if all of the text, except for blanks, is there only under a condition. */
export function mayBeEmpty(traced: TracedText): boolean {
  return traced.every(({ text, doubt }) => (doubt === null ? text.trim() === '' : doubt.about === 'presence'))
}

/** Splits at blanks, tabs and line feeds, as the shell splits a variable without quotes. Quotes in the value are ordinary characters. */
export function tracedWords(traced: TracedText): readonly TracedText[] {
  const words: TextPiece[][] = [[]]
  /** The last word with certain text that no certain blank has ended, and the doubt about the blank after it. */
  let open: { readonly word: TextPiece[]; blank: Doubt | null } | null = null
  for (const piece of traced) {
    if (piece.doubt?.about === 'text') {
      words.at(-1)?.push(piece)
      continue
    }
    for (const { 0: text, index } of piece.text.matchAll(/[ \t\n]+|[^ \t\n]+/g)) {
      const word = words.at(-1) ?? []
      if (/^[ \t\n]/.test(text)) {
        words.push([])
        if (piece.doubt === null) open = null
        else if (open !== null) open.blank = piece.doubt
        continue
      }
      word.push(partOf(piece, index, index + text.length))
      // Without the blanks between them, this text continues the open word.
      if (open !== null && open.blank !== null && open.blank !== piece.doubt) {
        const mark = { text: '', origin: null, doubt: open.blank }
        open.word.push(mark)
        word.push(mark)
        open = null
      }
      if (piece.doubt === null) open = { word, blank: null }
    }
  }
  return words.filter((word) => word.length > 0)
}

function partOf(piece: TextPiece, start: number, end = piece.text.length): TextPiece {
  const { origin } = piece
  const moved = origin === null || origin.offset === null ? origin : { ...origin, offset: origin.offset + start }
  return { ...piece, text: piece.text.slice(start, end), origin: moved }
}
