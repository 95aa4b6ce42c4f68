/** Today, recommended and price, for memory, disk, outage, latency and capacity. */
import { sizeText } from '../../base/text/numbers.ts'
import { ACCEPT_FLAG } from '../../config/deployment/offer.ts'
import { scaleText, stateText } from '../../config/profile/state-text.ts'
import { MIB } from '../../config/sizing/memory.ts'
import { FAILOVER_METRIC, metricName, metricWords } from '../../harness/measure/metric.ts'
import { hasLoad } from '../../tools/recommend/checked-load.ts'
import { meanOf, recommendedTrials } from '../../tools/recommend/headroom.ts'
import { priceText, type KnownResult } from '../../tools/recommend/known/known-result.ts'
import { valueText, type MetricEffect } from '../../tools/recommend/known/metric-effect.ts'
import { listedChanges, offersIn } from '../../tools/recommend/proposal.ts'
import { keptChanges, type MeasuredRecommendation } from '../../tools/recommend/recommendation.ts'
import { tradesOf } from '../../tools/recommend/space/search-space.ts'
import { group, paragraph, table, type Document } from '../document/document.ts'
import { confirmedFigures } from './confirmed-figures.ts'

type Row = readonly [what: string, today: string, recommended: string, price: string]

const NOT_MEASURED = 'not measured'
const SAME = 'same'

export function openingTable(recommendation: MeasuredRecommendation): Document {
  const { tuning, plan } = recommendation
  if (tuning.verdict.kind === 'nothing-works') return null
  const rows = (topic: string, metrics: readonly string[], calculated: readonly Row[] = []): readonly Row[] => {
    const own = [...metrics.flatMap((metric) => measuredRows(metric, recommendation)), ...calculated]
    if (own.length === 0) return [[topic, NOT_MEASURED, '', '']]
    return own.map(([what, ...cells]) => [`${topic}: ${what}`, ...cells])
  }
  const objective = metricName(recommendation.objective.metric)
  const latencies = [/\.(p\d+|mean|max)$/.test(objective) ? objective : 'all.p99', 'all.p99', 'write.p50', 'read.p50']
  const latency = latencies.filter((metric) => measuredRows(metric, recommendation).length > 0).slice(0, 1)
  const outages = ['outage.hang', 'outage.crash', 'restart.withData', 'restart.withoutData']
  // A heap of the built-in engine says nothing about a JVM.
  const memory = plan.engine === 'apache' ? ['heap.live', 'memory.peak'] : []
  return group(
    table(
      ['', 'today', 'recommended', 'price'],
      [
        ...rows('memory', memory, heapRows(recommendation)),
        ...rows('disk', ['snapshot.size', 'disk.writtenPerDay', 'disk.space']),
        ...rows('outage', outages),
        ...rows('latency', latency),
        ...rows('capacity', ['all.opsPerSecond']),
      ],
    ),
    paragraph(conditionsText(recommendation)),
  )
}

/** The metric, and one more row for each open offer that improves it. */
function measuredRows(metric: string, recommendation: MeasuredRecommendation): readonly Row[] {
  const { known } = recommendation
  const offers = offersIn(recommendation)
  const today = known?.today[metric] ?? searchedFigures(metric, recommendation)?.today
  const listed = listedChanges(recommendation)
  const affected = (known?.results ?? []).flatMap((result) => {
    const effect = effectOn(metric, result)
    const isListed = result.change.changes.every(({ key, to }) => listed.some((it) => it.key === key && it.to === to))
    return effect === null ? [] : [{ result, isListed, effect, factor: effect.after / effect.before }]
  })
  if (today === undefined || today === null) return []
  const applied = affected.filter(({ isListed }) => isListed)
  const value = applied.reduce((product, { factor }) => product * factor, today)
  const offered = affected.flatMap(({ result, effect, isListed, factor }): readonly Row[] => {
    const { name, price } = result.change
    const isOpen = !isListed && effect === result.benefit && offers.some((offer) => offer.name === name)
    return isOpen ? [[`${ACCEPT_FLAG} ${name}`, '', valueText(metric, value * factor), price]] : []
  })
  const prices = applied.flatMap(({ result, effect }) => (effect === result.benefit ? [priceText(result)] : []))
  const words = metric === 'all.opsPerSecond' ? 'throughput' : `${metricWords(metric)}${loadOf(metric, recommendation)}`
  const kept = keptChanges(recommendation)
  if (kept.length === 0) {
    const recommended = applied.length === 0 ? SAME : valueText(metric, value)
    return [[words, valueText(metric, today), recommended, prices.join('; ')], ...offered]
  }
  const { today: base = null, recommended = null } = searchedFigures(metric, recommendation) ?? {}
  const trades = isObjective(metric, recommendation) ? kept.map(({ key }) => `${key}: ${tradesOf(key)}`) : []
  // Both figures come from the same pairs, unless the search began with a known change.
  const before = applied.length === 0 ? (base ?? today) : today
  const after = recommended === null ? NOT_MEASURED : valueText(metric, recommended)
  return [[words, valueText(metric, before), after, [...prices, ...trades].join('; ')], ...offered]
}

/** A confirmed effect; null: none. */
function effectOn(metric: string, { benefit, effects }: KnownResult): MetricEffect | null {
  const effect = [benefit, ...effects].find((each) => each?.metric === metric)
  return effect?.verdict === 'better' || effect?.verdict === 'worse' ? effect : null
}

function searchedFigures(
  metric: string,
  recommendation: MeasuredRecommendation,
): { readonly today: number | null; readonly recommended: number | null } | null {
  const { plan, headroom } = recommendation
  if (metric === 'all.opsPerSecond' && !hasLoad(plan, 'full')) {
    const capacity = headroom?.opsPerSecond ?? null
    return { today: keptChanges(recommendation).length === 0 ? capacity : null, recommended: capacity }
  }
  const name = metric === 'outage.crash' && !isObjective(metric, recommendation) ? FAILOVER_METRIC : metric
  const { start, candidate } = confirmedFigures(recommendation, name)
  return { today: start, recommended: candidate ?? meanOf(recommendedTrials(recommendation), name) }
}

function isObjective(metric: string, { objective }: MeasuredRecommendation): boolean {
  return metric === metricName(objective.metric)
}

function loadOf(metric: string, recommendation: MeasuredRecommendation): string {
  const { known, plan } = recommendation
  if (!/\.(p\d+|mean|max)$/.test(metric)) return ''
  const isOfSearch = known?.today[metric] === undefined || keptChanges(recommendation).length > 0
  if (!isOfSearch || hasLoad(plan, 'ordinary')) return ' at ordinary load'
  if (plan.load.kind === 'capacity') return ' near full load'
  return hasLoad(plan, 'full') ? ' at full load' : ' at the given rate'
}

function heapRows(recommendation: MeasuredRecommendation): readonly Row[] {
  const key = 'jvm.heapMiB'
  const { today = null, calculated = null } = recommendation.sizing?.sizes.find((size) => size.key === key) ?? {}
  const textOf = (mebibytes: number | string | null): string => sizeText(Number(mebibytes) * MIB)
  const change = listedChanges(recommendation).find((each) => each.key === key)
  if (calculated === null || (today === null && change === undefined)) return []
  const offered = offersIn(recommendation).flatMap(({ name, isAccepted, changes }): readonly Row[] => {
    const to = changes.find((each) => each.key === key)?.to
    return isAccepted || to === undefined ? [] : [[`${ACCEPT_FLAG} ${name}`, '', textOf(to), 'less room for growth']]
  })
  const isLarger = Number(change?.to) > (today ?? 0)
  const price = isLarger ? 'more memory' : 'less room for growth'
  const cells = change === undefined ? ([SAME, ''] as const) : ([textOf(change.to), price] as const)
  return [['heap, calculated', today === null ? 'unknown' : textOf(today), ...cells], ...offered]
}

function conditionsText({ plan, known, tuning }: MeasuredRecommendation): string {
  if ((known?.trials ?? 0) + tuning.records.length === 0) return ''
  const engine =
    plan.engine === 'apache'
      ? 'Measured on Apache ZooKeeper'
      : 'Measured on the built-in engine, whose figures are not those of Apache ZooKeeper'
  const state = stateText(plan)
  const hint =
    plan.production === undefined ? ' Add --from to measure memory and disk with the state of your servers.' : ''
  return `${engine}${state === null ? '' : `, with ${state}`}.${hint} ${scaleText(plan) ?? ''}`.trim()
}
