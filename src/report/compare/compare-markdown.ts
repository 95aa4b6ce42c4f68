import type { ArmComparison, CompareResult } from '../../tools/compare/compare-result.ts'
import { escaped, markdownTable, page } from '../../base/text/markdown.ts'
import { percent } from '../../base/text/numbers.ts'
import { securityCostsTable } from './security-costs-table.ts'
import {
  armOf,
  designLines,
  differenceValue,
  figureName,
  figureVerdict,
  intervalText,
  nameText,
  pText,
  ratioNote,
  ratioText,
  valueText,
  verdictLine,
} from './compare-figures.ts'

/** A comparison for a pull request. Ends with a newline. */
export function compareMarkdown(result: CompareResult): string {
  const { comparisons, notes } = result
  const costs = securityCostsTable(result)
  return page([
    '## zktune compare',
    [
      ...comparisons.map((comparison) => `- **${escaped(verdictLine(result, comparison))}**`),
      ...designLines(result).map((line) => `- ${escaped(line)}`),
    ].join('\n'),
    ...comparisons.flatMap((comparison) => [figuresTable(result, comparison), escaped(ratioNote(comparison) ?? '')]),
    ...(costs === null
      ? []
      : [
          markdownTable(
            costs.head,
            costs.rows,
            costs.head.map((_, index) => (index === 0 ? 'left' : 'right')),
          ),
        ]),
    ...notes.map(({ text }) => `> ${escaped(text)}`),
    ...comparisons.map((comparison) => differencesTable(result, comparison)),
  ])
}

function figuresTable(result: CompareResult, { arm, figures }: ArmComparison): string {
  const first = armOf(result, null).label
  const { confidence, minEffect } = result.design
  const head = ['median', first, arm, `${arm} / ${first}`, `${percent(confidence)} interval`, 'p (Holm)', 'verdict']
  const rows = figures.map((figure) => [
    figureName(figure),
    valueText(figure.baseline, figure.unit),
    valueText(figure.value, figure.unit),
    ratioText(figure),
    intervalText(figure),
    pText(figure.adjustedP),
    figureVerdict(figure, minEffect),
  ])
  return markdownTable(head, rows, ['left', 'right', 'right', 'right', 'right', 'right', 'left'])
}

function differencesTable(result: CompareResult, { arm, differences }: ArmComparison): string {
  const [baseline, other] = [armOf(result, null), armOf(result, arm)]
  const names = `${nameText(baseline)} and ${nameText(other)}`
  if (differences.length === 0) return `No effective setting differs between ${escaped(names)}.`
  const rows = differences.map((difference) => [
    difference.key,
    differenceValue(difference.baseline, difference),
    differenceValue(difference.arm, difference),
  ])
  return [
    `<details><summary>Differences between ${escaped(names)}</summary>`,
    markdownTable(['setting', baseline.label, arm], rows),
    '</details>',
  ].join('\n\n')
}
