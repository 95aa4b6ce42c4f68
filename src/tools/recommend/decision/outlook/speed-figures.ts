/** The latencies at the rate of production, and the share of the capacity that this rate uses. */
import { IN_SERVER, USED_CAPACITY } from '../../../../harness/measure/result/metric.ts'
import { productionRate } from '../../facts/checked-load.ts'
import { settingsText } from '../../facts/settings.ts'
import { isConfirmedGain, isConfirmedLoss, isSame } from '../../race/gain-rule.ts'
import { sidesOf, type RaceRow } from '../../race/row.ts'
import { CAPACITY, meanMsOf } from '../../trials/latency-metrics.ts'
import { isLatencyPrice, isWorthwhile, type BeforeAndAfter } from '../../trials/worth.ts'
import { ownRowOf } from '../proposal.ts'
import { makersOf, type MeasuredRecommendation } from '../recommendation.ts'
import { testedSettings } from '../whole-advice.ts'
import { predictionOf, scaledFromProduction, untestedFigure, type Prediction } from './prediction.ts'
import { hasOwnLatencies, hasPromise, latenciesAfter, todaysLatencies } from './promised-latency.ts'

/**
 * @param whole the pairs of exactly these changes; null: there were none
 * @returns none unless the trials are for the load of production
 */
export function speedFigures(recommendation: MeasuredRecommendation, whole: RaceRow | null): readonly Prediction[] {
  const { today: figures, plan } = recommendation
  const rate = productionRate(plan)
  if (figures === undefined || figures.usedShare === null || rate === null) return []
  const applied = appliedRemedies(recommendation)
  const settings = testedSettings(recommendation)
  const isUnchanged = settings !== null && settingsText(settings) === ''
  const sides = applied.map(sidesOf).findLast((each) => each !== null)
  const together = whole && sidesOf(whole)
  const pair = together ?? sides
  const verdictOn = (metric: string): Prediction['effect'] => {
    const effect = whole?.effects.find((each) => each.metric === (metric === USED_CAPACITY ? CAPACITY : metric))
    if (effect === undefined || !isConfirmedLoss(effect))
      return effect !== undefined && isConfirmedGain(effect) ? 'better' : 'open'
    return 'worse'
  }
  const figure = (metric: string, before: number, factor: number): Prediction => {
    if (isUnchanged) return predictionOf({ metric, before, after: before })
    if (!Number.isFinite(factor)) return untestedFigure(metric, before)
    return { ...predictionOf({ metric, before, after: before * factor }), effect: verdictOn(metric) }
  }
  const factorOf = (metric: string): number => (pair?.withChange[metric] ?? NaN) / (pair?.without[metric] ?? NaN)
  const promised = latenciesAfter(
    applied.map(({ candidate }) => candidate.name),
    recommendation,
  )
  // The JVMs of the last pair are warmer than those of the first trials.
  const metrics = { ...figures.metrics, ...(applied.length === 0 && together?.without) }
  const todays = todaysLatencies({ ...recommendation, today: { ...figures, metrics } })
  const losses = applied.flatMap(({ effects }) => effects.filter(isConfirmedLoss)).map(({ metric }) => metric)
  const withRemedies = (both: BeforeAndAfter): Prediction => {
    const { metric } = both
    if (isLatencyPrice(both) || losses.includes(metric)) return { ...predictionOf(both), effect: 'worse' }
    if (isWorthwhile(both) && applied.some((row) => showsGain(row, metric)))
      return { ...predictionOf(both), effect: 'better' }
    const staysSame = applied.every(({ effects }) => effects.some((each) => each.metric === metric && isSame(each)))
    return { ...predictionOf(both), effect: staysSame ? 'same' : 'open' }
  }
  const hasCounters = hasOwnLatencies(recommendation.latency)
  const latencies = (['write', 'read'] as const).flatMap((request): Prediction | [] => {
    const metric = IN_SERVER[request]
    // A saved record of production has the mean latencies, but not the counters behind them.
    const savedMs = hasCounters || applied.length > 0 ? undefined : plan.production?.[`${request}LatencyMs`]?.value
    const before = 1_000 * (savedMs ?? meanMsOf(todays, request))
    if (before === 0) return []
    const prediction =
      applied.length === 0
        ? figure(metric, before, factorOf(metric))
        : withRemedies({ metric, before, after: 1_000 * meanMsOf(promised, request) })
    return hasCounters || savedMs !== undefined ? scaledFromProduction(prediction) : prediction
  })
  const capacity = together?.without[CAPACITY] ?? rate / figures.usedShare
  return [...latencies, figure(USED_CAPACITY, (100 * rate) / capacity, 1 / factorOf(CAPACITY))]
}

/** Test servers that lack the cause need no pairs. */
function showsGain({ outcome, effects }: RaceRow, metric: string): boolean {
  return outcome === 'calculated' || effects.some((each) => each.metric === metric && isConfirmedGain(each))
}

/** The remedies in the files that have a promise. */
function appliedRemedies(recommendation: MeasuredRecommendation): readonly RaceRow[] {
  return recommendation.proposals
    .filter((proposal) => makersOf(proposal, recommendation).some(({ decision }) => decision === 'applied'))
    .flatMap((proposal) => ownRowOf(proposal) ?? [])
    .filter((result) => hasPromise(result, recommendation))
}
