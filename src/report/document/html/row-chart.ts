/** Charts with one row for each item: its name, its marks on a common axis, and its result in words. */
import type { Axis } from '../axis.ts'
import { across, dot, percent } from './plot.ts'
import { markup, type Markup } from './markup.ts'

interface ChartRow {
  readonly name: string
  /** The result in words, at the end of the row. */
  readonly result: string
  readonly marks: readonly Markup[]
}

interface RowChart {
  /** For tests. */
  readonly name: string
  readonly axis: Axis
  readonly axisTitle: string
  readonly rows: readonly ChartRow[]
  /** Behind the marks of each row: a reference line, a band. */
  readonly below?: readonly Markup[]
}

const HEIGHT = 36
const MIDDLE = HEIGHT / 2

export function rowChart({ name, axis, axisTitle, rows, below = [] }: RowChart): Markup {
  const grid = axis.ticks.map(({ value }) => {
    return markup`<line class="grid" x1="${across(axis, value)}" x2="${across(axis, value)}" y1="0" y2="${HEIGHT}"/>`
  })
  const ticks = axis.ticks.map(({ value, text }) => {
    return markup`<text class="tick" x="${across(axis, value)}" y="14" text-anchor="middle">${text}</text>`
  })
  const lines = rows.map(
    (row) => markup`<div class="row"><div class="row-name">${row.name}</div>
<div class="row-marks"><svg width="100%" height="${HEIGHT}" role="img" aria-label="${row.name}: ${row.result}">${grid}${below}${row.marks}</svg></div>
<div class="row-result">${row.result}</div></div>
`,
  )
  return markup`<div class="rows" data-chart="${name}">
${lines}<div class="row row-axis"><div class="row-name"></div><div class="row-marks"><svg width="100%" height="20" aria-hidden="true">${ticks}</svg><p class="axis-title">${axisTitle}</p></div><div class="row-result"></div></div>
</div>
`
}

/** From the low end of the axis to the value. */
export function bar(look: string, axis: Axis, value: number, text: string): Markup {
  const width = Math.max(0.3, 100 * axis.place(value)) / 100
  return markup`<g class="point ${look}"><title>${text}</title><rect class="hit" x="0" y="0" width="100%" height="${HEIGHT}"/><rect class="bar" x="0" y="9" width="${percent(width)}" height="18" rx="2"/></g>`
}

/** An interval with its estimate. */
export function interval(
  look: string,
  axis: Axis,
  { low, centre, high }: { readonly low: number; readonly centre: number; readonly high: number },
  text: string,
): Markup {
  return markup`<line class="interval ${look}" x1="${across(axis, low)}" x2="${across(axis, high)}" y1="${MIDDLE}" y2="${MIDDLE}"/>${dot(look, across(axis, centre), MIDDLE, text)}`
}

/** A small mark for a single measurement. @param offset in pixels from the middle, to separate equal values */
export function sample(look: string, axis: Axis, value: number, offset: number, text: string): Markup {
  return markup`<g class="point sample ${look}"><title>${text}</title><circle class="dot" cx="${across(axis, value)}" cy="${MIDDLE + offset}" r="3"/></g>`
}

export function reference(axis: Axis, value: number): Markup {
  return markup`<line class="reference" x1="${across(axis, value)}" x2="${across(axis, value)}" y1="0" y2="${HEIGHT}"/>`
}

export function band(axis: Axis, low: number, high: number): Markup {
  const [from, to] = [axis.place(low), axis.place(high)]
  return markup`<rect class="band" x="${percent(from)}" y="0" width="${percent(to - from)}" height="${HEIGHT}"/>`
}
