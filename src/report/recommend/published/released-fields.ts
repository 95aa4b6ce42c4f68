/** Derives the released fields of the JSON from the rows of the race. */
import { apacheEffectOf } from '../../../config/catalogue/apache-support.ts'
import { dependsOnCores } from '../../../plan/gaps/shared-cores.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import { findCost, metricName } from '../../../harness/measure/result/metric.ts'
import { isForSpeed, settingsOfAll, type Candidate } from '../../../tools/recommend/candidates/candidate.ts'
import { appliedGains, type MeasuredRecommendation } from '../../../tools/recommend/decision/recommendation.ts'
import type { Objective } from '../../../tools/recommend/facts/objective.ts'
import { settingsText } from '../../../tools/recommend/facts/settings.ts'
import { isMade } from '../../../tools/recommend/race/cost-rule.ts'
import { gainOf, looksWorse } from '../../../tools/recommend/race/gain-rule.ts'
import { effectsIn } from '../../../tools/recommend/race/pair-figures.ts'
import {
  chainedEffects,
  hasWorked,
  searchTrialsOf,
  type RaceResult,
} from '../../../tools/recommend/race/race-result.ts'
import { whyUnmeasured } from '../../../tools/recommend/race/row-text.ts'
import { gainIn, sidesOf, type FigureEffect, type RaceRow } from '../../../tools/recommend/race/row.ts'
import { configurationWith } from '../../../tools/recommend/trials/configured-plan.ts'
import { CAPACITY } from '../../../tools/recommend/trials/latency-metrics.ts'
import { gainRange, type MetricEffect } from '../../../tools/recommend/trials/metric-effect.ts'
import { isBusy } from '../../../tools/recommend/trials/survey.ts'
import { MEDIANS, THROUGHPUT } from '../../../tools/recommend/trials/tests.ts'
import type {
  ChangeVerdict,
  GuidedSearch,
  JointTrials,
  LoadEffects,
  MeasuredAlternative,
  PlannedChange,
  PublishedKnownResult,
  PublishedKnownStage,
  RaceEffect,
  RatioInterval,
  ReleasedCandidate,
  ReleasedFields,
  ReleasedRow,
  ScreenedChange,
} from './released-shapes.ts'

const VERDICTS = { better: 'better', worse: 'worse', same: 'no-difference', open: 'inconclusive' } as const
const SCREENED: Readonly<Partial<Record<RaceRow['outcome'], ScreenedChange['outcome']>>> = {
  gain: 'confirmed',
  'no-gain': 'no-lead',
  loss: 'no-lead',
  unconfirmed: 'rejected',
  failed: 'failed',
}
const KNOWN: Readonly<Record<RaceRow['outcome'], PublishedKnownResult['outcome']>> = {
  gain: 'offered',
  priced: 'no-gain',
  'no-gain': 'no-gain',
  loss: 'no-gain',
  unconfirmed: 'no-gain',
  failed: 'not-measured',
  'no-time': 'unfinished',
  calculated: 'calculated',
  'not-measured': 'not-measured',
}

export function releasedFields(recommendation: MeasuredRecommendation): ReleasedFields {
  const { race, objective, startFile, wholeAdvice, plan } = recommendation
  const kept = appliedGains(recommendation).filter((row) => isMade(row) || row.candidate.source !== 'known')
  const rows = race.rows.filter(({ candidate }) => isForSpeed(candidate))
  const known = knownStageOf(recommendation)
  const edits = rows.flatMap(({ outcome, candidate }) => (outcome === 'gain' ? candidate.changes : []))
  const derived = {
    ...releasedSearch(race, objective, kept),
    ...(known && { known }),
    ...(race.importance === null &&
      searchTrialsOf(race).length > 0 && { guided: screeningOf(rows, metricName(objective.metric), plan.engine) }),
    race: {
      ratePerSecond: race.ratePerSecond,
      start: race.startFigures,
      rows: rows.flatMap((row) => releasedRow(row) ?? []),
      confirmation: chainedEffects(kept).map(withoutTest),
      forApache: rows.flatMap(({ candidate }) => (candidate.needsApache === true ? releasedCandidate(candidate) : [])),
    },
    ...(startFile !== null && { written: Object.fromEntries(edits.map(({ key, from }) => [key, from])) }),
    alternatives: rows.flatMap((row) => alternativeOf(row) ?? []),
  }
  // A finished search keeps its fields as long as the files keep its values.
  const saved = recommendation.savedFields as ReleasedFields | undefined
  return {
    ...(saved !== undefined && settingsText(saved.recommended) === settingsText(derived.recommended) ? saved : derived),
    ...(wholeAdvice && {
      joint:
        wholeAdvice.kind === 'measured' ? { kind: 'measured', value: jointTrialsOf(wholeAdvice.value) } : wholeAdvice,
    }),
  }
}

/** @param kept the rows whose changes are in the files */
export function releasedSearch(
  race: RaceResult,
  objective: Objective,
  kept = race.rows.filter(isMade),
): Pick<ReleasedFields, 'verdict' | 'changes' | 'recommended'> {
  const metric = metricName(objective.metric)
  const values = settingsOfAll(kept.map(({ candidate }) => candidate))
  const tested = race.rows.filter(
    (row) => kept.includes(row) || (isForSpeed(row.candidate) && row.effects.length > 0 && row.outcome !== 'priced'),
  )
  const changes = tested.flatMap((row) => {
    const entries = Object.entries(row.candidate.settings).filter(([key]) => race.start.has(key) || kept.includes(row))
    return entries.map(([key, to]): ChangeVerdict => ({
      kind: kept.includes(row) && values[key] === to ? 'kept' : 'put-back',
      key,
      from: race.start.get(key) ?? '',
      to,
      effect: gainInterval(row.effects, metric),
      ...(entries.length > 1 && { together: entries.map(([other]) => other).filter((other) => other !== key) }),
      ...loadEffects(row.effects, metric),
    }))
  })
  const tried = tested.find(({ outcome, candidate }) => outcome !== 'gain' && candidate.source === 'search')
  const gain =
    gainInterval(chainedEffects(kept), metric) ??
    gainInterval(kept[0]?.effects ?? [], (kept[0] && gainIn(kept[0]))?.metric ?? '')
  const ofGain =
    gain === null
      ? ({ kind: 'already-fine', gain: gainInterval(tried?.effects ?? [], metric) } as const)
      : ({ kind: 'better', gain } as const)
  return {
    verdict:
      race.startFailure === null
        ? ofGain
        : { kind: hasWorked(race) ? 'start-fails' : 'nothing-works', what: race.startFailure },
    changes,
    recommended: Object.fromEntries(configurationWith(race.start, values)),
  }
}

function gainInterval(effects: readonly FigureEffect[], metric: string): RatioInterval | null {
  const effect = effects.find((each) => each.metric === metric)
  if (effect === undefined) return null
  const { least, most } = gainRange(effect)
  return { ratio: gainOf(effect), low: least, high: most, verdict: VERDICTS[effect.verdict] }
}

function changeInterval({ before, after, low, high, verdict }: FigureEffect): RatioInterval {
  return { ratio: after / before, low, high, verdict: VERDICTS[verdict] }
}

/** At light load, a median that loses stands for both. */
function loadEffects(effects: readonly FigureEffect[], metric: string): { readonly atLoads?: LoadEffects } {
  const medians = effects.filter((each) => each.test === 'light' && MEDIANS.includes(each.metric))
  const ordinary = gainInterval(medians, (medians.find(looksWorse) ?? medians[0])?.metric ?? '')
  const full = metric === CAPACITY ? null : gainInterval(effects, CAPACITY)
  return (ordinary ?? full) === null ? {} : { atLoads: { ...(ordinary && { ordinary }), ...(full && { full }) } }
}

function writeLatencyOf({ pairs }: RaceRow): RatioInterval | null {
  return effectsIn(pairs, { name: 'full', metrics: ['write.p50'] }).map(changeInterval)[0] ?? null
}

function screeningOf(rows: readonly RaceRow[], metric: string, engine: RunPlan['engine']): GuidedSearch {
  const screened = rows.flatMap((row): ScreenedChange | [] => {
    const outcome = SCREENED[row.outcome]
    if (outcome === undefined) return []
    const { settings } = row.candidate
    const effect = row.effects.find((each) => each.metric === metric)
    const gain = gainInterval(row.effects, metric)
    return {
      settings,
      effect: effect === undefined ? null : changeInterval(effect),
      writeLatency: writeLatencyOf(row),
      ...(isMade(row) && gain !== null && { laterGain: gain }),
      excludedGain: gain === null || effect?.isGeneratorFull === true ? null : gain.high,
      pairs: effect?.pairs ?? 0,
      outcome,
      needsApacheCheck:
        engine === 'builtin' && Object.keys(settings).some((key) => apacheEffectOf(key).kind !== 'similar'),
    }
  })
  return {
    screened,
    tried: Object.keys(settingsOfAll(screened)),
    isFinished: rows.every(({ outcome }) => outcome !== 'no-time'),
  }
}

function releasedRow(row: RaceRow): ReleasedRow | null {
  const { candidate, outcome, why } = row
  if (outcome === 'calculated' || outcome === 'not-measured' || candidate.source === 'disk') return null
  const writeLatency = writeLatencyOf(row)
  const ofGain = isMade(row) ? 'kept' : 'offered'
  const others = outcome === 'priced' ? 'repaired' : outcome
  return {
    candidates: [releasedCandidate(candidate)],
    effects: row.effects.map((effect) => ({
      ...withoutTest(effect),
      ...(effect.metric === CAPACITY && writeLatency && { writeLatency }),
    })),
    outcome: others === 'gain' ? ofGain : others,
    ...(why !== undefined && { failure: why }),
  }
}

function releasedCandidate({
  name,
  label,
  settings,
  source,
  isLikely,
  hasHiddenCost,
  question,
}: Candidate): ReleasedCandidate {
  const isReleased = source === 'repair' || source === 'known' || source === 'search'
  return {
    name,
    source: isReleased ? source : 'own',
    label,
    settings,
    ...(isLikely && { isFavourite: true }),
    ...(hasHiddenCost && { question }),
  }
}

function plainEffect({ metric, before, after, pairs, low, high, verdict }: FigureEffect): MetricEffect {
  return { metric, before, after, pairs, low, high, verdict }
}

function withoutTest(effect: FigureEffect): RaceEffect {
  return {
    ...plainEffect(effect),
    isSettled: effect.isSettled,
    ...(effect.isGeneratorFull && { isGeneratorFull: true }),
  }
}

function alternativeOf({
  candidate: { source, settings, hasHiddenCost },
  effects,
}: RaceRow): MeasuredAlternative | null {
  const effect = gainInterval(effects, CAPACITY)
  if (source === 'disk') return effect && { alternative: { kind: 'faster-disk' }, effect }
  return hasHiddenCost && Object.keys(settings).some(dependsOnCores)
    ? effect && { alternative: { kind: 'shared-cores', settings }, effect }
    : null
}

function knownStageOf({ race, today }: MeasuredRecommendation): PublishedKnownStage | null {
  const rows = race.rows.filter(({ candidate }) => candidate.source === 'known' || candidate.remedy !== undefined)
  if (rows.length === 0 && today === undefined) return null
  const { metrics, ...facts } = today ?? { metrics: {}, usedShare: null }
  const unlessBusy = today === undefined || searchTrialsOf(race).length > 0 ? 'objective' : 'none'
  return {
    ...facts,
    today: metrics,
    results: rows.map(knownResultOf),
    trials: race.trials.filter(({ check }) => check?.known !== undefined).length,
    search: isBusy(facts) ? 'throughput' : unlessBusy,
  }
}

function knownResultOf(row: RaceRow): PublishedKnownResult {
  const { candidate, outcome, costs, base, why } = row
  const [benefit = null, ...effects] = row.effects.map(plainEffect)
  const unmeasured = costs.flatMap((cost) => (cost.kind === 'no-figure' ? cost.metric : []))
  const sides = candidate.remedy && sidesOf(row)
  return {
    change: plannedChangeOf(candidate),
    outcome: isMade(row) ? 'made' : KNOWN[outcome],
    benefit,
    effects,
    ...(unmeasured.length > 0 && { unmeasured }),
    ...(why !== undefined && { why: whyUnmeasured(row) }),
    ...(outcome === 'failed' && { hasFailedTrial: true }),
    ...(sides && { sides, base }),
  }
}

function plannedChangeOf(candidate: Candidate): PlannedChange {
  const { name, changes, question, losses, estimate, answer, dismissal, isForObjective, remedy } = candidate
  return {
    name,
    changes,
    benefit: candidate.aims[0] ?? THROUGHPUT,
    priceTests: isForSpeed(candidate) ? ['ordinary'] : candidate.costTests,
    price: candidate.cost ?? '',
    question,
    isPriceMeasurable: !candidate.hasHiddenCost,
    losses,
    isOnlyForCapacity: candidate.isOnlyForCapacity === true,
    obstacle: candidate.obstacle ?? null,
    ...(estimate && { estimate }),
    ...(answer !== undefined && { answer }),
    ...(dismissal !== undefined && { dismissal }),
    ...(isForObjective && { isForObjective }),
    ...(remedy && { remedy }),
  }
}

function jointTrialsOf(row: RaceRow): JointTrials {
  const { candidate, pairs } = row
  const aimed = row.effects.filter(({ metric }) => candidate.aims.some((aim) => aim.metric === metric)).map(plainEffect)
  const sides = sidesOf(row)
  return {
    settings: candidate.settings,
    costs: pairs
      .filter(({ test }) => test === 'failures')
      .map(({ without, withChange, addedByLogMs = {} }) => ({
        today: without,
        changed: withChange,
        byLog: Object.keys(addedByLogMs),
        addedByLogMs,
      })),
    speed: aimed.filter(({ metric }) => findCost(metric) === null),
    gains: aimed.filter(({ metric }) => findCost(metric) !== null),
    ...(sides && { atLoads: { today: sides.without, changed: sides.withChange } }),
  }
}
