import type { ReproducedFigure, Reproduction, SurroundingsChange } from '../../harness/measure/reproduction.ts'
import { grouped, milliseconds } from '../../base/text/numbers.ts'
import type { Style } from '../document/style.ts'
import { strong, warned } from '../document/style.ts'
import { wrapped } from '../../base/text/wrap.ts'
import { plainTable } from '../document/terminal/table.ts'

interface ShownRerun {
  readonly earlier: { readonly folder: string; readonly startedAt: string }
  readonly verdict: Reproduction
  readonly rule: string
  readonly figures: readonly ReproducedFigure[]
  readonly surroundings: readonly SurroundingsChange[]
}

/** Larger factors are shown as `over 10`: the runs vary too much for a comparison. */
const FACTOR_MAX = 10

const WORDS: Readonly<Record<Reproduction, string>> = {
  reproduced: 'REPRODUCED',
  'not-reproduced': 'NOT REPRODUCED',
  inconclusive: 'INCONCLUSIVE',
}

/** Whether the earlier results were reproduced, metric by metric, and the rule for it. Ends with a newline. */
export function rerunText({ earlier, verdict, rule, figures, surroundings }: ShownRerun, style: Style): string {
  const columns = [
    { title: 'metric', align: 'left' } as const,
    ...['earlier', 'now', 'ratio', 'noise'].map((title) => ({ title, align: 'right' }) as const),
    { title: 'verdict', align: 'left' } as const,
  ]
  const factor = style.hasUnicode ? '×÷' : 'x/'
  const rows = figures.map((figure) => {
    const { metric, unit, high, ratio } = figure
    const text = (value: number | null): string =>
      value === null ? '-' : unit === 'us' ? `${milliseconds(value)} ms` : `${grouped(value)}/s`
    const half = high === null || ratio === null ? null : high / ratio
    return [
      `${metric.slice(metric.indexOf('.') + 1).replace('opsPerSecond', 'throughput')}, ${figure.phase}`,
      text(figure.earlier),
      text(figure.now),
      ratio === null ? '-' : ratio.toFixed(2),
      half === null ? '-' : half > FACTOR_MAX ? `over ${factor}${FACTOR_MAX}` : `${factor}${half.toFixed(2)}`,
      WORDS[figure.verdict].toLowerCase(),
    ]
  })
  const boots = figures[0]
  const lines = [
    strong(`${WORDS[verdict]}: the run of ${earlier.startedAt}`, style),
    `earlier      ${earlier.folder}`,
    `runs         ${boots?.earlierBoots ?? 0} earlier, ${boots?.boots ?? 0} now`,
    ...surroundings.map(({ what, earlier: was, now }) =>
      warned(`Warning:     ${what} changed from ${was} to ${now}`, style),
    ),
    '',
    plainTable(columns, rows, style),
    '',
    ...wrapped(`Rule: ${rule}.`, style.columns),
  ]
  return `${lines.join('\n')}\n`
}
