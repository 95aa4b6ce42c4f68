/** A comparison for a terminal: verdict, differences, figures with a chart of their intervals, and notes. */
import { ON_APACHE } from '../../config/profile/command-flags.ts'
import type { ArmComparison, ComparedArm, ComparedFigure, CompareResult } from '../../tools/compare/compare-result.ts'
import {
  armOf,
  nameText,
  designLines,
  differenceValue,
  figureName,
  figureVerdict,
  intervalText,
  pText,
  ratioNote,
  ratioText,
  valueText,
  verdictLine,
} from './compare-figures.ts'
import { isForApache } from '../bench/bench-summary.ts'
import { compareCommand } from './compare-command.ts'
import type { DrawnInterval } from '../document/chart.ts'
import { IntervalChart } from '../document/terminal/interval-chart.ts'
import { securityCostsTable } from './security-costs-table.ts'
import { strong, type Style } from '../document/style.ts'
import { plainTable, type TableColumn } from '../document/terminal/table.ts'
import { percent } from '../../base/text/numbers.ts'
import { wrapped } from '../../base/text/wrap.ts'

/** Odd, so that the chart has a centre column. */
const CHART_WIDTH = 25
const CHART_WIDTH_MIN = 13
/** `inconclusive (about 491 more pairs)` and the spaces between the columns. */
const BESIDE_CHART = 35 + 4
const COLUMNS_MAX = 80

/** Ends with a newline. @param hasApache Apache ZooKeeper is installed on this machine */
export function compareText(result: CompareResult, style: Style, hasApache = false): string {
  const width = Math.min(style.columns, COLUMNS_MAX)
  const lines: string[] = []
  for (const comparison of result.comparisons) {
    lines.push(...wrapped(verdictLine(result, comparison), width).map((line) => strong(line, style)))
  }
  lines.push(...designLines(result).flatMap((line) => wrapped(line, width)))
  if (result.partial) lines.push('Warning: interrupted; the results cover the completed pairs.')
  for (const comparison of result.comparisons) {
    const [first, arm] = [armOf(result, null), armOf(result, comparison.arm)]
    lines.push('', ...differenceLines(first, arm, comparison, width, style))
    lines.push('', ...figureLines(result, comparison, style))
    const ratios = ratioNote(comparison)
    if (ratios !== null) lines.push('', ...wrapped(ratios, width))
  }
  const costs = securityCostsTable(result)
  if (costs !== null) lines.push('', plainTable(costs.head.map(columnOf), costs.rows, style))
  for (const { text } of result.notes) lines.push('', ...wrapped(`Note: ${text}`, width))
  const next = nextText(result, hasApache)
  // A command stays on one line, so that it can be pasted.
  lines.push('', ...(next.startsWith('Next: zktune ') ? [next] : wrapped(next, width)))
  return `${lines.join('\n')}\n`
}

function columnOf(title: string, index: number): TableColumn {
  return { title, align: index === 0 ? 'left' : 'right' }
}

/** The differences between configurations that have not been measured. Ends with a newline. */
export function planDifferencesText(
  arms: readonly Named[],
  differences: readonly DifferingArm[],
  style: Style,
): string {
  const [first] = arms
  const width = Math.min(style.columns, COLUMNS_MAX)
  const blocks = differences.map((each) => {
    const arm = arms.find(({ label }) => label === each.arm)
    return first === undefined || arm === undefined ? '' : differenceLines(first, arm, each, width, style).join('\n')
  })
  return `${blocks.join('\n\n')}\n`
}

type Named = Pick<ComparedArm, 'label' | 'name'>
type DifferingArm = Pick<ArmComparison, 'arm' | 'differences' | 'unheeded'>

function differenceLines(
  first: Named,
  arm: Named,
  { differences, unheeded }: DifferingArm,
  width: number,
  style: Style,
): readonly string[] {
  const title = strong(`Differences between ${nameText(first)} and ${nameText(arm)}`, style)
  if (differences.length === 0 && unheeded.length === 0) return [title, '  no effective setting differs']
  const indented = (text: string): readonly string[] => wrapped(text, width - 4).map((line) => `    ${line}`)
  return [
    title,
    ...differences.flatMap((difference) => [
      `  ${difference.key}`,
      ...indented(`${first.label}: ${differenceValue(difference.baseline, difference)}`),
      ...indented(`${arm.label}: ${differenceValue(difference.arm, difference)}`),
      ...(difference.effect === null ? [] : indented(difference.effect)),
    ]),
    ...unheeded.flatMap(({ label, key, reason }) => [
      `  ${key}`,
      ...indented(`only in ${label}, and ignored: ${reason}`),
    ]),
  ]
}

function figureLines(result: CompareResult, { arm, figures }: ArmComparison, style: Style): readonly string[] {
  const { confidence, minEffect } = result.design
  const first = armOf(result, null).label
  const columns: readonly TableColumn[] = [
    { title: 'median', align: 'left' },
    ...[first, arm, `${arm} / ${first}`, `${percent(confidence)} interval`, 'p (Holm)'].map(
      (title) => ({ title, align: 'right' }) as const,
    ),
  ]
  const rows = figures.map((figure) => [
    figureName(figure),
    valueText(figure.baseline, figure.unit),
    valueText(figure.value, figure.unit),
    ratioText(figure),
    intervalText(figure),
    pText(figure.adjustedP),
  ])
  const names = Math.max(...figures.map(({ metric }) => metric.length))
  const room = Math.min(style.columns, COLUMNS_MAX) - names - BESIDE_CHART
  const width = Math.max(CHART_WIDTH_MIN, Math.min(CHART_WIDTH, room % 2 === 1 ? room : room - 1))
  const intervals = figures.flatMap((figure) => drawn(figure) ?? [])
  const chart = new IntervalChart(intervals, minEffect, width, style)
  return [
    plainTable(columns, rows, style),
    '',
    `${' '.repeat(names + 2)}${chart.scale}`,
    ...figures.map((figure) => {
      const row = chart.row(drawn(figure)).padEnd(width)
      return `${figure.metric.padEnd(names)}  ${row}  ${figureVerdict(figure, minEffect)}`.trimEnd()
    }),
  ]
}

function drawn({ low, ratio, high }: ComparedFigure): DrawnInterval | null {
  return low === null || ratio === null || high === null ? null : { low, centre: ratio, high }
}

/** The advice depends on the verdicts. */
function nextText(result: CompareResult, hasApache: boolean): string {
  const figures = result.comparisons.flatMap((comparison) => comparison.figures)
  const isOpen = figures.some(({ verdict }) => verdict === 'inconclusive')
  const failed = result.arms.find((arm) => arm.failed > 0)
  if (failed !== undefined) return `Next: find out why ${failed.label} failed: run zktune bench with it and --keep.`
  if (result.partial) return `Next: run the same command again (--seed ${result.seed} repeats the order and the load).`
  if (hasApache && result.arms.some(({ plan }) => isForApache(plan))) {
    return `Next: ${compareCommand(result, { ...ON_APACHE, '--until-conclusive': isOpen })}`
  }
  if (isOpen && !result.design.untilConclusive)
    return 'Next, for a verdict: add --until-conclusive --max-time 20m, or use more --pairs.'
  if (isOpen) return 'Next, for a verdict: use a longer --max-time, or a longer --duration for less noise per trial.'
  const engine = result.arms[0]?.plan.engine
  return engine === 'builtin'
    ? 'Next: check the result on Apache ZooKeeper with --engine apache.'
    : 'Next: compare with your own load: --workload FILE.ini.'
}
