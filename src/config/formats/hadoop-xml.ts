/** Reads Hadoop's configuration files: `<configuration><property><name>…</name><value>…</value></property>`. */
import type { Place } from './container.ts'

export interface XmlProperty {
  readonly name: string
  readonly value: string
  readonly place: Place
}

/** Stand for `<`, `>` and `&` from CDATA sections, so that these are not read as markup. */
const HIDDEN: readonly (readonly [character: string, hidden: string])[] = [
  ['<', '\ue000'],
  ['>', '\ue001'],
  ['&', '\ue002'],
]
const ENTITIES: ReadonlyMap<string, string> = new Map([
  ['lt', '<'],
  ['gt', '>'],
  ['amp', '&'],
  ['quot', '"'],
  ['apos', "'"],
])

/** @returns the properties in their order, without comments */
export function readHadoopXml(text: string): readonly XmlProperty[] {
  // Same length as the text, so that offsets stay valid.
  const markup = text.replaceAll(/<!--[\s\S]*?-->|<!\[CDATA\[([\s\S]*?)\]\]>/g, (whole, content?: string) =>
    content === undefined ? whole.replaceAll(/[^\r\n]/g, ' ') : `         ${hidden(content)}   `,
  )
  const starts = [0, ...[...markup.matchAll(/\r\n|\n|\r/g)].map((match) => match.index + match[0].length)]
  const placeAt = (offset: number): Place => {
    const line = starts.findLastIndex((start) => start <= offset)
    return { line: line + 1, column: offset - (starts[line] ?? 0) + 1 }
  }
  const found: XmlProperty[] = []
  for (const match of markup.matchAll(/<property\b([^>]*?)(?:\/>|>([\s\S]*?)<\/property\s*>)/g)) {
    const [, attributes = '', content = ''] = match
    const name = partOf(content, attributes, 'name')
    if (name === null) continue
    found.push({
      name: name.trim(),
      value: (partOf(content, attributes, 'value') ?? '').trim(),
      place: placeAt(match.index),
    })
  }
  return found
}

/** The name of the first element; null if there is none. */
export function rootElement(text: string): string | null {
  return /<([A-Za-z][\w:.-]*)/.exec(text.replaceAll(/<!--[\s\S]*?-->|<\?[\s\S]*?\?>|<![^>]*>/g, ''))?.[1] ?? null
}

/** From an element, or from an attribute as Hadoop 3 allows. */
function partOf(content: string, attributes: string, part: 'name' | 'value'): string | null {
  const [, inside] = new RegExp(`<${part}\\b[^>]*>([\\s\\S]*?)</${part}\\s*>`).exec(content) ?? []
  const [, , attribute] = new RegExp(`\\b${part}\\s*=\\s*(["'])([\\s\\S]*?)\\1`).exec(attributes) ?? []
  const written = inside ?? attribute
  return written === undefined ? null : shown(withEntities(written))
}

function withEntities(text: string): string {
  return text.replaceAll(
    /&(?:#x([\da-f]+)|#(\d+)|(\w+));/gi,
    (whole, hex?: string, decimal?: string, name?: string) => {
      const code = hex === undefined ? Number(decimal) : Number.parseInt(hex, 16)
      if (name !== undefined) return ENTITIES.get(name) ?? whole
      return code <= 0x10ffff ? String.fromCodePoint(code) : whole
    },
  )
}

function hidden(text: string): string {
  return HIDDEN.reduce((result, [character, stand]) => result.replaceAll(character, stand), text)
}

function shown(text: string): string {
  return HIDDEN.reduce((result, [character, stand]) => result.replaceAll(stand, character), text)
}
