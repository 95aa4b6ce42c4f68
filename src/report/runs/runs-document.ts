/** Several runs on one page: beside each other, or as a history of each workload. */
import type { BenchResult, HeadlineFigure } from '../../harness/measure/bench-result.ts'
import { counted, grouped, milliseconds, percent } from '../../base/text/numbers.ts'
import { subjectText, titleText } from '../bench/bench-summary.ts'
import { plannedLoadText } from '../config/plan-document.ts'
import { linearAxis, tickText, type Axis } from '../document/axis.ts'
import { UNPAIRED } from '../bench/bench-export.ts'
import { plot } from '../document/chart.ts'
import { chart, right, section, table, type Document } from '../document/document.ts'

interface NamedRun {
  /** Folder or file. */
  readonly path: string
  readonly result: BenchResult
}

const THROUGHPUT = { name: 'throughput', title: 'Throughput', metric: 'all.opsPerSecond', unit: 'ops/s', text: grouped }
const P50 = { name: 'p50', title: 'Median latency', metric: 'all.p50', unit: 'ms', text: milliseconds }
const P99 = { ...P50, name: 'p99', title: 'p99 latency', metric: 'all.p99' }
const MEASURES: readonly Measure[] = [THROUGHPUT, P50, P99]

type Measure = Readonly<typeof THROUGHPUT>

/** Runs beside each other, in the given order. */
export function runsDocument(runs: readonly NamedRun[]): Document {
  const rates = runs.flatMap((run) => {
    const value = figureOf(run, THROUGHPUT)?.value ?? null
    return value === null ? [] : [{ run, value }]
  })
  const best = rates.toSorted((one, other) => other.value - one.value)[0]
  const answer =
    best === undefined
      ? 'No run has a throughput'
      : `Highest throughput: ${grouped(best.value)} ops/s with ${nameOf(best.run, runs)}`
  return [
    { kind: 'title', subject: `${counted(runs.length, 'run')} beside each other`, answer },
    UNPAIRED,
    section(
      'Evidence',
      MEASURES.map((measure) => besideChart(measure, runs)),
    ),
    section('How they were measured', runsTable(runs)),
  ]
}

/** The runs of each workload and configuration over time, oldest first. */
export function historyDocument(parent: string, runs: readonly NamedRun[]): Document {
  const titles = [...new Set(runs.map(groupOf))]
  const groups = titles
    .map((title) => [title, runs.filter((run) => groupOf(run) === title)] as const)
    .toSorted(([, one], [, other]) => other.length - one.length)
  const repeated = groups.filter(([, all]) => all.length > 1)
  const answer =
    runs.length === 0
      ? 'No saved runs'
      : `${counted(runs.length, 'saved run')} of ${counted(groups.length, 'workload')}`
  return [
    { kind: 'title', subject: parent, answer },
    repeated.map(([title, all], index) =>
      section(
        title,
        historyChart(THROUGHPUT, all, `history-${index + 1}-throughput`),
        historyChart(P99, all, `history-${index + 1}-p99`),
      ),
    ),
    section('All runs', runsTable(runs)),
  ]
}

/** Runs of one configuration with the same load. */
function groupOf({ result }: NamedRun): string {
  return `${titleText(result)} · ${plannedLoadText(result.plan.load)}`
}

function besideChart(measure: Measure, runs: readonly NamedRun[]): Document {
  const known = runs.flatMap((run) => {
    const own = figureOf(run, measure)
    return own === null || own.value === null ? [] : [{ run, ...own, value: own.value }]
  })
  if (known.length === 0) return null
  const axis = linearAxis(Math.max(...known.map(({ value, high }) => high ?? value)), axisText(measure))
  const values = known.map(({ value }) => value)
  return chart({
    finding: `${measure.title}: ${measure.text(Math.min(...values))} to ${measure.text(Math.max(...values))} ${measure.unit}`,
    how: 'Each run at the load in its headline; an interval where a run has several ensembles.',
    drawing: {
      kind: 'rows',
      name: measure.name,
      axis,
      axisTitle: `${measure.title} (${measure.unit})`,
      rows: known.map(({ run, value, low, high, phase }) => {
        const result = `${measure.text(value)} ${measure.unit}`
        const name = nameOf(run, runs)
        const drawn = low === null || high === null ? value : { low, centre: value, high }
        return { name, result, look: 'series-1', value: drawn, text: `${name}: ${result}, ${phase}` }
      }),
    },
  })
}

function historyChart(measure: Measure, runs: readonly NamedRun[], name: string): Document {
  const known = runs.flatMap((run) => {
    const value = figureOf(run, measure)?.value ?? null
    return value === null ? [] : [{ startedAt: run.result.startedAt, value }]
  })
  const [last, before] = [known.at(-1), known.at(-2)]
  if (last === undefined || before === undefined) return null
  const x = orderAxis(known.map(({ startedAt }) => dateText(startedAt)))
  const y = linearAxis(Math.max(...known.map(({ value }) => value)), axisText(measure))
  const yTitle = `${measure.title} (${measure.unit})`
  const points = known.map(({ startedAt, value }, index) => {
    return { x: index, y: value, text: `${dateText(startedAt)}: ${measure.text(value)} ${measure.unit}` }
  })
  const change = last.value / before.value - 1
  const changed = `${change < 0 ? '−' : '+'}${percent(Math.abs(change), 2)}`
  return chart({
    finding: `${measure.title} of the latest run: ${measure.text(last.value)} ${measure.unit} (${changed} since the run before)`,
    how: 'One point for each run, oldest first.',
    drawing: plot(name, { x: ['Start of the run (UTC)', x], y: [yTitle, y] }, [{ look: 'series-1', points }]),
  })
}

/** Runs at equal distances; only the first and the last have a label. */
function orderAxis(names: readonly string[]): Axis {
  const last = Math.max(1, names.length - 1)
  return {
    place: (index) => index / last,
    ticks: [0, last].map((value) => ({ value, text: names[value]?.slice(0, 10) ?? '' })),
  }
}

function runsTable(runs: readonly NamedRun[]): Document {
  const rows = runs.map((run) => [
    dateText(run.result.startedAt),
    titleText(run.result),
    ...MEASURES.map((measure) => {
      const value = figureOf(run, measure)?.value ?? null
      return value === null ? '-' : measure.text(value)
    }),
    run.path,
  ])
  return table(['start (UTC)', 'configuration', ...right('ops/s', 'p50 ms', 'p99 ms'), 'saved in'], rows)
}

/** The configuration, with the start time when several runs have the same. */
function nameOf({ result }: NamedRun, runs: readonly NamedRun[]): string {
  const subject = subjectText(result)
  const isAlone = runs.filter((run) => subjectText(run.result) === subject).length === 1
  return isAlone ? subject : `${subject}, ${dateText(result.startedAt)}`
}

function figureOf({ result }: NamedRun, measure: Measure): HeadlineFigure | null {
  return result.headline.find(({ metric }) => metric === measure.metric) ?? null
}

function axisText({ unit }: Measure): (value: number) => string {
  return (value) => tickText(unit === 'ms' ? value / 1_000 : value)
}

/** `2026-12-18 04:37:12` */
function dateText(iso: string): string {
  return iso.slice(0, 19).replace('T', ' ')
}
