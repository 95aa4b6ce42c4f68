import type { Plan } from '../../config/profile/plan.ts'
import type { BenchResult, HeadlineFigure } from '../../harness/measure/bench-result.ts'
import { counted, grouped, wholeMilliseconds, withinReach } from '../../base/text/numbers.ts'
import { replayText } from './replay-text.ts'
import { foundText, scalabilitySummary } from './search-text.ts'

/** Whether autocannon measured the latencies: its clock has a resolution of one millisecond. */
export function hasWholeMs({ workload }: Pick<Plan, 'workload'>): boolean {
  return workload.shape.via !== 'sessions'
}

/** The highest rate at which requests do not wait for a CPU core. */
export const KNEE = 'knee'

/** A phase's name in a sentence: `at 70 % of capacity`, `with 16 sessions`. */
export function placeOf(phase: string): string {
  if (phase === KNEE || phase.endsWith(` of ${KNEE}`)) return `at ${phase.replace(KNEE, `the ${KNEE}`)}`
  const [, swept, value] = /^(sessions|in flight) (.+)$/.exec(phase) ?? []
  if (phase === 'replay') return 'in the replay'
  if (swept === undefined) return `at ${phase}`
  const noun = swept === 'sessions' ? 'session' : 'request'
  const counted = `with ${value} ${noun}${value === '1' ? '' : 's'}`
  return swept === 'sessions' ? counted : `${counted} in flight per session`
}

/**
 * Throughput and latency of a run, and how certain they are. A figure has no more digits than its interval supports, and two
 * without an interval.
 */
export function headlineRows(result: BenchResult): readonly (readonly [label: string, text: string])[] {
  const { headline, boots, partial, plan, phases, rateSearch, scalability } = result
  if (headline.length === 0) return scalability === null ? [] : [['Scaling', scalabilitySummary(scalability)]]
  const rowOf = (label: string, figures: readonly HeadlineFigure[]): [string, string][] => {
    const [first] = figures
    if (first === undefined) return []
    const rate = phases.find(({ name }) => name === first.phase)?.ratePerSecond ?? null
    const target =
      rate === null || first.phase === 'replay' || first.phase.endsWith('/s') ? '' : ` (${grouped(rate)} ops/s)`
    const place =
      first.phase === KNEE
        ? `at ${grouped(rate ?? 0)} ops/s, without waiting for a CPU core`
        : `${placeOf(first.phase)}${target}`
    return [[label, `${figures.map((figure) => figureText(figure, hasWholeMs(plan))).join(', ')} ${place}`]]
  }
  const latencies = headline.filter(({ unit }) => unit === 'us')
  const atKnee = latencies.filter(({ phase }) => phase === KNEE)
  const others = latencies.filter(({ phase }) => phase !== KNEE)
  const certainty =
    boots.length > 1
      ? `95 % confidence intervals from ${counted(boots.length, 'run')}`
      : `single run, no confidence interval${partial ? '' : '; use --repeat 5'}`
  const replay = replayText(result)
  return [
    ...(rateSearch === null ? [] : [['Highest rate', foundText(rateSearch)] as const]),
    ...rowOf(
      'Throughput',
      headline.filter(({ unit }) => unit === 'ops/s'),
    ),
    ...rowOf('Latency', atKnee),
    ...rowOf(atKnee.length === 0 ? 'Latency' : 'Under load', others),
    ...(replay === null ? [] : [['Replay', replay] as const]),
    ...(scalability === null ? [] : [['Scaling', scalabilitySummary(scalability)] as const]),
    ['Precision', certainty],
  ]
}

function figureText({ metric, unit, value, low, high }: HeadlineFigure, isWhole: boolean): string {
  const name = metric.slice(metric.indexOf('.') + 1)
  const label = unit === 'ops/s' ? '' : `${name} `
  if (value === null) return `${label}unknown (too few samples)`
  if (unit === 'us' && isWhole) return `${label}${wholeMilliseconds(value)} ms`
  const scale = unit === 'us' ? 1_000 : 1
  const word = unit === 'us' ? 'ms' : 'ops/s'
  const interval = low === null || high === null ? null : { low: low / scale, high: high / scale }
  const text = `${label}${withinReach(value / scale, interval)} ${word}`
  if (interval === null) return text
  return `${text} (${withinReach(interval.low, interval)}–${withinReach(interval.high, interval)})`
}
