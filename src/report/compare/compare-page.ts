/** The page of a comparison: the verdict, the ratios with every pair, and the settings that differ. */
import { repeatedComparison } from './compare-command.ts'
import type { ArmComparison, ComparedFigure, CompareResult, TrialRecord } from '../../tools/compare/compare-result.ts'
import { grouped, percent, significant } from '../../base/text/numbers.ts'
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
} from './compare-figures.ts'
import { securityCostsTable } from './security-costs-table.ts'
import { ratioAxis } from '../document/axis.ts'
import {
  commandMarkup,
  documentText,
  factList,
  figure,
  section,
  tableMarkup,
  warningList,
  type PageAssets,
} from '../document/html/document.ts'
import { markup, NOTHING, type Markup } from '../document/html/markup.ts'
import { band, interval, reference, rowChart, sample } from '../document/html/row-chart.ts'

/** Vertical distance between the marks of consecutive pairs, in pixels, so that equal ratios stay visible. */
const OFFSETS: readonly number[] = [-9, 9, -12, 12]

export function comparePage(result: CompareResult, assets: PageAssets): string {
  const { arms, comparisons, notes, environment, partial, seed } = result
  const [first] = arms
  const costs = securityCostsTable(result)
  const settings = comparisons.map((comparison) => differences(result, comparison))
  return documentText(
    {
      subject: `Comparison of ${arms.map(nameText).join(', ')}`,
      title: comparisons.map((comparison) => verdictSentence(result, comparison)).join('; '),
      version: environment?.zktune ?? null,
      data: null,
      sections: [
        factList([
          ...comparisons.flatMap(({ arm, because }) =>
            because === '' ? [] : [[`Result of ${arm}`, because] as const],
          ),
          ['Method', designLines(result)[0] ?? ''],
        ]),
        warningList([
          ...(partial ? ['interrupted; the results cover the completed pairs.'] : []),
          ...notes.map(({ text }) => text),
        ]),
        section('Evidence', [
          ...comparisons.map((comparison) => ratioChart(result, comparison)),
          ...(costs === null ? [] : [tableMarkup({ ...costs, numeric: costs.head.map((_, index) => index).slice(1) })]),
          ...settings,
        ]),
        section('How it was measured', [
          factList([
            ...designLines(result)
              .slice(1)
              .map((line, index) => [index === 0 ? 'Load' : 'Latency', line] as const),
            ...arms.map((arm) => [arm.label, `${arm.name}: ${trialsText(arm)}, writes ${arm.durability}`] as const),
            ...(environment === null
              ? []
              : [
                  ['Machine', `${environment.cores} cores, ${environment.cpu}`] as const,
                  ['Versions', `Node ${environment.node}, ${environment.platform}`] as const,
                ]),
            ['Started', result.startedAt],
            ['Seed', String(seed)],
          ]),
          first === undefined
            ? NOTHING
            : markup`<h3>Repeat this comparison</h3>\n${commandMarkup(repeatedComparison(result))}`,
        ]),
      ],
    },
    assets,
  )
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

function ratioChart(result: CompareResult, comparison: ArmComparison): Markup {
  const { arm, figures } = comparison
  const base = armOf(result, null).label
  const { minEffect, confidence } = result.design
  const pairs = new Map(figures.map(({ metric }) => [metric, pairRatios(result.trials, base, arm, metric)]))
  const measured = figures.filter(({ ratio }) => ratio !== null)
  const [main] = measured
  if (main === undefined) return NOTHING
  const values = measured.flatMap(({ metric, low, high, ratio }) =>
    [low, high, ratio, ...(pairs.get(metric) ?? []).map((pair) => pair.ratio)].flatMap((value) => value ?? []),
  )
  const axis = ratioAxis([...values, 1 - minEffect, 1 + minEffect])
  const rows = measured.map((each) => {
    const { ratio, low, high, metric } = each
    const centre = ratio ?? 1
    const text = `${metric}: ${arm} / ${base} ${ratioText(each)} (${intervalText(each)})`
    const dots = (pairs.get(metric) ?? []).map((pair, index) =>
      sample(
        'series-2',
        axis,
        pair.ratio,
        OFFSETS[index % OFFSETS.length] ?? 0,
        `${metric}, pair ${pair.block}: ${significant(pair.ratio, 3)}`,
      ),
    )
    return {
      name: figureName(each),
      result: figureVerdict(each, minEffect),
      marks: [...dots, interval(lookOf(each), axis, { low: low ?? centre, centre, high: high ?? centre }, text)],
    }
  })
  const note = ratioNote(comparison)
  const chart = figure(
    `${main.metric}: ${arm} / ${base} = ${ratioText(main)} (${intervalText(main)}), ${figureVerdict(main, minEffect)}`,
    `Ratio ${arm} / ${base}: estimate with its ${percent(confidence)} interval, and one small dot for each pair. The shaded range counts as equal (${percent(minEffect)}).`,
    rowChart({
      name: `ratios-${arm}`,
      axis,
      axisTitle: `${arm} / ${base} (logarithmic)`,
      rows,
      below: [band(axis, 1 / (1 + minEffect), 1 + minEffect), reference(axis, 1)],
    }),
    {
      head: ['median', base, arm, `${arm} / ${base}`, 'interval', 'p (Holm)', 'verdict'],
      numeric: [1, 2, 3, 4, 5],
      rows: figures.map((each) => [
        figureName(each),
        valueText(each.baseline, each.unit),
        valueText(each.value, each.unit),
        ratioText(each),
        intervalText(each),
        pText(each.adjustedP),
        figureVerdict(each, minEffect),
      ]),
    },
  )
  return note === null ? chart : markup`${chart}<p>${note}</p>\n`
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

function differences(result: CompareResult, { arm, differences: all, unheeded }: ArmComparison): Markup {
  const [base, other] = [armOf(result, null), armOf(result, arm)]
  const names = `${nameText(base)} and ${nameText(other)}`
  if (all.length + unheeded.length === 0) return markup`<h3>No effective setting differs between ${names}</h3>`
  const rows = [
    ...all.map((each) => [
      each.key,
      differenceValue(each.baseline, each),
      differenceValue(each.arm, each),
      each.effect ?? '',
    ]),
    ...unheeded.map(({ label, key, reason }) => [key, '', '', `only in ${label}, and ignored: ${reason}`]),
  ]
  return markup`<h3>${grouped(all.length)} ${all.length === 1 ? 'setting differs' : 'settings differ'} between ${names}</h3>
${tableMarkup({ head: ['setting', base.label, arm, 'meaning'], rows })}`
}
