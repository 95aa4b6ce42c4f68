/** A result as the text of a file, and two results next to each other. */
import { phaseWords } from '../../plan/model/phase-name.ts'
import type { BenchResult, OperationResult, PhaseResult } from '../../harness/measure/result/bench-result.ts'
import {
  changeText,
  dateText,
  grouped,
  insteadOf,
  latencyText,
  milliseconds,
  rateText,
  rounded,
} from '../../base/text/numbers.ts'
import { errorCount } from './bench-warnings.ts'
import { placeOf } from './load-words.ts'
import { withMeansOfRuns } from './shown-phases.ts'
import { benchDocument } from './bench-document.ts'
import { facts, paragraph, right, table, warnings, type Document } from '../document/document.ts'
import { csvText } from '../document/csv.ts'
import { code, strong } from '../document/text.ts'
import { htmlText, type PageAssets } from '../document/html.ts'
import { markdownText } from '../document/markdown.ts'

export const BENCH_ENDINGS = ['.json', '.csv', '.md', '.html'] as const

export const UNPAIRED = warnings([
  [
    'the runs were measured at different times, so other changes on the machine can explain a difference. ',
    code('zktune compare'),
    ' measures in pairs.',
  ],
])

/** Null if all runs had the same load. */
export function loadWarning(results: readonly BenchResult[]): Document {
  const loads = new Set(
    results.map(({ plan }) =>
      JSON.stringify([{ ...plan.workload, name: '', file: '' }, plan.load, plan.fullLoad?.kind]),
    ),
  )
  return warnings(loads.size > 1 ? ['the runs had different loads, so their results are not comparable.'] : [])
}

/**
 * The result as the text of a file, by file name extension.
 *
 * @param assets of a page; called only for one
 */
export function benchForms(
  result: BenchResult,
  assets: () => PageAssets,
): Readonly<Record<(typeof BENCH_ENDINGS)[number], () => string>> {
  return {
    '.json': () => `${JSON.stringify(result, null, 2)}\n`,
    '.csv': () => benchCsv(result),
    '.md': () => markdownText(benchDocument(result), 2),
    '.html': () => htmlText(benchDocument(result), assets()),
  }
}

/** One line for each phase and operation, and one for all operations; latencies in microseconds, empty when unknown. */
export function benchCsv(result: BenchResult): string {
  const head =
    'phase,kind,due_per_s,steady,client_limited,operation,count,ops_per_s,errors,' +
    'p50_us,p90_us,p95_us,p99_us,p999_us,max_us,service_p50_us,service_p99_us'
  const rows = result.phases.flatMap((phase) =>
    operationsOf(phase).map(([operation, figures]) => {
      const { latencyUs, serviceUs } = figures
      return [
        phase.name,
        phase.kind,
        phase.ratePerSecond,
        phase.steady,
        phase.clientLimited !== null,
        operation,
        figures.operations,
        figures.opsPerSecond.toFixed(1),
        errorCount(figures),
        latencyUs.p50,
        latencyUs.p90,
        latencyUs.p95,
        latencyUs.p99,
        latencyUs.p999,
        latencyUs.max,
        serviceUs?.p50 ?? null,
        serviceUs?.p99 ?? null,
      ]
    }),
  )
  return csvText([head.split(','), ...rows])
}

/** Two results phase by phase. The runs are not paired, so every change on the machine between them affects the ratios. */
export function besideDocument(
  one: { readonly name: string; readonly result: BenchResult },
  other: { readonly name: string; readonly result: BenchResult },
): Document {
  const theirs = withMeansOfRuns(other.result).phases
  const pairs = withMeansOfRuns(one.result).phases.flatMap((phase) => {
    const match = theirs.find(({ name }) => name === phase.name)
    return match === undefined ? [] : [[phase, match] as const]
  })
  const rows = pairs.flatMap(([phase, match]) => comparedRows(phase, match))
  const [first] = pairs
  const interrupted = [one, other].filter(({ result }) => result.partial)
  return [
    first === undefined || interrupted.length > 0 ? null : paragraph(strong(besideAnswer(...first))),
    loadWarning([one.result, other.result]),
    warnings(interrupted.map(({ name }) => `${name} was interrupted, so its last phase is cut short.`)),
    facts(
      [
        ['this', `${one.name} (${dateText(one.result.startedAt)})`],
        ['against', `${other.name} (${dateText(other.result.startedAt)})`],
      ],
      10,
    ),
    table(['phase', 'metric', ...right('this', 'against', 'change')], rows) ??
      paragraph('The runs have no phase in common.'),
    UNPAIRED,
  ]
}

function besideAnswer(phase: PhaseResult, match: PhaseResult): string {
  const mine = phase.latencyUs.p99
  const theirs = match.latencyUs.p99
  const isLatency = phase.kind === 'open' && mine !== null && theirs !== null
  const figures = isLatency
    ? `had a p99 of ${insteadOf(latencyText(mine), latencyText(theirs))}`
    : `reached ${insteadOf(rateText(phase.opsPerSecond), rateText(match.opsPerSecond))}`
  return `This run ${figures} ${placeOf(phase.name)}.`
}

function comparedRows(phase: PhaseResult, match: PhaseResult): string[][] {
  const row = (
    label: string,
    mine: number | null,
    theirs: number | null,
    text: (value: number | null) => string,
  ): string[] => {
    const ratio = mine === null || theirs === null || theirs === 0 ? '-' : changeText(mine / theirs)
    return [phaseWords(phase.name), label, text(mine), text(theirs), ratio]
  }
  const rate = (value: number | null): string => (value === null ? '-' : rounded(value))
  return [
    row('ops/s', phase.opsPerSecond, match.opsPerSecond, rate),
    row('p50 ms', phase.latencyUs.p50, match.latencyUs.p50, milliseconds),
    row('p99 ms', phase.latencyUs.p99, match.latencyUs.p99, milliseconds),
    row('errors', errorCount(phase), errorCount(match), (count) => grouped(count ?? 0)),
  ]
}

function operationsOf(phase: PhaseResult): [string, OperationResult][] {
  return [...Object.entries(phase.byOperation), ['all', phase]]
}
