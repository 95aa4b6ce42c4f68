/** Several runs on one page: beside each other, or as a history of each workload. */
import type { BenchResult, HeadlineFigure } from '../../harness/measure/bench-result.ts'
import { counted, grouped, milliseconds, percent } from '../../base/text/numbers.ts'
import { subjectText, titleText } from '../bench/bench-summary.ts'
import { plannedLoadText } from '../config/plan-text.ts'
import type { Style } from '../document/style.ts'
import { linearAxis, type Axis } from '../document/axis.ts'
import { documentText, figure, section, tableMarkup, type PageAssets } from '../document/html/document.ts'
import { markup, NOTHING, type Markup } from '../document/html/markup.ts'
import { plot } from '../document/html/plot.ts'
import { interval, rowChart, bar } from '../document/html/row-chart.ts'

const STYLE: Style = { hasColour: false, hasUnicode: true, columns: 1_000 }

interface NamedRun {
  /** Folder or file. */
  readonly path: string
  readonly result: BenchResult
}

interface Measure {
  readonly name: string
  readonly title: string
  readonly unit: 'ops/s' | 'us'
  readonly metric: string
  readonly shownUnit: string
  readonly text: (value: number) => string
}

const MEASURES: readonly Measure[] = [
  {
    name: 'throughput',
    title: 'Throughput',
    unit: 'ops/s',
    metric: 'all.opsPerSecond',
    shownUnit: 'ops/s',
    text: grouped,
  },
  { name: 'p50', title: 'Median latency', unit: 'us', metric: 'all.p50', shownUnit: 'ms', text: milliseconds },
  { name: 'p99', title: 'p99 latency', unit: 'us', metric: 'all.p99', shownUnit: 'ms', text: milliseconds },
]

/** Runs beside each other, in the given order. */
export function runsPage(runs: readonly NamedRun[], assets: PageAssets): string {
  const rates = runs.flatMap((run) => {
    const value = figureOf(run, MEASURES[0])?.value ?? null
    return value === null ? [] : [{ run, value }]
  })
  const best = rates.toSorted((one, other) => other.value - one.value)[0]
  return documentText(
    {
      subject: `${counted(runs.length, 'run')} beside each other`,
      title:
        best === undefined
          ? 'No run has a throughput'
          : `Highest throughput: ${grouped(best.value)} ops/s with ${nameOf(best.run, runs)}`,
      version: null,
      data: null,
      sections: [
        markup`<p>The runs were measured at different times, so other changes on the machine can explain a difference. <code>zktune compare</code> measures in pairs.</p>`,
        section(
          'Evidence',
          MEASURES.map((measure) => besideChart(measure, runs)),
        ),
        section('How they were measured', [runsTable(runs)]),
      ],
    },
    assets,
  )
}

/** The runs of each workload and configuration over time, oldest first. */
export function historyPage(parent: string, runs: readonly NamedRun[], assets: PageAssets): string {
  const titles = [...new Set(runs.map(groupOf))]
  const groups = titles
    .map((title) => [title, runs.filter((run) => groupOf(run) === title)] as const)
    .toSorted(([, one], [, other]) => other.length - one.length)
  const repeated = groups.filter(([, all]) => all.length > 1)
  return documentText(
    {
      subject: parent,
      title:
        runs.length === 0
          ? 'No saved runs'
          : `${counted(runs.length, 'saved run')} of ${counted(groups.length, 'workload')}`,
      version: null,
      data: null,
      sections: [
        ...repeated.map(([title, all], index) =>
          section(title, [
            historyChart(MEASURES[0], all, `history-${index + 1}-throughput`),
            historyChart(MEASURES[2], all, `history-${index + 1}-p99`),
          ]),
        ),
        section('All runs', [runs.length === 0 ? NOTHING : runsTable(runs)]),
      ],
    },
    assets,
  )
}

/** Runs of one configuration with the same load. */
function groupOf({ result }: NamedRun): string {
  return `${titleText(result, STYLE)} · ${plannedLoadText(result.plan.load)}`
}

function besideChart(measure: Measure, runs: readonly NamedRun[]): Markup {
  const known = runs.flatMap((run) => {
    const own = figureOf(run, measure)
    return own === null || own.value === null ? [] : [{ run, ...own, value: own.value }]
  })
  if (known.length === 0) return NOTHING
  const axis = linearAxis(Math.max(...known.map(({ value, high }) => high ?? value)), axisText(measure))
  const values = known.map(({ value }) => value)
  return figure(
    `${measure.title}: ${measure.text(Math.min(...values))} to ${measure.text(Math.max(...values))} ${measure.shownUnit}`,
    'Each run at the load in its headline; an interval where a run has several ensembles.',
    rowChart({
      name: measure.name,
      axis,
      axisTitle: `${measure.title} (${measure.shownUnit})`,
      rows: known.map(({ run, value, low, high, phase }) => {
        const result = `${measure.text(value)} ${measure.shownUnit}`
        const name = nameOf(run, runs)
        const text = `${name}: ${result}, ${phase}`
        const mark =
          low === null || high === null
            ? bar('series-1', axis, value, text)
            : interval('series-1', axis, { low, centre: value, high }, text)
        return { name, result, marks: [mark] }
      }),
    }),
  )
}

function historyChart(measure: Measure | undefined, runs: readonly NamedRun[], name: string): Markup {
  const known = runs.flatMap((run) => {
    const value = figureOf(run, measure)?.value ?? null
    return value === null ? [] : [{ startedAt: run.result.startedAt, value }]
  })
  const [last, before] = [known.at(-1), known.at(-2)]
  if (measure === undefined || last === undefined || before === undefined) return NOTHING
  const x = orderAxis(known.map(({ startedAt }) => dateText(startedAt)))
  const y = linearAxis(Math.max(...known.map(({ value }) => value)), axisText(measure))
  const change = last.value / before.value - 1
  const changed = `${change < 0 ? '−' : '+'}${percent(Math.abs(change), 2)}`
  return figure(
    `${measure.title} of the latest run: ${measure.text(last.value)} ${measure.shownUnit} (${changed} since the run before)`,
    'One point for each run, oldest first.',
    plot({
      name,
      label: `${measure.title} over time`,
      x,
      y,
      xTitle: 'Start of the run (UTC)',
      yTitle: `${measure.title} (${measure.shownUnit})`,
      lines: [
        {
          look: 'series-1',
          points: known.map(({ startedAt, value }, index) => ({
            x: index,
            y: value,
            text: `${dateText(startedAt)}: ${measure.text(value)} ${measure.shownUnit}`,
          })),
        },
      ],
    }),
  )
}

/** Runs at equal distances; only the first and the last have a label. */
function orderAxis(names: readonly string[]): Axis {
  const last = Math.max(1, names.length - 1)
  return {
    place: (index) => index / last,
    ticks: [0, last].map((value) => ({ value, text: names[value]?.slice(0, 10) ?? '' })),
  }
}

function runsTable(runs: readonly NamedRun[]): Markup {
  const rows = runs.map((run) => [
    dateText(run.result.startedAt),
    titleText(run.result, STYLE),
    ...MEASURES.map((measure) => {
      const value = figureOf(run, measure)?.value ?? null
      return value === null ? '-' : measure.text(value)
    }),
    run.path,
  ])
  const head = ['start (UTC)', 'configuration', 'ops/s', 'p50 ms', 'p99 ms', 'saved in']
  return tableMarkup({ head, rows, numeric: [2, 3, 4] })
}

/** The configuration, with the start time when several runs have the same. */
function nameOf({ result }: NamedRun, runs: readonly NamedRun[]): string {
  const subject = subjectText(result)
  const isAlone = runs.filter((run) => subjectText(run.result) === subject).length === 1
  return isAlone ? subject : `${subject}, ${dateText(result.startedAt)}`
}

function figureOf({ result }: NamedRun, measure: Measure | undefined): HeadlineFigure | null {
  return result.headline.find(({ unit, metric }) => unit === measure?.unit && metric === measure.metric) ?? null
}

function axisText({ unit }: Measure): (value: number) => string {
  return (value) => (unit === 'us' ? value / 1_000 : value).toLocaleString('en-US', { maximumSignificantDigits: 3 })
}

/** `2026-12-18 04:37:12` */
function dateText(iso: string): string {
  return iso.slice(0, 19).replace('T', ' ')
}
