import { readProperties, propertyLine } from '../../../config/zoocfg/properties.ts'
import type { Properties } from '../../../config/zoocfg/properties.ts'

/** A setting with the comment lines above it. */
export interface CommentedSetting {
  readonly key: string
  readonly value: string
  /** Lines without `#`. */
  readonly comment: readonly string[]
}

/** The comment above settings that are appended to a file. */
const ADDED = 'Added by zktune recommend'

/**
 * Changes settings in a file, each with its comment above; missing keys are appended. The rest of the text stays the same. For
 * duplicate keys, the last one changes, because ZooKeeper uses that one.
 */
export function commentedText(text: string, settings: readonly CommentedSetting[]): string {
  let result = text
  const added: CommentedSetting[] = []
  for (const setting of settings) {
    const changed = changedInPlace(readProperties(result), setting)
    if (changed === null) added.push(setting)
    else result = changed
  }
  if (added.length === 0) return result
  const lines = added.flatMap(({ key, value, comment }) => ['', ...comment.map(commentLine), propertyLine(key, value)])
  const head = result === '' || /[\r\n]$/.test(result) ? result : `${result}\n`
  return `${head}\n# ${ADDED}\n${lines.slice(1).join('\n')}\n`
}

/** @returns null for a missing key */
function changedInPlace({ text, entries }: Properties, { key, value, comment }: CommentedSetting): string | null {
  const entry = entries.findLast((each) => each.key.trim() === key)
  if (entry === undefined) return null
  let lineStart = entry.start
  while (lineStart > 0 && !'\r\n'.includes(text.charAt(lineStart - 1))) lineStart--
  const before = text.slice(0, lineStart)
  const comments = comment.map((line) => `${commentLine(line)}\n`).join('')
  return `${before}${comments}${propertyLine(key, value)}${text.slice(entry.valueEnd)}`
}

/** Line breaks are replaced; a backslash does not continue a comment. */
function commentLine(line: string): string {
  return `# ${line.replaceAll(/[\r\n]+/g, ' ')}`
}
