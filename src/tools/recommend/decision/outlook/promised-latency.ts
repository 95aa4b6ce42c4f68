/** Carries the trials of remedies over to production. */
import { STAGES, stageTimes, timeIn, type Breakdown } from '../../../../config/production/latency/breakdown.ts'
import { sidesOf, type RaceRow } from '../../race/row.ts'
import { latenciesIn, latenciesOf, meanMsOf, type Latencies } from '../../trials/latency-metrics.ts'
import type { MeasuredRecommendation } from '../recommendation.ts'

type Figures = Pick<MeasuredRecommendation, 'latency' | 'today'> & Partial<Pick<MeasuredRecommendation, 'race'>>

/** Whether the counters of production give separate times for reads and writes. */
export function hasOwnLatencies<Latency extends Pick<Breakdown, 'gap'>>(
  latency: Latency | null | undefined,
): latency is Latency {
  return latency !== null && latency !== undefined && latency.gap !== 'one-total'
}

/** The test servers stand in for production if that has no counters. */
export function todaysLatencies({ latency, today }: Figures): Latencies {
  return hasOwnLatencies(latency) ? latenciesOf(latency) : latenciesIn(today?.metrics ?? {})
}

/** @param names of remedies with a promise */
export function latenciesAfter(names: readonly string[], figures: Figures): Latencies {
  const today = figures.today?.metrics ?? {}
  const own = (figures.race?.rows ?? []).filter(({ candidate }) => names.includes(candidate.name))
  const lacksCause = own.some(({ candidate }) => candidate.remedy?.trial === 'copy')
  return own.reduce(withRemedy, lacksCause ? latenciesIn(today) : todaysLatencies(figures))
}

/** Its stages shrink by the measured factor. The others keep the time of production, plus any that the remedy has added. */
function withRemedy(latencies: Latencies, row: RaceRow): Latencies {
  const { remedy } = row.candidate
  const sides = sidesOf(row)
  if (remedy === undefined || sides === null) return latencies
  const before = latenciesIn(sides.without)
  const after = latenciesIn(sides.withChange)
  const { stages } = remedy
  const others = STAGES.filter((stage) => !stages.includes(stage))
  const addedMs = Math.max(0, timeIn(after.write, others) - timeIn(before.write, others))
  const factor = ratioOf(timeIn(after.write, stages), timeIn(before.write, stages))
  return {
    write: stageTimes(
      (stage) => latencies.write[stage] * (stages.includes(stage) ? factor : 1) + (stage === 'rest' ? addedMs : 0),
    ),
    readMs: latencies.readMs * ratioOf(after.readMs, before.readMs),
  }
}

function ratioOf(after: number, before: number): number {
  return before === 0 ? 1 : after / before
}

/** Today's trials show a remedy only if its cause is the one thing that the test servers lack. */
export function hasPromise(row: RaceRow, figures: Figures): boolean {
  const { remedy } = row.candidate
  if (remedy?.trial !== 'copy') return remedy !== undefined && row.outcome === 'gain'
  const { latency, today } = figures
  const copyMs = meanMsOf(latenciesIn(today?.metrics ?? {}), remedy.request)
  const lacking =
    latency?.causes.filter(({ stage, kind }) => stage === null || kind === 'costly-reads' || kind === 'unexplained') ??
    []
  const hasLoad = today?.copy !== undefined && today.copy.verdict !== 'differs'
  const isFaster = copyMs > 0 && copyMs < meanMsOf(todaysLatencies(figures), remedy.request)
  return row.outcome === 'calculated' && lacking.length === 1 && hasLoad && isFaster
}
