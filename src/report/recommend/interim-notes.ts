/** The notes that come before the result: the breakdown, and the confirmed gains after Ctrl-C. */
import { THRESHOLDS } from '../../base/stats/thresholds.ts'
import { counted, rateText } from '../../base/text/numbers.ts'
import { figureText as valueText } from '../../harness/measure/result/figure.ts'
import type { ComparedSoFar } from '../../tools/recommend/design/design.ts'
import { CAPACITY } from '../../tools/recommend/trials/latency-metrics.ts'
import { capitalised } from '../../base/text/clause.ts'
import { STAGES } from '../../config/production/latency/breakdown.ts'
import type { ExplainedLatency } from '../../config/production/latency/cause.ts'
import { metricWords } from '../../harness/measure/result/metric.ts'
import type { TargetPrice } from '../../tools/recommend/facts/security-target.ts'
import { figureText } from './row-text.ts'
import { gainIn, type RaceRow } from '../../tools/recommend/race/row.ts'
import { intervalText, sideTexts } from '../compare/compare-figures.ts'
import { slowAnswer } from '../config/latency/latency-document.ts'
import { msText, STAGE_WORDS } from '../config/latency/stage-text.ts'
import { rowCostsText } from './proposal-text.ts'

export function breakdownNotes(latency: ExplainedLatency | null | undefined): readonly string[] {
  const answer = slowAnswer(latency)
  const stagesMs = latency?.write?.stagesMs ?? null
  const stages = STAGES.flatMap((stage) =>
    stagesMs !== null && stagesMs[stage] >= 0.1 ? `${STAGE_WORDS[stage]} ${msText(stagesMs[stage])}` : [],
  )
  return [
    ...(answer === null ? [] : [`${answer}.`]),
    ...(stages.length === 0 ? [] : [`Stages of a write: ${stages.join(', ')}.`]),
  ]
}

export function interimNotes(comparisons: readonly ComparedSoFar[], rows: readonly RaceRow[]): readonly string[] {
  const hasGain = rows.some((row) => gainIn(row) !== null)
  return [...comparisons.map(comparedText), ...(comparisons.length === 0 || hasGain ? confirmedNotes(rows) : [])]
}

export function confirmedNotes(rows: readonly RaceRow[]): readonly string[] {
  const all = rows.flatMap((row) => {
    const { changes, remedy } = row.candidate
    const gain = gainIn(row)
    const edit = changes.map(({ key, to }) => (to === null ? `remove ${key}` : `${key}=${to}`)).join(', ')
    const cost = rowCostsText(row) === '' ? '' : `. The cost: ${rowCostsText(row)}`
    return gain === null ? [] : `${edit || `${remedy?.step} ${remedy?.condition}`}: ${figureText(gain, null)}${cost}`
  })
  if (all.length === 0) return ['No gain is confirmed so far.']
  return [
    'Confirmed on the test servers so far. Their costs are not fully measured yet:',
    ...all.map((text) => `  ${text}.`),
  ]
}

export function savedPriceNotes({ name, figures }: TargetPrice, pairs: number): readonly string[] {
  return [`The cost of ${name} is saved, from ${counted(pairs, 'pair')}. --resume reuses it:`, ...priceLines(figures)]
}

export function priceLines(figures: TargetPrice['figures']): readonly string[] {
  return figures.map((figure) => {
    const [today, secured] = sideTexts(figure)
    const interval = figure.low === null ? '' : ` (${intervalText(figure)})`
    return `  ${metricWords(figure.metric)}: ${secured} instead of ${today}${interval}.`
  })
}

export function comparedText({ sides, pairs, ratePerSecond }: ComparedSoFar): string {
  const textOf = ({ name, figures }: ComparedSoFar['sides'][number]): string => {
    const values = [CAPACITY, 'write.p50', 'read.p50'].flatMap((metric) =>
      figures[metric] === undefined ? [] : `${metricWords(metric)} ${valueText(figures[metric])}`,
    )
    return `${capitalised(name)}: ${values.join(', ')}.`
  }
  const rate = ratePerSecond === null ? '' : `, with latencies at ${rateText(ratePerSecond)}`
  const doubt = pairs < THRESHOLDS.pairs.verdict ? ' A difference may be chance.' : ''
  return `Measured in ${counted(pairs, 'pair')}${rate}. ${sides.map(textOf).join(' ')}${doubt}`
}
