import { commandLine } from '../../base/text/command-line.ts'
import type { BenchResult } from '../../harness/measure/bench-result.ts'
import type { CompareResult } from '../../tools/compare/compare-result.ts'
import { grouped, milliseconds } from '../../base/text/numbers.ts'
import { line, table, type Document } from '../document/document.ts'
import { marked } from '../document/text.ts'

/** Fills a line of 80 columns together with the other columns. */
const WHAT_WIDTH = 34

interface ListedRun {
  readonly folder: string
  /** Null: the run has not ended, or it failed. */
  readonly result: BenchResult | null
  /** Null: the run is no comparison. */
  readonly comparison: CompareResult | null
}

/** For programs: folder, start, engine, profile, operations per second, p50 and p99 in microseconds; null when unknown. */
export function historyRecord({ folder, result, comparison }: ListedRun): readonly (string | null)[] {
  if (comparison !== null) return [folder, comparison.startedAt, 'compare', null, null, null, null]
  if (result === null) return [folder, null, null, null, null, null, null]
  const figures = [
    figureOf(result, 'ops/s', 'all.opsPerSecond'),
    figureOf(result, 'us', 'all.p50'),
    figureOf(result, 'us', 'all.p99'),
  ]
  const { engine, profiles } = result.plan
  const texts = figures.map((figure) => (figure === null ? null : String(Math.round(figure))))
  return [folder, result.startedAt, engine, profiles.cluster, ...texts]
}

/** One line for each saved run. */
export function historyTable(parent: string, runs: readonly ListedRun[]): Document {
  if (runs.length === 0) return line(`No saved runs in ${parent}.`)
  const columns = [
    'run',
    { title: 'configuration', align: 'left', keep: 4 } as const,
    { title: 'ops/s', align: 'right', keep: 3 } as const,
    { title: 'p50', align: 'right', keep: 1 } as const,
    { title: 'p99', align: 'right', keep: 2 } as const,
  ]
  const rows = runs.map(({ folder, result, comparison }) => {
    const name = folder.slice(folder.lastIndexOf('/') + 1)
    if (comparison !== null) {
      const verdicts = comparison.comparisons.map(({ arm, verdict }) => `${arm} ${verdict.replace('-', ' ')}`)
      return [name, shortened(`comparison of ${comparison.arms.length}: ${verdicts.join(', ')}`), '', '', '']
    }
    if (result === null) return [name, 'no result', '', '', '']
    const rate = figureOf(result, 'ops/s', 'all.opsPerSecond')
    const what = `${result.plan.engine}, ${result.plan.profiles.cluster}${result.partial ? ', partial' : ''}`
    const latencies = [figureOf(result, 'us', 'all.p50'), figureOf(result, 'us', 'all.p99')].map(milliseconds)
    return [name, what, rate === null ? '-' : grouped(rate), ...latencies]
  })
  const last = runs.findLast(({ result, comparison }) => result !== null || comparison !== null)
  const next = last === undefined ? '' : [' Next: ', marked('command', commandLine('zktune report', [last.folder]))]
  return [line(parent), table(columns, rows), line('Latency in ms.', next)]
}

function shortened(text: string): string {
  return text.length <= WHAT_WIDTH ? text : `${text.slice(0, WHAT_WIDTH - 3)}...`
}

function figureOf({ headline }: BenchResult, unit: string, metric: string): number | null {
  return headline.find((each) => each.unit === unit && each.metric === metric)?.value ?? null
}
