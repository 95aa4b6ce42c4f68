/** Reads the trials of a release before 0.9.0 as rows of the race. Their verdicts stand. */
import type { PairedVerdict } from '../../../../base/stats/paired-verdict.ts'
import { THRESHOLDS } from '../../../../base/stats/thresholds.ts'
import { defaultText } from '../../../../config/catalogue/catalogue.ts'
import type { ValueChange } from '../../../../config/deployment/fix.ts'
import { ALL_RECOMMENDED } from '../../../../config/deployment/offer.ts'
import { findCost, metricName } from '../../../../harness/measure/result/metric.ts'
import type { Metrics } from '../../../../harness/trial/trial.ts'
import {
  candidateOf,
  COST_QUESTION,
  NEEDS_APACHE,
  settingsOfAll,
  type Candidate,
} from '../../../../tools/recommend/candidates/candidate.ts'
import { keysThatNeed } from '../../../../tools/recommend/facts/default-values.ts'
import type { Objective } from '../../../../tools/recommend/facts/objective.ts'
import { settingsText, valuesAfter, type SettingValues } from '../../../../tools/recommend/facts/settings.ts'
import { costsIn } from '../../../../tools/recommend/race/cost-rule.ts'
import { isConfirmedLoss } from '../../../../tools/recommend/race/gain-rule.ts'
import { trialsWith } from '../../../../tools/recommend/race/race-result.ts'
import {
  estimateOf,
  rowWithoutPairs,
  type TestedChange,
  type RacePair,
  type RaceRow,
  type RowCost,
} from '../../../../tools/recommend/race/row.ts'
import { SEARCH_OFFER } from '../../../../tools/recommend/search/wide-search.ts'
import type { Measured } from '../../../../tools/recommend/trials/saved-measurements.ts'
import { CAPACITY } from '../../../../tools/recommend/trials/latency-metrics.ts'
import { restoredChange, type MetricEffect } from '../published-effects.ts'
import { MEDIANS, type TestName } from '../../../../tools/recommend/trials/tests.ts'
import { meanOf, type LoggedTrial } from '../../../../tools/recommend/trials/logged-trial.ts'
import { isWorthwhile } from '../../../../tools/recommend/trials/worth.ts'
import type { JointTrials, PublishedKnownResult, ReleasedCandidate, ReleasedRow, SavedTrials } from './version-1.ts'
import type { RatioInterval } from '../speed-verdict.ts'
import { asking } from '../../../../advice/judgement/proposal.ts'
import { restoredCandidate } from '../published-proposals.ts'

const OF_RACE = {
  kept: 'gain',
  offered: 'gain',
  repaired: 'priced',
  'no-gain': 'no-gain',
  loss: 'loss',
  unconfirmed: 'unconfirmed',
  failed: 'failed',
  'no-time': 'no-time',
  'needs-apache': 'not-measured',
} as const
const OF_KNOWN = {
  made: 'gain',
  offered: 'gain',
  calculated: 'calculated',
  'no-gain': 'no-gain',
  unfinished: 'no-time',
  'not-measured': 'not-measured',
} as const

/** @param trials of its journal */
export function rowsOfReleased(result: SavedTrials, trials: readonly LoggedTrial[]): readonly RaceRow[] {
  const known = (result.known?.results ?? []).map(rowOfKnown)
  const raced = (result.race?.rows ?? [])
    .filter(
      ({ outcome, candidates }) =>
        outcome !== 'kept' && !known.some(({ candidate }) => candidate.name === candidates[0]?.name),
    )
    .map((row) => rowOfRace(row, result))
  const forApache = (result.race?.forApache ?? []).map((each) =>
    rowWithoutPairs({ ...candidateOfRace([each], result), ...NEEDS_APACHE }, 'not-measured', NEEDS_APACHE.obstacle),
  )
  const searched = rowOfSearch(result, trials)
  const base = searched === null ? [] : [searched.candidate.name]
  return [
    ...known,
    ...(searched === null ? [] : [searched]),
    ...raced.map((row) => (row.outcome === 'gain' ? { ...row, base } : row)),
    ...(result.race === undefined ? rejectedRows(result, trials) : []),
    ...forApache,
  ]
}

/** The kept changes were confirmed only together, so they are one row. */
function rowOfSearch(result: SavedTrials, trials: readonly LoggedTrial[]): RaceRow | null {
  const { verdict, race, offers = [], withdrawn = [] } = result
  const offer = offers.find(({ name }) => name === SEARCH_OFFER)
  const isConfirmed =
    verdict.kind === 'better' || verdict.kind === 'start-fails' || withdrawn.some(({ source }) => source === 'search')
  const kept = result.changes.filter(({ kind }) => isConfirmed && kind === 'kept')
  const settings = valuesAfter(
    kept.length > 0
      ? kept
      : (offer?.changes ?? []).map(({ key, to }) => ({ key, to: to ?? defaultText(key, 1, () => null) })),
  )
  if (Object.keys(settings).length === 0) return null
  const label = race?.rows
    .flatMap((row) => (row.outcome === 'kept' ? row.candidates.map((each) => each.label) : []))
    .join(', ')
  const candidate = candidateOf({
    name: SEARCH_OFFER,
    source: 'search',
    settings,
    changes: offer?.changes ?? editsOf(settings, result),
    ...(label && { label }),
    ...(offer && { ...asking(offer.question), losses: offer.losses }),
  })
  const ofVerdict = verdict.kind === 'better' ? [effectOfGain(verdict.gain, result, trials)] : []
  return { ...rowWithoutPairs(candidate, 'gain'), effects: race?.confirmation.map(effectOfRace) ?? ofVerdict }
}

/** Releases before 0.8.0 have only the ratio of the objective. */
function rejectedRows(result: SavedTrials, trials: readonly LoggedTrial[]): readonly RaceRow[] {
  const rowOf = (settings: SettingValues, gain: RatioInterval | null): RaceRow | [] => {
    const candidate = candidateOf({
      name: settingsText(settings),
      source: 'search',
      settings,
      changes: editsOf(settings, result),
    })
    return gain === null
      ? []
      : { ...rowWithoutPairs(candidate, 'no-gain'), effects: [effectOfGain(gain, result, trials)] }
  }
  const screened = result.guided?.screened?.filter(({ outcome }) => outcome !== 'confirmed')
  if (screened !== undefined)
    return screened.flatMap(({ settings, effect }) => rowOf(settings, effect && asChange(effect, result.objective)))
  return result.changes
    .filter(({ kind }) => kind === 'put-back')
    .flatMap(({ key, to, effect }) => rowOf({ [key]: to }, effect))
}

/** A gain is above 1 for better, and so the inverse of the change of a latency. */
function asChange(gain: RatioInterval, { direction }: Pick<Objective, 'direction'>): RatioInterval {
  return direction === 'raise' ? gain : { ...gain, ratio: 1 / gain.ratio, low: 1 / gain.high, high: 1 / gain.low }
}

function effectOfGain(gain: RatioInterval, result: SavedTrials, trials: readonly LoggedTrial[]): TestedChange {
  const metric = metricName(result.objective.metric)
  const { ratio, low, high } = asChange(gain, result.objective)
  const before = startFiguresOf(result, trials)[metric] ?? 0
  const pairs = Math.floor(trials.filter(({ purpose }) => purpose === 'validation').length / 2)
  // Without the journal, only the ratio is known.
  return {
    metric,
    test: 'objective',
    before: before || 1,
    after: (before || 1) * ratio,
    ratio,
    low,
    high,
    pairs,
    verdict: verdictOf(gain),
    isSettled: false,
    ...(before === 0 && { isRatioOnly: true }),
  }
}

export function startFiguresOf(result: SavedTrials, trials: readonly LoggedTrial[]): Metrics {
  if (result.race !== undefined) return result.race.start
  const metric = metricName(result.objective.metric)
  const own = trialsWith({}, 'objective', { trials, start: new Map(Object.entries(result.start)) })
  const value =
    meanOf(
      own.filter(({ purpose }) => purpose === 'validation'),
      metric,
    ) ??
    meanOf(own, metric) ??
    result.outlook?.figures.find((each) => each.metric === metric)?.today
  return typeof value === 'number' ? { [metric]: value } : {}
}

/** The smallest loss that earlier releases counted. */
const EARLIER_LOSS_LOG = 0.02

/** Earlier releases decided by the interval, and their results print as they were decided. */
export function verdictOf({ verdict, ratio, low, high }: RatioInterval): PairedVerdict {
  if (verdict !== undefined) return verdict
  if (low > 1) return 'better'
  return high < 1 && Math.log(ratio) < -EARLIER_LOSS_LOG ? 'worse' : 'inconclusive'
}

/** The edits as the result has them, with the lines that have no effect without them. */
function editsOf(settings: SettingValues, result: SavedTrials): readonly ValueChange[] {
  const { differences = [], offers = [] } = result
  const stored = [...differences, ...(result.withdrawn ?? []), ...offers.flatMap(({ changes }) => changes)]
  const keys = new Set(Object.keys(settings).flatMap((key) => [key, ...keysThatNeed(key)]))
  return [...keys].flatMap((key) => {
    const value = settings[key]
    const own = stored.find((each) => each.key === key && (each.to === null || each.to === value))
    if (own !== undefined) return { key, from: own.from, to: own.to }
    const from = result.written?.[key] === undefined ? (result.start[key] ?? null) : result.written[key]
    return value === undefined ? [] : { key, from, to: value }
  })
}

function candidateOfRace(all: readonly ReleasedCandidate[], result: SavedTrials): Candidate {
  const { name = '', source = 'known', question } = all[0] ?? {}
  const settings = settingsOfAll(all)
  return candidateOf({
    name,
    source,
    settings,
    label: all.map(({ label }) => label).join(', '),
    changes: editsOf(settings, result),
    ...asking(question ?? COST_QUESTION),
  })
}

function rowOfRace({ candidates, effects, outcome, failure }: ReleasedRow, result: SavedTrials): RaceRow {
  const own = effects.map(effectOfRace)
  return {
    ...rowWithoutPairs(candidateOfRace(candidates, result), OF_RACE[outcome], failure),
    effects: own,
    costs: lossesIn(own),
  }
}

function effectOfRace(effect: MetricEffect): TestedChange {
  const other = MEDIANS.includes(effect.metric) ? 'light' : 'objective'
  return withTest(effect, effect.metric === CAPACITY ? 'full' : other)
}

function withTest({ metric, before, after, pairs, low, high, verdict }: MetricEffect, test: TestName): TestedChange {
  return restoredChange({
    metric,
    before,
    after,
    pairs,
    low,
    high,
    verdict,
    test: metric === CAPACITY ? 'full' : test,
    isSettled: false,
  })
}

function lossesIn(effects: readonly TestedChange[]): readonly RowCost[] {
  return effects
    .filter(isConfirmedLoss)
    .map(({ metric, before, after }) => ({ kind: 'loss', figures: { metric, before, after } }))
}

function rowOfKnown({
  change,
  outcome,
  benefit,
  effects,
  why,
  hasFailedTrial,
  sides,
  base = [],
}: PublishedKnownResult): RaceRow {
  const { benefit: aim, priceTests, price, isPriceMeasurable, isOnlyForCapacity, obstacle, ...same } = change
  const candidate = restoredCandidate({
    ...same,
    why: '',
    settings: valuesAfter(change.changes),
    source: change.remedy?.cause === null ? 'own' : 'known',
    label: change.name,
    aims: [aim],
    costTests: priceTests,
    cost: price,
    hasHiddenCost: !isPriceMeasurable || outcome === 'offered',
    ...(isOnlyForCapacity && { isOnlyForCapacity }),
    ...(obstacle !== null && { obstacle }),
  })
  const all = [...(benefit === null ? [] : [benefit]), ...effects].map((each) =>
    withTest(each, aim.test === 'full' ? 'ordinary' : aim.test),
  )
  return {
    ...rowWithoutPairs(candidate, hasFailedTrial === true ? 'failed' : OF_KNOWN[outcome], why),
    effects: all,
    costs: outcome === 'made' ? [] : lossesIn(all),
    pairs: sides === undefined ? [] : pairsOfSides(sides.without, sides.withChange),
    base,
  }
}

/** The medians of both loads, as one pair for each. */
function pairsOfSides(without: Metrics, withChange: Metrics): readonly RacePair[] {
  return (['latency', 'full'] as const).map((test) => ({ test, without, withChange }))
}

export function adviceOfJoint(joint: Measured<JointTrials>): Measured<RaceRow> {
  if (joint.kind === 'not-measured') return joint
  const { settings, costs, speed, gains, atLoads } = joint.value
  const pairs = costs.map(({ today, changed, byLog = [], addedByLogMs }): RacePair => ({
    test: 'failures',
    without: today,
    withChange: changed,
    addedByLogMs:
      addedByLogMs ??
      Object.fromEntries(byLog.map((metric) => [metric, (changed[metric] ?? 0) - (today[metric] ?? 0)])),
  }))
  // Release 0.3.0 has accepted a gain in one pair.
  const accepted = Object.keys(THRESHOLDS.gains)
    .flatMap((metric) => (findCost(metric) && estimateOf({ metric, test: 'failures' }, pairs)) ?? [])
    .filter(isWorthwhile)
    .map((each): MetricEffect => ({
      ...each,
      pairs: pairs.length,
      low: each.after / each.before,
      high: each.after / each.before,
      verdict: 'better',
    }))
  const effects = [...(gains ?? accepted), ...speed].map((each) => withTest(each, 'ordinary'))
  const aims = effects.map(({ metric, test }) => ({ metric, test }))
  const row = rowWithoutPairs(
    candidateOf({
      name: ALL_RECOMMENDED,
      source: 'advice',
      label: 'all changes together',
      changes: [],
      settings,
      aims,
    }),
    'priced',
  )
  const all = [...pairs, ...(atLoads === undefined ? [] : pairsOfSides(atLoads.today, atLoads.changed))]
  return { kind: 'measured', value: { ...row, effects, pairs: all, costs: costsIn({ ...row, pairs, gain: null }) } }
}
