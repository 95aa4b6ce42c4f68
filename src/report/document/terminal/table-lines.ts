import Table from 'cli-table3'

import type { Column } from '../document.ts'
import type { Style } from '../style.ts'

/** cli-table3 without borders, two spaces between columns: the output can be copied as text. */
const BORDERS =
  'top top-mid top-left top-right mid mid-mid left-mid right-mid bottom bottom-mid bottom-left bottom-right left right'
const NO_BOX = { ...Object.fromEntries(BORDERS.split(' ').map((name) => [name, ''])), middle: '  ' }

/** A head, a rule and the rows, without the columns that may go and do not fit: a table with wrapped lines is unreadable. */
export function tableLines(
  columns: readonly Column[],
  rows: readonly (readonly string[])[],
  style: Style,
): readonly string[] {
  const table = new Table({
    head: columns.map(({ title }) => title),
    colAligns: columns.map(({ align }) => align),
    chars: NO_BOX,
    style: { head: [], border: [], 'padding-left': 0, 'padding-right': 0 },
  })
  for (const row of rows) table.push([...row])
  const [head = '', ...body] = table.toString().split('\n')
  const least = Math.min(...columns.map(({ keep }) => keep ?? Infinity))
  if (least === Infinity || head.length <= style.columns) {
    return [head, (style.hasUnicode ? '─' : '-').repeat(head.length), ...body].map((line) => line.trimEnd())
  }
  const stays = (_: unknown, at: number): boolean => columns[at]?.keep !== least
  return tableLines(
    columns.filter(stays),
    rows.map((row) => row.filter(stays)),
    style,
  )
}
