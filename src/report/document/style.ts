/** Capabilities of the output. */
export interface Style {
  readonly hasColour: boolean
  readonly hasUnicode: boolean
  /** Characters per line. */
  readonly columns: number
}

const BOLD = '\x1b[1m'
const YELLOW = '\x1b[33m'
const RESET = '\x1b[0m'

export function strong(text: string, style: Style): string {
  return style.hasColour ? `${BOLD}${text}${RESET}` : text
}

/** Yellow; the words have to express the warning too. */
export function warned(text: string, style: Style): string {
  return style.hasColour ? `${YELLOW}${text}${RESET}` : text
}
