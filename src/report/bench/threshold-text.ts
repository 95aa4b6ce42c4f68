import type { Verdict } from '../../harness/measure/threshold.ts'
import { grouped, milliseconds } from '../../base/text/numbers.ts'
import type { Style } from '../document/style.ts'
import { strong } from '../document/style.ts'

/** One line for each threshold: PASS or FAIL, the measured value, and the phase. */
export function thresholdLines(verdicts: readonly Verdict[], style: Style): string[] {
  return verdicts.map((verdict) =>
    verdict.isKept ? `PASS  ${sentenceOf(verdict)}` : strong(`FAIL  ${sentenceOf(verdict)}`, style),
  )
}

/** `set.p99<20ms: 31.2 ms (70 % of capacity)` */
export function sentenceOf({ threshold, value, phase }: Verdict): string {
  const { figure, text } = threshold
  if (value === null) return `${text}: not measured, or too few samples`
  const isCount = figure === 'opsPerSecond' || figure === 'errors'
  return `${text}: ${isCount ? grouped(value) : `${milliseconds(value)} ms`} (${phase})`
}
