/** The parts of a Markdown page. */

type Alignment = 'left' | 'right'

/** The non-empty parts with an empty line between them; ends with a newline. */
export function page(parts: readonly string[]): string {
  return `${parts.filter((part) => part !== '').join('\n\n')}\n`
}

/** A heading with its body; '' when the body is empty. */
export function section(title: string, body: string): string {
  return body === '' ? '' : `## ${title}\n\n${body}`
}

/** @param alignments one for each column; absent: all left */
export function markdownTable(
  head: readonly string[],
  rows: readonly (readonly string[])[],
  alignments: readonly Alignment[] = [],
): string {
  const line = (cells: readonly string[]): string => `| ${cells.map(escaped).join(' | ')} |`
  const rule = head.map((_, column) => (alignments[column] === 'right' ? '---:' : '---'))
  return [line(head), `| ${rule.join(' | ')} |`, ...rows.map(line)].join('\n')
}

/** Text that stays text: `|` would end a table cell, and `<` outside of code would start an HTML tag. */
export function escaped(text: string): string {
  const withoutTags = text.replaceAll(/(`[^`]*`)|</g, (_, codeSpan?: string) => codeSpan ?? '&lt;')
  return withoutTags.replaceAll('|', '\\|').replaceAll('\n', ' ')
}

/** The value as code; `none` for ''. */
export function code(text: string): string {
  return text === '' ? 'none' : `\`${text}\``
}
