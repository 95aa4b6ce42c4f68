/**
 * The text form of DIGEST-MD5 messages: `name=value` or `name="value"`, separated by commas. One character stands for
 * one byte. Source: RFC 2831, section 7.
 */

/** Names in lower case. A directive that occurs more than once has more than one value. */
export type Directives = ReadonlyMap<string, readonly string[]>

const DIRECTIVE = /[\s,]*([^\s,="]+)\s*=\s*(?:"((?:[^"\\]|\\[^])*)"|([^\s,"]*))\s*(?=,|$)/y

/** @returns null if the text does not follow the syntax */
export function readDirectives(text: string): Directives | null {
  const directives = new Map<string, string[]>()
  let position = 0
  while (/[^\s,]/.test(text.slice(position))) {
    DIRECTIVE.lastIndex = position
    const match = DIRECTIVE.exec(text)
    if (match === null) return null
    const [, name = '', quoted, plain = ''] = match
    const values = directives.get(name.toLowerCase())
    const value = quoted?.replace(/\\([^])/g, '$1') ?? plain
    if (values === undefined) directives.set(name.toLowerCase(), [value])
    else values.push(value)
    position = DIRECTIVE.lastIndex
  }
  return directives
}

/** @returns null if the directive is absent or occurs more than once */
export function onlyValue(directives: Directives, name: string): string | null {
  const values = directives.get(name) ?? []
  return values.length === 1 ? (values[0] ?? null) : null
}

export function quoted(value: string): string {
  return `"${value.replace(/["\\]/g, '\\$&')}"`
}
