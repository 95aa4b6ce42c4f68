import Table from 'cli-table3'

import type { Style } from '../style.ts'

export interface TableColumn {
  readonly title: string
  readonly align: 'left' | 'right'
  /** The column with the lowest number is dropped first when the terminal is too narrow; absent: never dropped. */
  readonly keep?: number | undefined
}

/** cli-table3 without borders, two spaces between columns: the output can be copied as text. */
const NO_BOX = {
  top: '',
  'top-mid': '',
  'top-left': '',
  'top-right': '',
  mid: '',
  'mid-mid': '',
  'left-mid': '',
  'right-mid': '',
  bottom: '',
  'bottom-mid': '',
  'bottom-left': '',
  'bottom-right': '',
  left: '',
  right: '',
  middle: '  ',
} as const

/** A head, a rule and the rows; without a newline at the end. */
export function plainTable(
  columns: readonly TableColumn[],
  rows: readonly (readonly string[])[],
  style: Style,
): string {
  const table = new Table({
    head: columns.map(({ title }) => title),
    colAligns: columns.map(({ align }) => align),
    chars: NO_BOX,
    style: { head: [], border: [], 'padding-left': 0, 'padding-right': 0 },
  })
  for (const row of rows) table.push([...row])
  const lines = table.toString().split('\n')
  const width = Math.max(...lines.map((line) => line.length))
  const [head = '', ...body] = lines.map((line) => line.trimEnd())
  return [head, (style.hasUnicode ? '─' : '-').repeat(width), ...body].join('\n')
}

/** As `plainTable`, without the columns that do not fit: a table with wrapped lines is unreadable. */
export function narrowedTable(
  columns: readonly TableColumn[],
  rows: readonly (readonly string[])[],
  style: Style,
): string {
  const text = plainTable(columns, rows, style)
  const least = Math.min(...columns.map(({ keep }) => keep ?? Infinity))
  if (least === Infinity || widthOf(text) <= style.columns) return text
  const stays = columns.map(({ keep }) => keep !== least)
  return narrowedTable(
    columns.filter((_, at) => stays[at]),
    rows.map((row) => row.filter((_, at) => stays[at])),
    style,
  )
}

function widthOf(text: string): number {
  return Math.max(...text.split('\n').map((line) => line.length))
}
