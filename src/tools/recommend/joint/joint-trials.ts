/** Measures the recommended and the accepted changes together, beside today. The journal keeps the outcome for each set. */
import { assert } from '../../../base/kernel/assert.ts'
import { THRESHOLDS } from '../../../base/stats/thresholds.ts'
import { ALL_RECOMMENDED } from '../../../config/deployment/offer.ts'
import { findCost, type CostName } from '../../../harness/measure/costs/cost-metrics.ts'
import { metricName } from '../../../harness/measure/metric.ts'
import { TIME_OVER } from '../budget.ts'
import { hasLoad, type CheckedLoad } from '../checked-load.ts'
import { advised } from '../conclusion.ts'
import type { JointPair, JointTrials, TrialEvidence } from '../evidence.ts'
import type { Measured, SavedMeasurements } from '../final-measurements.ts'
import type { TestName } from '../known/known-change.ts'
import { lossesOf, METRICS_OF, type Survey } from '../known/known-result.ts'
import { effectOn, type MetricEffect, type MetricPair } from '../known/metric-effect.ts'
import { unitOf } from '../prediction.ts'
import type { RecommendFacts } from '../recommend-facts.ts'
import { isMeasured, keptChanges, type MeasuredRecommendation } from '../recommendation.ts'
import type { LoggedTrial, RunTrial } from '../trial-log.ts'
import {
  appliedResults,
  differenceIn,
  isByLog,
  JOINT_METRICS,
  jointSettings,
  pairOf,
  settingsText,
} from './joint-figures.ts'
import { withJointVerdict } from './joint-verdict.ts'

interface JointOptions {
  readonly facts: RecommendFacts
  readonly saved: SavedMeasurements
  /** Starts from today's plan. A trial is stopped when `leftMs` runs out. */
  readonly run: RunTrial
  readonly leftMs: () => number
  /** The costs that the test servers can show. */
  readonly costs: readonly CostName[]
  /** The number of the first trial. */
  readonly number: number
  readonly onRecord: (record: LoggedTrial) => void
}

type Settings = JointTrials['settings']

/** A change that loses its recommendation leaves another set, which is measured in turn. */
export async function withJointTrials(evidence: TrialEvidence, options: JointOptions): Promise<TrialEvidence> {
  const runner = new JointRunner(options)
  let current = evidence
  let measured: string | null = null
  for (;;) {
    const advice = advised(options.facts, current)
    assert(isMeasured(advice), 'the evidence has trials')
    const settings = jointSettings(advice)
    const subject = settingsText(settings)
    if (settings === null || subject === '' || subject === measured) return current
    if (advice.known?.survey === undefined && speedClaims(advice).length === 0) return current
    measured = subject
    const joint = await runner.outcomeFor(advice, settings)
    const proposals = current.proposals.map((each) => withJointVerdict(each, advice, joint))
    current = { ...current, proposals, results: { ...current.results, joint } }
    if (joint.kind === 'not-measured' && joint.why !== TIME_OVER && 'jvm.heapMiB' in settings) {
      const stance = { position: 'your-choice', reason: `With the smaller heap, ${joint.why}.` } as const
      current = { ...current, sizeStances: { 'smaller-heap': stance } }
    }
  }
}

/** The metrics of speed whose pairs had only a part of the changes. */
function speedClaims(advice: MeasuredRecommendation): readonly string[] {
  const results = appliedResults(advice)
  const isSearched = keptChanges(advice).length > 0
  // The search runs on top of the changes that are made.
  if (isSearched ? results.every(({ outcome }) => outcome === 'made') : results.length < 2) return []
  const ofKnown = results.flatMap((result) => [
    ...(result.benefit === null ? [] : [result.benefit]),
    ...lossesOf(result),
  ])
  const objective = metricName(advice.objective.metric)
  const isRepeatable = isSearched && hasLoad(advice.plan, loadOf(objective))
  const all = [...ofKnown.map(({ metric }) => metric), ...(isRepeatable ? [objective] : [])]
  return [...new Set(all)].filter((metric) => findCost(metric) === null)
}

function loadOf(metric: string): CheckedLoad {
  return unitOf(metric) === 'per-second' ? 'full' : 'ordinary'
}

class JointRunner {
  readonly #options: JointOptions
  #number: number
  /** Why the last trial without figures had none. */
  #problem = TIME_OVER
  /** Why a trial with the current changes has failed. Earlier pairs do not make up for that. */
  #failure: string | null = null

  constructor(options: JointOptions) {
    this.#options = options
    this.#number = options.number
  }

  async outcomeFor(advice: MeasuredRecommendation, settings: Settings): Promise<Measured<JointTrials>> {
    const { saved, facts } = this.#options
    const name = `joint ${settingsText(settings)}`
    // Only a name tries again: `--accept recommended` must not take a change that the user has seen as untested.
    const attempt = `${name} for ${facts.accepted.filter((each) => each !== ALL_RECOMMENDED).join(',')}`
    const earlier = saved.find<JointTrials>(attempt) ?? saved.find<JointTrials>(name)
    if (earlier !== null) return earlier
    const value = await this.#measure(advice, settings)
    const why = this.#failure ?? this.#problem
    this.#failure = null
    return value === null
      ? saved.save(attempt, { kind: 'not-measured', why })
      : saved.save(name, { kind: 'measured', value })
  }

  async #measure(advice: MeasuredRecommendation, settings: Settings): Promise<JointTrials | null> {
    const survey = advice.known?.survey
    const costs: JointPair[] = []
    if (survey !== undefined) {
      const changed = await this.#trial('failures', settings)
      if (changed === null) return null
      costs.push(pairOf(survey, changed, settings))
    }
    const speed = await this.#speed(speedClaims(advice), settings)
    if (speed === null) return null
    const varying = JOINT_METRICS.filter((metric) => unitOf(metric) !== 'bytes' || metric === 'memory.peak')
    const isOpen = (): boolean =>
      varying.some((metric) => !isByLog(metric, costs) && differenceIn(metric, costs) === 'worse')
    while (survey !== undefined && costs.length < THRESHOLDS.pairs.verdict && isOpen()) {
      const pair =
        this.#options.leftMs() < 2 * survey.tookMs ? null : await this.#pair('failures', settings, costs.length)
      if (pair === null) break
      costs.push(pair)
    }
    return this.#failure === null ? { settings, costs, speed } : null
  }

  async #speed(metrics: readonly string[], settings: Settings): Promise<readonly MetricEffect[] | null> {
    const effects: MetricEffect[] = []
    for (const load of new Set(metrics.map(loadOf))) {
      const pairs: MetricPair[] = []
      while (pairs.length < THRESHOLDS.pairs.verdict) {
        const pair = await this.#pair(load, settings, pairs.length)
        if (pair === null) break
        pairs.push([pair.today, pair.changed])
      }
      if (pairs.length < THRESHOLDS.pairs.interval) return null
      effects.push(...metrics.flatMap((metric) => (loadOf(metric) === load ? (effectOn(metric, pairs) ?? []) : [])))
    }
    return effects
  }

  /** The order alternates, which cancels a drift of the machine. */
  async #pair(test: TestName, settings: Settings, index: number): Promise<JointPair | null> {
    const isTodayFirst = index % 2 === 0
    const first = await this.#trial(test, isTodayFirst ? null : settings)
    const second = first && (await this.#trial(test, isTodayFirst ? settings : null))
    if (first === null || second === null) return null
    return isTodayFirst ? pairOf(first, second, settings) : pairOf(second, first, settings)
  }

  /** @param settings null: today */
  async #trial(test: TestName, settings: Settings | null): Promise<Survey | null> {
    const { run, leftMs, onRecord } = this.#options
    this.#problem = TIME_OVER
    if (leftMs() <= 0) return null
    const costs = this.#options.costs.filter((name) => test === 'failures' && METRICS_OF.failures.includes(name))
    const known = { test, name: settings && ALL_RECOMMENDED, settings: settings ?? {}, costs }
    const check = { load: test === 'full' ? 'full' : 'ordinary', known } as const
    const request = { purpose: 'check', configuration: new Map(), fraction: 1, check, number: this.#number++ } as const
    const record = { ...request, ...(await run(request)) }
    onRecord(record)
    const { outcome } = record
    if (outcome.kind === 'failed') this.#problem = `a trial failed (${outcome.what})`
    if (outcome.kind === 'failed' && settings !== null) this.#failure = this.#problem
    return outcome.kind === 'measured'
      ? { metrics: outcome.metrics, costs: outcome.costs ?? [], tookMs: record.tookMs }
      : null
  }
}
