/** A comparison: the verdict, the ratios with every pair, and the settings that differ. */
import { compareCommand, repeatedComparison } from './compare-command.ts'
import type {
  ArmComparison,
  ComparedArm,
  ComparedFigure,
  CompareResult,
  TrialRecord,
} from '../../tools/compare/compare-result.ts'
import { counted, grouped, percent, significant } from '../../base/text/numbers.ts'
import {
  armOf,
  designLines,
  differenceValue,
  figureName,
  figureVerdict,
  intervalText,
  nameText,
  pText,
  ratioText,
  valueText,
  ratioNote,
  verdictLine,
} from './compare-figures.ts'
import { securityCostsTable } from './security-costs-table.ts'
import { ratioAxis } from '../document/axis.ts'
import { ON_APACHE } from '../../config/profile/command-flags.ts'
import { isForApache } from '../bench/bench-summary.ts'
import type { DrawnInterval } from '../document/chart.ts'
import {
  chart,
  commandAfter,
  commands,
  facts,
  group,
  inDepth,
  indented,
  list,
  paragraph,
  right,
  section,
  table,
  titled,
  warnings,
  type Document,
} from '../document/document.ts'
import { strong } from '../document/text.ts'
import { terminalText } from '../document/terminal.ts'
import type { Style } from '../document/style.ts'

const COLUMNS_MAX = 80

type Named = Pick<ComparedArm, 'label' | 'name'>
type DifferingArm = Pick<ArmComparison, 'arm' | 'differences' | 'unheeded'>

export function compareDocument(result: CompareResult): Document {
  const { arms, comparisons, notes, environment, partial } = result
  return [
    inDepth({
      kind: 'title',
      subject: `Comparison of ${arms.map(nameText).join(', ')}`,
      answer: comparisons.map((comparison) => verdictSentence(result, comparison)).join('; '),
      version: environment?.zktune,
    }),
    group(
      comparisons.map((comparison) => paragraph(strong(verdictLine(result, comparison)))),
      list(designLines(result)),
      warnings(partial ? ['interrupted; the results cover the completed pairs.'] : []),
    ),
    notes.map(({ text }) => warnings([text], 'Note')),
    section(
      'Evidence',
      comparisons.map((comparison) => [
        differences(armOf(result, null), armOf(result, comparison.arm), comparison),
        ratioChart(result, comparison),
        paragraph(ratioNote(comparison) ?? ''),
      ]),
      securityCostsTable(result),
    ),
    inDepth(
      section(
        'How it was measured',
        facts([
          ...arms.map((arm) => [arm.label, `${arm.name}: ${trialsText(arm)}, writes ${arm.durability}`] as const),
          ['Machine', environment === null ? null : `${counted(environment.cores, 'core')}, ${environment.cpu}`],
          ['Versions', environment === null ? null : `Node ${environment.node}, ${environment.platform}`],
          ['Started', result.startedAt],
        ]),
        titled('Repeat this comparison', commands(repeatedComparison(result))),
      ),
    ),
  ]
}

/** For a terminal, with the next step. @param hasApache Apache ZooKeeper is installed on this machine */
export function compareText(result: CompareResult, style: Style, hasApache = false): string {
  return terminalText([compareDocument(result), nextStep(result, hasApache)], style, COLUMNS_MAX)
}

/** The differences between configurations that have not been measured. */
export function planDifferences(arms: readonly Named[], differing: readonly DifferingArm[]): Document {
  return differing.map((each) => {
    const [first, arm] = [arms[0], arms.find(({ label }) => label === each.arm)]
    return first === undefined || arm === undefined ? null : differences(first, arm, each)
  })
}

function trialsText({ measured, failed }: CompareResult['arms'][number]): string {
  return `${grouped(measured)} trials measured${failed === 0 ? '' : `, ${grouped(failed)} failed`}`
}

function verdictSentence(result: CompareResult, { arm, verdict }: ArmComparison): string {
  const [one, base] = [nameText(armOf(result, arm)), nameText(armOf(result, null))]
  switch (verdict) {
    case 'better':
      return `${one} is better than ${base}`
    case 'worse':
      return `${one} is worse than ${base}`
    case 'no-difference':
      return `No difference between ${one} and ${base}`
    case 'inconclusive':
      return `Inconclusive: ${one} against ${base}`
    case 'mixed':
      return `${one} is better than ${base} in some metrics and worse in others`
    case 'failed':
      return `${one} failed`
  }
}

function ratioChart(result: CompareResult, comparison: ArmComparison): Document {
  const { arm, figures } = comparison
  const base = armOf(result, null).label
  const { minEffect, confidence } = result.design
  const pairs = new Map(figures.map(({ metric }) => [metric, pairRatios(result.trials, base, arm, metric)]))
  const measured = figures.filter(({ ratio }) => ratio !== null)
  const numbers = table(
    [
      'median',
      ...right(base, arm, `${arm} / ${base}`, `${percent(confidence)} interval`, 'p (Holm)'),
      { title: 'verdict', align: 'left', keep: 1 },
    ],
    figures.map((each) => [
      figureName(each),
      valueText(each.baseline, each.unit),
      valueText(each.value, each.unit),
      ratioText(each),
      intervalText(each),
      pText(each.adjustedP),
      figureVerdict(each, minEffect),
    ]),
  )
  const [main] = measured
  if (main === undefined) return numbers
  const values = measured.flatMap(({ metric, low, high, ratio }) =>
    [low, high, ratio, ...(pairs.get(metric) ?? []).map((pair) => pair.ratio)].flatMap((value) => value ?? []),
  )
  const axis = ratioAxis([...values, 1 - minEffect, 1 + minEffect])
  const rows = measured.map((each) => {
    const { ratio, metric } = each
    const centre = ratio ?? 1
    return {
      name: figureName(each),
      result: figureVerdict(each, minEffect),
      look: lookOf(each),
      value: drawn(each) ?? { low: centre, centre, high: centre },
      text: `${metric}: ${arm} / ${base} ${ratioText(each)} (${intervalText(each)})`,
      samples: (pairs.get(metric) ?? []).map((pair) => ({
        value: pair.ratio,
        text: `${metric}, pair ${pair.block}: ${significant(pair.ratio, 3)}`,
      })),
    }
  })
  const band = [1 / (1 + minEffect), 1 + minEffect] as const
  return chart({
    finding: `${main.metric}: ${arm} / ${base} = ${ratioText(main)} (${intervalText(main)}), ${figureVerdict(main, minEffect)}`,
    how: `Ratio ${arm} / ${base}: estimate with its ${percent(confidence)} interval, and one small dot for each pair. The shaded range counts as equal (${percent(minEffect)}).`,
    drawing: {
      kind: 'rows',
      name: `ratios-${arm}`,
      axis,
      axisTitle: `${arm} / ${base} (logarithmic)`,
      rows,
      band,
      reference: 1,
    },
    sketch: {
      kind: 'intervals',
      minEffect,
      rows: figures.map((each) => ({ name: each.metric, value: drawn(each), result: figureVerdict(each, minEffect) })),
    },
    numbers,
  })
}

function drawn({ low, ratio, high }: ComparedFigure): DrawnInterval | null {
  return low === null || ratio === null || high === null ? null : { low, centre: ratio, high }
}

function lookOf({ verdict }: ComparedFigure): string {
  if (verdict === 'better') return 'pass'
  return verdict === 'worse' ? 'fail' : 'series-1'
}

/** One ratio for each block in which both configurations were measured. Block 0 only calibrates the rate. */
function pairRatios(
  trials: readonly TrialRecord[],
  base: string,
  arm: string,
  metric: string,
): readonly { readonly block: number; readonly ratio: number }[] {
  const valueOf = (block: number, label: string): number | undefined =>
    trials.find((trial) => trial.block === block && trial.arm === label && trial.kind === 'measured')?.metrics[metric]
  const blocks = [...new Set(trials.map(({ block }) => block))].filter((block) => block > 0)
  return blocks.flatMap((block) => {
    const [one, other] = [valueOf(block, base), valueOf(block, arm)]
    return one === undefined || other === undefined || one <= 0 || other <= 0 ? [] : [{ block, ratio: other / one }]
  })
}

function differences(base: Named, arm: Named, { differences: all, unheeded }: DifferingArm): Document {
  const rows = [
    ...all.map((each) => [
      each.key,
      differenceValue(each.baseline, each),
      differenceValue(each.arm, each),
      each.effect ?? '',
    ]),
    ...unheeded.map(({ label, key, reason }) => [key, '', '', `only in ${label}, and ignored: ${reason}`]),
  ]
  const shown = table(['setting', base.label, arm.label, 'meaning'], rows, 'records')
  return titled(
    strong(`Differences between ${nameText(base)} and ${nameText(arm)}`),
    indented(2, shown ?? paragraph('no effective setting differs')),
  )
}

/** The advice depends on the verdicts. */
function nextStep(result: CompareResult, hasApache: boolean): Document {
  const figures = result.comparisons.flatMap((comparison) => comparison.figures)
  const isOpen = figures.some(({ verdict }) => verdict === 'inconclusive')
  const failed = result.arms.find((arm) => arm.failed > 0)
  if (failed !== undefined)
    return paragraph(`Next: find out why ${failed.label} failed: run zktune bench with it and --keep.`)
  if (result.partial)
    return paragraph(`Next: run the same command again (--seed ${result.seed} repeats the order and the load).`)
  if (hasApache && result.arms.some(({ plan }) => isForApache(plan))) {
    return commandAfter('Next:', compareCommand(result, { ...ON_APACHE, '--until-conclusive': isOpen }))
  }
  if (isOpen && !result.design.untilConclusive)
    return paragraph('Next, for a verdict: add --until-conclusive --max-time 20m, or use more --pairs.')
  if (isOpen)
    return paragraph('Next, for a verdict: use a longer --max-time, or a longer --duration for less noise per trial.')
  const engine = result.arms[0]?.plan.engine
  return engine === 'builtin'
    ? paragraph('Next: check the result on Apache ZooKeeper with --engine apache.')
    : paragraph('Next: compare with your own load: --workload FILE.ini.')
}
