/** The figures of today and of the recommended changes together. */
import { median } from '../../../base/stats/quantile.ts'
import { THRESHOLDS } from '../../../base/stats/thresholds.ts'
import { findKnob } from '../../../config/catalogue/catalogue.ts'
import { engineSupport } from '../../../config/catalogue/engine-support.ts'
import { isJvmKey } from '../../../config/profile/jvm-options.ts'
import { MIB } from '../../../config/sizing/memory.ts'
import type { Metrics } from '../../../harness/trial/trial.ts'
import type { JointPair, JointTrials } from '../evidence.ts'
import { METRICS_OF, type KnownResult, type Survey } from '../known/known-result.ts'
import { unitOf, type Prediction } from '../prediction.ts'
import { listedChanges } from '../proposal.ts'
import { isOfMembers, type ListedChange } from '../proposed-fix.ts'
import type { MeasuredRecommendation } from '../recommendation.ts'

/** Few trials show only large differences. A difference must reach the factor and the amount, in every pair. */
const NOTICED = {
  bytes: { factor: 1.1, amount: 8 * MIB },
  ms: { factor: 1.25, amount: 500 },
  byLog: { factor: 1, amount: 250 },
  percent: { factor: 1, amount: 10 },
  us: { factor: 1.5, amount: 1_000 },
} as const
/** These depend on the hardware or on the age of a JVM, so they appear only as a price, and only with that many pairs. */
const ONLY_PRICES: Readonly<
  Record<string, { readonly factor: number; readonly amount: number; readonly pairs: number }>
> = {
  'read.p50': { ...NOTICED.us, pairs: THRESHOLDS.pairs.verdict },
  'write.p50': { ...NOTICED.us, pairs: THRESHOLDS.pairs.verdict },
  'cpu.perRequest': { factor: 1.3, amount: 0, pairs: THRESHOLDS.pairs.interval },
  'memory.peak': { factor: 1.25, amount: 128 * MIB, pairs: 1 },
}
export const JOINT_METRICS = [...new Set([...METRICS_OF.failures, ...Object.keys(ONLY_PRICES)])]

/** These settings change neither the start of a server nor the speed of a replay. */
const BESIDE_START = /^(snapCount|snapSizeLimitInKb|initLimit|syncLimit|autopurge\..*)$/

/** The start of a JVM varies more than a longer log adds. So both sides share the parts that the settings leave alone. */
export function pairOf(today: Survey, changed: Survey, settings: JointTrials['settings']): JointPair {
  if (!Object.keys(settings).every((key) => BESIDE_START.test(key)))
    return { today: today.metrics, changed: changed.metrics }
  const pooled = (own: Survey, other: Survey): Metrics => {
    const times = own.costs.flatMap(({ metric, log }) => {
      const second = other.costs.find((cost) => cost.metric === metric)?.log
      if (log === undefined || second === undefined) return []
      const replayMs = log.transactions * (log.msPerTransaction + second.msPerTransaction)
      return [[metric, (log.withoutLogMs + second.withoutLogMs + replayMs) / 2] as const]
    })
    return { ...own.metrics, ...Object.fromEntries(times) }
  }
  const hasLog = ({ costs }: Survey, name: string): boolean =>
    costs.some(({ metric, log }) => metric === name && log !== undefined)
  const byLog =
    'snapCount' in settings ? METRICS_OF.failures.filter((name) => hasLog(today, name) && hasLog(changed, name)) : []
  return { today: pooled(today, changed), changed: pooled(changed, today), byLog }
}

export function isByLog(metric: string, pairs: readonly JointPair[]): boolean {
  return pairs.every(({ byLog = [] }) => byLog.includes(metric))
}

export function differenceIn(metric: string, pairs: readonly JointPair[]): Prediction['effect'] {
  const unit = unitOf(metric)
  const ofUnit = unit === 'count' || unit === 'per-second' ? NOTICED.percent : NOTICED[unit]
  const { factor, amount } = isByLog(metric, pairs) ? NOTICED.byLog : (ONLY_PRICES[metric] ?? ofUnit)
  const exceeds = (one = NaN, other = NaN): boolean => one >= factor * other && one - other >= amount
  if (pairs.every(({ today, changed }) => exceeds(changed[metric], today[metric]))) return 'worse'
  return pairs.every(({ today, changed }) => exceeds(today[metric], changed[metric])) ? 'better' : 'same'
}

/** @param benefits the metrics that a change is meant to improve. A shorter time in another one counts as chance */
export function costFigures(pairs: readonly JointPair[], benefits: readonly string[]): readonly Prediction[] {
  const isShown = (metric: string): boolean => {
    const price = ONLY_PRICES[metric]
    return price === undefined || (pairs.length >= price.pairs && differenceIn(metric, pairs) === 'worse')
  }
  return JOINT_METRICS.filter(isShown).flatMap((metric): Prediction | [] => {
    const today = pairs.flatMap((pair) => pair.today[metric] ?? [])
    const changed = pairs.flatMap((pair) => pair.changed[metric] ?? [])
    if (changed.length === 0) return []
    const figure = { metric, unit: unitOf(metric), basis: 'measured' } as const
    if (today.length === 0 && metric === 'disk.space')
      return { ...figure, today: null, promised: median(changed), effect: 'better' }
    const effect = differenceIn(metric, pairs)
    const isChance = effect === 'better' && figure.unit !== 'bytes' && !benefits.includes(metric)
    if (effect !== 'same' && !isChance) return { ...figure, today: median(today), promised: median(changed), effect }
    const both = median([...today, ...changed])
    return { ...figure, today: both, promised: both, effect: 'same' }
  })
}

/** The settings of a decision for test servers; null if it changes the ensemble itself. */
export function jointSettings(recommendation: MeasuredRecommendation): JointTrials['settings'] | null {
  const { plan } = recommendation
  const changes = listedChanges(recommendation)
  if (changes.some((change) => isOfMembers(change) || ['security', 'dataLogDir'].includes(change.key))) return null
  const isTested = ({ key, to, source }: ListedChange): boolean => {
    // All trials have the fixes of lint, the pins, room for their connections, and as much heap as they need and get.
    if (source === 'fix' || source === 'pin' || key.endsWith('Cnxns')) return false
    if (!isJvmKey(key)) return findKnob(key) !== null && (plan.engine === 'apache' || engineSupport(key).honoured)
    const isLarger = key === 'jvm.heapMiB' && source !== 'search' && Number(to) * MIB >= (plan.apache?.heapBytes ?? 0)
    return plan.engine === 'apache' && !isLarger
  }
  return Object.fromEntries(changes.filter(isTested).map(({ key, to }) => [key, to ?? '']))
}

export function settingsText(settings: JointTrials['settings'] | null): string {
  return Object.entries(settings ?? {})
    .map((entry) => entry.join('='))
    .sort()
    .join(' ')
}

export function appliedResults({ known, proposals }: MeasuredRecommendation): readonly KnownResult[] {
  return (known?.results ?? []).filter(({ change }) =>
    proposals.some(({ name, decision }) => name === change.name && decision === 'applied'),
  )
}
