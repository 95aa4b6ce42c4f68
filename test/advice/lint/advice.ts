/** Follows the advice of lint and of the configuration reader: changes a zoo.cfg as the text after "Fix:" says. */
import { findKnob } from '../../../src/config/catalogue/catalogue.ts'
import { readProperties } from '../../../src/config/zoocfg/properties.ts'
import type { PropertyEntry } from '../../../src/config/zoocfg/properties.ts'

/** The subject of the advice. */
export interface Advised {
  readonly mend: string
  readonly key: string | null
  /** From 1. */
  readonly line: number
}

/** Each changes the text of a zoo.cfg. */
type Edit = (text: string, advised: Advised) => string

const ASSIGNMENT = /(?<![-\w.])(\w[-\w.]*)=([^\s;"]*[^\s;".,:?)])/g
/** A condition that the file does not show, or another place than zoo.cfg. */
const ELSEWHERE =
  /-D\w|JVM|variable|<number>|^Ignore|^For permanent|^The container|^For the first start|^Apache uses line/

/**
 * Every way to follow the advice, as the text of a changed file. "Set a=1, or b=2" is two ways, "Set a=1 and b=2" is one.
 *
 * @returns empty when the advice names no line to write, change or delete
 */
export function followed(text: string, advised: Advised): readonly string[] {
  const sentences = advised.mend.split(/(?<=[.?]) (?=[A-Z])/).filter((sentence) => !ELSEWHERE.test(sentence))
  const parts = sentences.flatMap((sentence) =>
    sentence.split(/(?:, or| or) (?=(?:write|delete|set|lower|add|to) |[\w.]+=)/),
  )
  return parts.flatMap(waysIn).map((way) => way.reduce((changed, edit) => edit(changed, advised), text))
}

/** The ways that a part of a sentence names, each as its edits. */
function waysIn(part: string): readonly (readonly Edit[])[] {
  const named = (pattern: RegExp): readonly string[] =>
    (pattern.exec(part)?.[1] ?? '').split(/,? and |, /).filter((word) => findKnob(word) !== null)
  if (/\b(voters|groups)\b/.test(part)) return []
  const given = [...part.matchAll(ASSIGNMENT)].map(([, key = '', value = '']) => write(key, value))
  // A setting without a value names a file or folder of the user.
  const paths = (part.match(/(?<![-\w.])[\w.]+\w(?![\w=])/g) ?? []).filter((word) => findKnob(word)?.type === 'path')
  const isSet = given.length > 0 || /^(?:Set|Add) /.test(part)
  const written = [...given, ...(isSet ? paths.map((key) => write(key, `/srv/${key}`)) : [])]
  const [, address = '', client = ''] = /\bwrite (;\S+) instead of (;\S+) in the server lines/i.exec(part) ?? []
  if (client !== '') {
    return [[(text) => text.replaceAll(client, address), ...written]]
  }
  const deleted = named(/\bdelete ((?:[\w.]+\w,? )*(?:and )?[\w.]+\w)/i).map(deleteKey)
  if (/\breplace the line with/i.test(part)) return [[deleteHere, ...written]]
  if (/\bdelete (the|this) line\b/i.test(part)) return [[deleteHere]]
  if (/\bdelete \w+=/i.test(part)) return [[deleteKey(/delete (\w+)=/i.exec(part)?.[1] ?? '')]]
  if (/\bdelete the (group and )?weight(\.N)? lines/i.test(part))
    return [[(text) => without(text, /^(group|weight)\./)]]
  if (/port to the end of each server line/.test(part)) {
    return [[...deleted, (text) => text.replaceAll(/^(server\.\d+=[^;\n]+)$/gm, '$1;2181')]]
  }
  if (deleted.length + written.length > 0) return [[...deleted, ...written]]
  const [, limited = '', least = ''] =
    /(?:set|raise|lower) ([\w.]+) (?:\([^)]*\) )?to (?:at least )?(-?\d+)/i.exec(part) ?? []
  if (findKnob(limited) !== null) return [[write(limited, least)]]
  const [, figure, other] =
    /\b(?:use|set it to)(?: a port from)? (-?\d[\d.]*)(?: to (\d+))?(?: or (?:more|less)| ticks| \(|,|\.?$)/i.exec(
      part,
    ) ?? []
  const figures = [figure, other].filter((value) => value !== undefined)
  if (figures.length > 0) return figures.map((value) => [setHere(value)])
  const [, renamed = ''] = /(?:Did you mean "|Write |Use )([\w.-]*\w)(?:"\?|[.,]|$)/.exec(part) ?? []
  if (findKnob(renamed) !== null || /^server\.\d+$/.test(renamed)) return [[renameHere(renamed)]]
  const words = /^(?:Write|Use) ([\w-]+) or ([\w-]+)(?:\.|,|$)/.exec(part)?.slice(1) ?? []
  return words.map((word) => [setHere(word)])
}

function write(key: string, value: string): Edit {
  return (text, advised) => {
    const { entries } = readProperties(text)
    const entry = advised.key === key ? here(text, advised) : entries.findLast((each) => each.key === key)
    return entry === undefined ? `${text.trimEnd()}\n${key}=${value}\n` : replaced(text, entry, `${key}=${value}`)
  }
}

function deleteKey(key: string): Edit {
  return (text) => without(text, new RegExp(`^${key.replaceAll('.', '\\.')}$`))
}

function deleteHere(text: string, advised: Advised): string {
  const entry = here(text, advised)
  return entry === undefined ? text : replaced(text, entry, '')
}

function renameHere(key: string): Edit {
  return (text, advised) => {
    const entry = here(text, advised)
    return entry === undefined ? text : replaced(text, entry, `${key}=${entry.value}`)
  }
}

/** Sets the value, or the role of a server line. */
function setHere(value: string): Edit {
  return (text, advised) => {
    const entry = here(text, advised)
    if (entry === undefined) return text
    const [host = '', quorum = '', election = ''] = entry.value.split(':')
    const isRole = /^(participant|observer)$/.test(value) && entry.key.startsWith('server.')
    return replaced(text, entry, `${entry.key}=${isRole ? `${host}:${quorum}:${election}:${value}` : value}`)
  }
}

function here(text: string, { key, line }: Advised): PropertyEntry | undefined {
  return readProperties(text).entries.find((each) => each.line === line && (key === null || each.key === key))
}

function without(text: string, key: RegExp): string {
  const gone = readProperties(text).entries.filter((each) => key.test(each.key))
  return gone.reverse().reduce((rest, entry) => replaced(rest, entry, ''), text)
}

function replaced(text: string, { start, valueEnd }: PropertyEntry, line: string): string {
  return text.slice(0, start) + line + text.slice(valueEnd)
}
