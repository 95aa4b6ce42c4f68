/** A result as CSV and Markdown, and two results next to each other. */
import type { BenchResult, OperationResult, PhaseResult } from '../../harness/measure/bench-result.ts'
import { markdownTable, page } from '../../base/text/markdown.ts'
import { grouped, milliseconds } from '../../base/text/numbers.ts'
import { wrapped } from '../../base/text/wrap.ts'
import { headlineRows } from './bench-headline.ts'
import { titleText } from './bench-summary.ts'
import { errorCount, warningsOf } from './bench-warnings.ts'
import { faultFacts } from './faults-text.ts'
import { benchPage } from './bench-page.ts'
import type { PageAssets } from '../document/html/document.ts'
import { hostRows } from './hosts-text.ts'
import type { Style } from '../document/style.ts'
import { plainTable } from '../document/terminal/table.ts'
import { sentenceOf } from './threshold-text.ts'

export const BENCH_ENDINGS = ['.json', '.csv', '.md', '.html'] as const

const PLAIN: Style = { hasColour: false, hasUnicode: true, columns: 1_000 }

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
    '.md': () => benchMarkdown(result),
    '.html': () => benchPage(result, assets()),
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
      const cells = [
        quoted(phase.name),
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
      return cells.map((cell) => cell ?? '').join(',')
    }),
  )
  return `${[head, ...rows].join('\n')}\n`
}

/** The result for a pull request or a wiki. */
export function benchMarkdown(result: BenchResult): string {
  const { environment, thresholds, phases, durability, seed } = result
  const facts = [
    ...headlineRows(result, PLAIN).map(([label, text]) => `${label}: ${text}`),
    ...faultFacts(result).map(([fault, text]) => `\`${fault}\`: ${text}`),
    `Durability: ${durability}; ${environment.cpu}, ${environment.cores} cores; seed ${seed}`,
    ...hostRows(result).map(([label, text]) => `${label} ${text}`),
    ...warningsOf(result).map((text) => `**Warning:** ${text}`),
    ...thresholds.map((verdict) => `${verdict.isKept ? 'PASS' : '**FAIL**'} \`${sentenceOf(verdict)}\``),
  ]
  const head = ['phase', 'target/s', 'operation', 'ops/s', 'errors', 'p50 ms', 'p99 ms', 'p99.9 ms', 'max ms', 'notes']
  const rows = phases.flatMap((phase) =>
    operationsOf(phase).map(([operation, figures]) => {
      const { p50, p99, p999, max } = figures.latencyUs
      const notes = [phase.steady ? '' : 'not steady', phase.clientLimited === null ? '' : 'load generator overloaded']
      return [
        phase.name,
        phase.ratePerSecond === null ? '' : grouped(phase.ratePerSecond),
        operation,
        grouped(figures.opsPerSecond),
        grouped(errorCount(figures)),
        ...[p50, p99, p999, max].map(milliseconds),
        notes.filter((note) => note !== '').join(', '),
      ]
    }),
  )
  const alignments = head.map((_, column) => ([0, 2, 9].includes(column) ? 'left' : 'right'))
  return page([
    `## ${titleText(result, PLAIN)}`,
    facts.map((fact) => `- ${fact}`).join('\n'),
    markdownTable(head, rows, alignments),
  ])
}

/** Two results phase by phase. The runs are not paired, so every change on the machine between them affects the ratios. */
export function besideText(
  one: { readonly name: string; readonly result: BenchResult },
  other: { readonly name: string; readonly result: BenchResult },
  style: Style,
): string {
  const rows = one.result.phases.flatMap((phase) => {
    const match = other.result.phases.find(({ name }) => name === phase.name)
    return match === undefined ? [] : comparedRows(phase, match)
  })
  const columns = [
    { title: 'phase', align: 'left' } as const,
    { title: 'metric', align: 'left' } as const,
    ...['this', 'against', 'ratio'].map((title) => ({ title, align: 'right' }) as const),
  ]
  const warning =
    'Warning: the runs were measured at different times, so other changes on the machine can explain a difference. ' +
    'zktune compare measures in pairs.'
  return [
    `this      ${one.name} (${one.result.startedAt})`,
    `against   ${other.name} (${other.result.startedAt})`,
    '',
    rows.length === 0 ? 'The runs have no phase in common.' : plainTable(columns, rows, style),
    '',
    ...wrapped(warning, Math.min(style.columns, 80)),
    '',
  ].join('\n')
}

function comparedRows(phase: PhaseResult, match: PhaseResult): string[][] {
  const row = (
    label: string,
    mine: number | null,
    theirs: number | null,
    text: (value: number | null) => string,
  ): string[] => {
    const ratio = mine === null || theirs === null || theirs === 0 ? '-' : (mine / theirs).toPrecision(2)
    return [phase.name, label, text(mine), text(theirs), ratio]
  }
  const rate = (value: number | null): string => (value === null ? '-' : grouped(value))
  return [
    row('ops/s', phase.opsPerSecond, match.opsPerSecond, rate),
    row('p50 ms', phase.latencyUs.p50, match.latencyUs.p50, milliseconds),
    row('p99 ms', phase.latencyUs.p99, match.latencyUs.p99, milliseconds),
    row('errors', errorCount(phase), errorCount(match), rate),
  ]
}

function operationsOf(phase: PhaseResult): [string, OperationResult][] {
  return [...Object.entries(phase.byOperation), ['all', phase]]
}

function quoted(text: string): string {
  return /[",\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text
}
