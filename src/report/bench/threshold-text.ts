import type { Verdict } from '../../harness/measure/threshold.ts'
import { grouped, milliseconds } from '../../base/text/numbers.ts'
import { facts, type Document } from '../document/document.ts'
import { marked } from '../document/text.ts'

/** One row for each threshold: PASS or FAIL, the measured value, and the phase. */
export function thresholdList(verdicts: readonly Verdict[]): Document {
  return facts(
    verdicts.map((each) => [each.isKept ? marked('pass', 'PASS') : marked('fail', 'FAIL'), sentenceOf(each)]),
    6,
  )
}

/** `set.p99<20ms: 31.2 ms (70 % of capacity)` */
export function sentenceOf({ threshold, value, phase }: Verdict): string {
  const { figure, text } = threshold
  if (value === null) return `${text}: not measured, or too few samples`
  const isCount = figure === 'opsPerSecond' || figure === 'errors'
  return `${text}: ${isCount ? grouped(value) : `${milliseconds(value)} ms`} (${phase})`
}
