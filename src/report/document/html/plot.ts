/**
 * Static charts as SVG. Positions across are percentages, so a chart fits every screen and its texts keep their size. The labels of the axes
 * are outside of the SVG's own area, in the margin that the style sheet leaves.
 */
import type { Axis } from '../axis.ts'
import { markup, type Markup } from './markup.ts'

interface PlotPoint {
  readonly x: number
  readonly y: number
  /** The numbers for people, shown on hover and with the arrow keys. */
  readonly text: string
}

export interface PlotLine {
  /** Class for colour: `series-1`, `step-3`. */
  readonly look: string
  readonly points: readonly PlotPoint[]
}

interface Plot {
  /** For tests and for screen readers. */
  readonly name: string
  readonly label: string
  readonly x: Axis
  readonly y: Axis
  readonly xTitle: string
  readonly yTitle: string
  /** Drawn below the lines. */
  readonly below?: readonly Markup[]
  readonly lines: readonly PlotLine[]
}

const HEIGHT = 240
/** Characters of a label that fits beside the end of an axis. */
const LABEL_MAX = 7

export function plot({ name, label, x, y, xTitle, yTitle, below = [], lines }: Plot): Markup {
  const grid = y.ticks.map(({ value, text }) => {
    const at = topOf(y, value)
    return markup`<line class="grid" x1="0" x2="100%" y1="${at}" y2="${at}"/><text class="tick" x="-8" y="${at}" dy="4" text-anchor="end">${text}</text>`
  })
  const marks = x.ticks.map(({ value, text }) => {
    return markup`<text class="tick" x="${across(x, value)}" y="${HEIGHT + 18}" text-anchor="${anchorOf(text, x.place(value))}">${text}</text>`
  })
  return markup`<div class="plot" data-chart="${name}">
<p class="axis-title">${yTitle}</p>
<svg width="100%" height="${HEIGHT}" role="img" aria-label="${label}">
${grid}<line class="axis" x1="0" x2="100%" y1="${HEIGHT}" y2="${HEIGHT}"/>${marks}
${below}
${lines.map(({ look, points }) => curve(look, points, x, y))}
${lines.map(({ look, points }) => points.map((point) => dot(look, across(x, point.x), topOf(y, point.y), point.text)))}
</svg>
<p class="axis-title below">${xTitle}</p>
</div>
`
}

/** A long label at an end of the axis stays inside of the chart. */
function anchorOf(text: string, place: number): string {
  if (text.length <= LABEL_MAX || (place > 0 && place < 1)) return 'middle'
  return place === 0 ? 'start' : 'end'
}

/** A line through points, without marks. */
export function curve(look: string, points: readonly Pick<PlotPoint, 'x' | 'y'>[], x: Axis, y: Axis): Markup {
  const parts = points.slice(1).map((point, index) => {
    const before = points[index] ?? point
    return markup`<line x1="${across(x, before.x)}" y1="${topOf(y, before.y)}" x2="${across(x, point.x)}" y2="${topOf(y, point.y)}"/>`
  })
  return markup`<g class="curve ${look}">${parts}</g>`
}

/** A vertical line with its meaning at the top. */
export function marker(text: string, at: number, x: Axis): Markup {
  const place = x.place(at)
  const anchor = place > 0.5 ? 'end' : 'start'
  return markup`<line class="marker" x1="${percent(place)}" x2="${percent(place)}" y1="0" y2="${HEIGHT}"/><text class="marker-text" x="${percent(place)}" dx="${anchor === 'end' ? -6 : 6}" y="12" text-anchor="${anchor}">${text}</text>`
}

/** A point with its numbers; the larger invisible circle makes it easy to hit. */
export function dot(look: string, x: string, y: number, text: string): Markup {
  return markup`<g class="point ${look}"><title>${text}</title><circle class="hit" cx="${x}" cy="${y}" r="12"/><circle class="dot" cx="${x}" cy="${y}" r="4.5"/></g>`
}

/** The meaning of each colour. */
export function legend(entries: readonly { readonly look: string; readonly text: string }[]): Markup {
  return markup`<ul class="legend">${entries.map(({ look, text }) => markup`<li class="${look}">${text}</li>`)}</ul>`
}

export function across(axis: Axis, value: number): string {
  return percent(axis.place(value))
}

export function percent(share: number): string {
  return `${Number((100 * share).toFixed(2))}%`
}

function topOf(axis: Axis, value: number): number {
  return Number((HEIGHT * (1 - axis.place(value))).toFixed(1))
}
