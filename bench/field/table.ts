export type Unit = 'bytes' | 'ms' | 'us' | 'count' | 'percent' | 'per-second'

const BYTE_UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB']
const SUFFIXES = { ms: ' ms', us: ' µs', count: '', percent: ' %', 'per-second': '/s' }

export function figureText(value: number | null | undefined, unit: Unit): string {
  if (value === null || value === undefined || Number.isNaN(value)) return '-'
  if (value === Infinity) return 'unlimited'
  const digits = (number: number): string => number.toLocaleString('en-US', { maximumSignificantDigits: 3 })
  if (unit === 'ms' && value >= 1_000) return `${digits(value / 1_000)} s`
  if (unit !== 'bytes') return digits(value) + SUFFIXES[unit]
  const power = Math.min(BYTE_UNITS.length - 1, Math.floor(Math.log2(Math.max(1, value)) / 10))
  return `${digits(value / 1024 ** power)} ${BYTE_UNITS[power]}`
}

export function differenceText(value: number | null | undefined, base: number | undefined): string {
  const percent = Math.round(100 * ((value ?? NaN) / (base ?? NaN) - 1))
  return Number.isFinite(percent) ? `${percent > 0 ? '+' : ''}${percent} %` : '-'
}

/** Markdown with aligned columns. */
export function tableText(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const widths = head.map((title, column) => Math.max(3, title.length, ...rows.map((row) => row[column]?.length ?? 0)))
  return [head, widths.map((width) => '-'.repeat(width)), ...rows]
    .map((row) => `| ${row.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join(' | ')} |`)
    .join('\n')
}
