import type { ReproducedFigure, Reproduction, SurroundingsChange } from '../../harness/measure/reproduction.ts'
import { grouped, milliseconds } from '../../base/text/numbers.ts'
import { facts, group, line, paragraph, right, table, type Document, type Fact } from '../document/document.ts'
import { marked, strong } from '../document/text.ts'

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

/** Whether the earlier results were reproduced, metric by metric, and the rule for it. */
export function rerunDocument({ earlier, verdict, rule, figures, surroundings }: ShownRerun): Document {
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
      half === null ? '-' : half > FACTOR_MAX ? `over ×÷${FACTOR_MAX}` : `×÷${half.toFixed(2)}`,
      WORDS[figure.verdict].toLowerCase(),
    ]
  })
  const boots = figures[0]
  return [
    group(
      line(strong(`${WORDS[verdict]}: the run of ${earlier.startedAt}`)),
      facts(
        [
          ['earlier', earlier.folder],
          ['runs', `${boots?.earlierBoots ?? 0} earlier, ${boots?.boots ?? 0} now`],
          ...surroundings.map(({ what, earlier: was, now }): Fact => [
            marked('alert', 'Warning:'),
            `${what} changed from ${was} to ${now}`,
          ]),
        ],
        13,
      ),
    ),
    table(['metric', ...right('earlier', 'now', 'ratio', 'noise'), 'verdict'], rows),
    paragraph(`Rule: ${rule}.`),
  ]
}
