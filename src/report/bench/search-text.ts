/** Results of a search for the highest rate, and of a sweep over concurrencies. */
import type { RateSearchResult, ScalabilityResult } from '../../harness/measure/bench-result.ts'
import type { Estimate } from '../../base/stats/scalability-law.ts'
import { grouped, milliseconds, percent, percentNumber, withinReach } from '../../base/text/numbers.ts'
import { hanging, wrapped } from '../../base/text/wrap.ts'
import type { Style } from '../document/style.ts'
import { strong } from '../document/style.ts'
import { plainTable } from '../document/terminal/table.ts'

const LABEL_WIDTH = 13

/** `4,200 ops/s with write.p99<20ms` */
export function foundText({ objective, ratePerSecond, low, high, boots }: RateSearchResult, style: Style): string {
  if (ratePerSecond === null) {
    const isShort = boots.every(({ tries }) => tries.every(({ value }) => value === null))
    return `no rate met ${objective.text}${isShort ? ': too few samples; use a longer --duration' : ''}`
  }
  const dash = style.hasUnicode ? '–' : '-'
  const interval = low === null || high === null ? null : { low, high }
  const range =
    interval === null ? '' : ` (${withinReach(interval.low, interval)}${dash}${withinReach(interval.high, interval)})`
  return `${grouped(ratePerSecond)} ops/s${range} with ${objective.text}`
}

/** A table with every rate that the search tried, in order. */
export function triesLines({ objective, boots }: RateSearchResult, style: Style): readonly string[] {
  const columns = [
    ...['target/s', 'ops/s', objective.text.replace(/[<>=].*/, '')].map(
      (title) => ({ title, align: 'right' }) as const,
    ),
    { title: 'result', align: 'left' } as const,
    { title: 'step', align: 'left' } as const,
  ]
  const rows = boots.flatMap(({ tries }) =>
    tries.map(({ ratePerSecond, opsPerSecond, value, isKept, purpose, clientLimited }) => [
      grouped(ratePerSecond),
      grouped(opsPerSecond),
      value === null ? 'too few' : objective.unit === 'us' ? milliseconds(value) : grouped(value),
      isKept ? 'PASS' : 'FAIL',
      purpose + (clientLimited === null ? '' : ', load generator overloaded'),
    ]),
  )
  const title = `${strong('Rates tried', style)}${objective.unit === 'us' ? ' (latency in ms)' : ''}`
  return [title, plainTable(columns, rows, style)]
}

/** The peak of a sweep in a sentence. */
export function scalabilitySummary({ over, points, law, refused }: ScalabilityResult): string {
  const unit = unitOf(over)
  if (law === null) return `no scalability model: ${refused ?? ''}`
  if (law.knee === null) return `no peak up to ${grouped(10 * largestOf(points))} ${unit}`
  const isBeyond = law.knee.value > largestOf(points)
  return `peak at about ${grouped(law.knee.value)} ${unit}${isBeyond ? ' (extrapolated)' : ''}`
}

/** The Universal Scalability Law with its intervals, or why it does not apply. */
export function scalabilityLines({ over, points, law, refused }: ScalabilityResult, style: Style): readonly string[] {
  if (law === null) return wrapped(`No scalability model: ${refused ?? ''}.`, style.columns)
  const largest = largestOf(points)
  const dash = style.hasUnicode ? '–' : '-'
  const share = ({ value, low, high }: Estimate): string =>
    `${percent(value, 2)} (${percentNumber(low, 2)}${dash}${percentNumber(high, 2)})`
  const peak =
    law.knee === null
      ? `none up to ${grouped(10 * largest)} ${unitOf(over)}`
      : `${withinReach(law.peakPerSecond ?? 0, null)} ops/s at ${grouped(law.knee.value)} ${unitOf(over)} ` +
        `(${grouped(law.knee.low)}${dash}${grouped(law.knee.high)})` +
        (law.knee.value > largest ? `; extrapolated: the sweep ends at ${grouped(largest)}` : '')
  const fit = `explains ${percent(law.rSquared, 2)} of the variance; largest error ${percent(law.worstResidual, 2)}`
  return [
    `${strong('Universal Scalability Law', style)} (95 % confidence intervals)`,
    `contention   ${share(law.contention)}`,
    `coherency    ${share(law.coherency)}`,
    ...hanging('peak', peak, LABEL_WIDTH, style.columns),
    ...hanging('fit', fit, LABEL_WIDTH, style.columns),
  ]
}

function unitOf(over: ScalabilityResult['over']): string {
  return over === 'sessions' ? 'sessions' : 'requests in flight per session'
}

function largestOf(points: ScalabilityResult['points']): number {
  return Math.max(...points.map(({ concurrency }) => concurrency))
}
