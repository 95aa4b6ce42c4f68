import { wrapped } from '../../base/text/wrap.ts'
import type { Environment } from '../../library/call/caller.ts'

/** The capabilities of stdout or stderr. */
export interface Terminal {
  /** A terminal on which a line can be redrawn. */
  readonly isInteractive: boolean
  readonly hasColour: boolean
  /** False: print ASCII instead of box drawing and `µ`. */
  readonly hasUnicode: boolean
  /** Characters in a line. */
  readonly columns: number
  /** False: `columns` is only the default. */
  readonly hasWidth?: boolean
}

const COLUMNS_DEFAULT = 80

/**
 * Follows NO_COLOR (no-color.org), FORCE_COLOR, TERM=dumb and CI, as clig.dev recommends. NO_COLOR wins over
 * FORCE_COLOR, because plain text is always readable.
 */
export function terminalOf(
  stream: { readonly isTTY?: boolean; readonly columns?: number },
  environment: Environment,
): Terminal {
  const isDumb = environment['TERM'] === 'dumb'
  const isTty = stream.isTTY === true
  const isInCi = isSet(environment['CI']) && environment['CI'] !== 'false'
  const columns = columnsOf(isTty ? stream.columns : undefined, environment)
  return {
    isInteractive: isTty && !isDumb && !isInCi,
    hasColour: hasColour(isTty && !isDumb, environment),
    hasUnicode: !isDumb && isUtf8Locale(environment),
    columns: columns ?? COLUMNS_DEFAULT,
    hasWidth: columns !== null,
  }
}

/** Quoted words and commands, which must stay on one line to be pasted. */
const PASTED = /`[^`]*`|(?<=\s)'[^']*'|(?<=[:.] |^)(?:zktune|sudo|npm) .*/g

/** A note or an error in lines that end at words. A log keeps each on one line, for `grep`. */
export function wrappedMessage(text: string, { isInteractive, columns }: Terminal): string {
  if (!isInteractive) return text
  return text.replaceAll(/^\S.*/gm, (line) => {
    const joined = line.replaceAll(PASTED, (words) => words.replaceAll(' ', '\0'))
    return wrapped(joined, columns).join('\n').replaceAll('\0', ' ')
  })
}

/** COLUMNS (POSIX) applies when there is no terminal, for example with a pager. */
function columnsOf(ofTerminal: number | undefined, environment: Environment): number | null {
  if (ofTerminal !== undefined && ofTerminal > 0) return ofTerminal
  const wanted = Number(environment['COLUMNS'])
  return Number.isSafeInteger(wanted) && wanted > 0 ? wanted : null
}

function hasColour(byDefault: boolean, environment: Environment): boolean {
  if (isSet(environment['NO_COLOR'])) return false
  const forced = environment['FORCE_COLOR']
  if (forced !== undefined) return forced !== '0' && forced !== 'false'
  return byDefault
}

/** The first variable that is set and not empty decides, as in setlocale(3). */
function isUtf8Locale(environment: Environment): boolean {
  const locale = [environment['LC_ALL'], environment['LC_CTYPE'], environment['LANG']].find(isSet)
  return locale !== undefined && /utf-?8/i.test(locale)
}

function isSet(value: string | undefined): value is string {
  return value !== undefined && value !== ''
}
