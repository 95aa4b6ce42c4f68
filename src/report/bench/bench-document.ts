/** A benchmark run: the answer, the evidence, how it was measured, and the results of all phases and operations. */
import { PERCENTILE_NAMES, PERCENTILES, type Percentile } from '../../base/stats/percentiles.ts'
import { runCommand } from './next-command.ts'
import type { BenchResult, OperationResult, PhaseResult } from '../../harness/measure/result/bench-result.ts'
import { grouped, milliseconds, rounded, seconds, wholeMilliseconds } from '../../base/text/numbers.ts'
import { setupFacts } from './bench-facts.ts'
import { phaseWords } from '../../plan/model/phase-name.ts'
import { calibrationChart } from './charts/calibration-chart.ts'
import { hasWholeMs, leadingPhase } from './latency-table.ts'
import { placeOf } from './load-words.ts'
import { nextStep, summaryParts } from './bench-summary.ts'
import { errorCount, errorsText, hasFaults, phaseNotes } from './bench-warnings.ts'
import { writeChart } from './breakdown-text.ts'
import { loadChart, percentileChart } from './charts/latency-charts.ts'
import { rateSearchChart, scalingChart } from './charts/search-charts.ts'
import { growthCharts } from './charts/growth-charts.ts'
import { serverCharts } from './charts/server-charts.ts'
import { timeChart } from './charts/time-chart.ts'
import { withMeansOfRuns } from './shown-phases.ts'
import { copyTable } from './copy-text.ts'
import { faultTable } from './faults-text.ts'
import { scalabilityFacts, triesTable } from './search-text.ts'
import {
  commands,
  folded,
  inDepth,
  list,
  section,
  table,
  titled,
  warnings,
  type Document,
} from '../document/document.ts'
import { strong } from '../document/text.ts'
import { terminalText } from '../document/terminal.ts'
import type { Style } from '../document/style.ts'
import { gapList } from '../config/gap-text.ts'

interface Figure<T> {
  readonly title: string
  readonly cell: (row: T) => string
  /** See Column. */
  readonly keep?: number
}

/** A narrow terminal drops the columns with the lowest numbers first. */
const KEPT: Readonly<Partial<Record<Percentile, number>>> = { p50: 7, p90: 2, p99: 6, p999: 4 }

function percentileColumn(name: Percentile, ms: (us: number | null) => string, keep = 0): Figure<OperationResult> {
  return { title: PERCENTILES[name].label, cell: (result) => ms(result.latencyUs[name]), keep }
}

/** @param ms formats a latency in microseconds */
function operationColumns(ms: (us: number | null) => string): readonly Figure<OperationResult>[] {
  return [
    { title: 'count', cell: (result) => grouped(result.operations), keep: 3 },
    { title: 'ops/s', cell: (result) => rounded(result.opsPerSecond) },
    { title: 'errors', cell: (result) => grouped(errorCount(result)), keep: 8 },
    ...(['p50', 'p90', 'p99', 'p999'] as const).map((name) => percentileColumn(name, ms, KEPT[name])),
    { title: 'max', cell: (result) => ms(result.latencyUs.max), keep: 5 },
  ]
}

const COLUMNS = operationColumns(milliseconds)
/** For latencies that autocannon measured over HTTP. */
const WHOLE_COLUMNS = operationColumns(wholeMilliseconds)

const PHASE_COLUMNS: readonly Figure<PhaseResult>[] = [
  { title: 'target/s', cell: ({ ratePerSecond }) => (ratePerSecond === null ? '-' : rounded(ratePerSecond)), keep: 3 },
  ...COLUMNS.filter(({ title }) => ['ops/s', 'errors'].includes(title)),
  ...PERCENTILE_NAMES.map((name) => percentileColumn(name, milliseconds, name === 'p90' ? 0 : KEPT[name])),
  ...COLUMNS.filter(({ title }) => title === 'max'),
  { title: 'svc p50', cell: ({ serviceUs }) => milliseconds(serviceUs?.p50 ?? null), keep: 1 },
  { title: 'svc p99', cell: ({ serviceUs }) => milliseconds(serviceUs?.p99 ?? null), keep: 2 },
]

/** Errors that the load generator counts itself. */
const GENERATOR_ERRORS: readonly string[] = ['UNANSWERED', 'UNSENT']

export function benchDocument(measured: BenchResult): Document {
  const result = withMeansOfRuns(measured)
  const { phases, rateSearch, scalability, plan } = result
  const { title, headline, latencies, costs, causes, thresholds } = summaryParts(result)
  const detailed = leadingPhase(result) ?? phases[0] ?? null
  const settings = plan.settings.map(({ key, value, origin }) => [key, value, origin])
  const notes = phases.flatMap((phase) => {
    const own = phaseNotes(phase, phases)
    return own.length === 0 ? [] : [`${phaseWords(phase.name)}: ${own.join('; ')}`]
  })
  return [
    title,
    headline,
    latencies,
    costs,
    warnings(causes),
    thresholds,
    faultTable(result, true),
    inDepth(
      section(
        'Evidence',
        hasFaults(plan) ? timeChart(result) : null,
        growthCharts(result),
        rateSearchChart(result),
        scalingChart(result),
        loadChart(result),
        calibrationChart(result),
        percentileChart(result),
        writeChart(result),
        hasFaults(plan) ? null : timeChart(result),
        serverCharts(result),
      ),
    ),
    section(
      'How it was measured',
      setupFacts(result),
      result.copy ? copyTable(result.copy) : null,
      inDepth(
        folded('Settings of the servers', table(['setting', 'value', 'source'], settings)),
        titled('Repeat this run', commands(runCommand(result, { '--seed': result.seed }))),
      ),
    ),
    section(
      'Results in detail',
      phases.length > 1 ? phasesTable(phases) : inDepth(phasesTable(phases)),
      titled(strong('Steps of the calibration'), calibrationChart(result)?.numbers ?? null),
      titled(strong('Notes on phases'), list(notes, 2)),
      detailed === null ? null : operationsTable(detailed, plan),
      inDepth(
        folded(
          'Operations in the other phases',
          phases.map((phase) => (phase === detailed ? null : operationsTable(phase, plan))),
        ),
      ),
      rateSearch === null ? null : triesTable(rateSearch),
      scalability === null ? null : scalabilityFacts(scalability),
      gapList(plan),
    ),
  ]
}

/** `--verbose`, with the next command. */
export function benchText(result: BenchResult, style: Style): string {
  return terminalText([benchDocument(result), nextStep(result)], style)
}

function phasesTable(phases: readonly PhaseResult[]): Document {
  return titled(
    [strong('All phases'), ' (latency in ms; svc: service time, measured from sending)'],
    tableOf(
      'phase',
      PHASE_COLUMNS,
      phases.map((phase) => [phaseWords(phase.name), phase]),
    ),
  )
}

function operationsTable(phase: PhaseResult, plan: BenchResult['plan']): Document {
  const rows: [string, OperationResult][] = Object.entries(phase.byOperation)
  if (rows.length !== 1) rows.push(['all', phase])
  return titled(
    [strong(`Operations ${placeOf(phase.name)}`), ` (${seconds(phase.seconds * 1000)} s; latency in ms)`],
    tableOf('operation', hasWholeMs(plan) ? WHOLE_COLUMNS : COLUMNS, rows),
    list(errorLines(phase)),
  )
}

function tableOf<T>(first: string, columns: readonly Figure<T>[], rows: readonly (readonly [string, T])[]): Document {
  const heads = columns.map(({ title, keep }) => ({ title, keep, align: 'right' }) as const)
  return table(
    [first, ...heads],
    rows.map(([name, row]) => [name, ...columns.map(({ cell }) => cell(row))]),
  )
}

function errorLines(phase: PhaseResult): readonly string[] {
  const kinds: [string, OperationResult][] = Object.entries(phase.byOperation)
  const lost = Object.fromEntries(Object.entries(phase.errors).filter(([code]) => GENERATOR_ERRORS.includes(code)))
  return [
    ...kinds
      .filter(([, result]) => errorCount(result) > 0)
      .map(([kind, { errors }]) => `${kind} errors: ${errorsText(errors)}`),
    ...(Object.keys(lost).length === 0 ? [] : [`errors without a reply: ${errorsText(lost)}`]),
  ]
}
