/** Today beside one recommended configuration. The headline, the table and the predictions all take their figures from here. */
import { type Provision, HEAP_KEY } from '../../../../advice/sizing/provision.ts'
import { metricName } from '../../../../harness/measure/result/metric.ts'
import type { Sizing } from '../../../../advice/judgement/sizes/sizing.ts'
import { isForSpeed } from '../../candidates/candidate.ts'
import { settingsText } from '../../facts/settings.ts'
import { isConfirmedLoss } from '../../race/gain-rule.ts'
import { gainIn } from '../../race/row.ts'
import { CAPACITY } from '../../trials/latency-metrics.ts'
import { MEDIANS, SPIKES } from '../../trials/tests.ts'
import { isWithdrawn, listedChanges } from '../proposal.ts'
import {
  appliedRows,
  hasConfiguration,
  isMeasured,
  type MeasuredRecommendation,
  type Recommendation,
} from '../recommendation.ts'
import { comparedSettings, OUTSIDE_REQUESTS, testedSettings, wholeAdviceOf } from '../whole-advice.ts'
import { figuresForProduction } from './builtin-figures.ts'
import { calculatedCosts } from './calculated-costs.ts'
import { COST_METRICS, costFigures, withRanges } from './cost-figures.ts'
import {
  EFFECT_WORDS,
  predictionOf,
  sourcesOfSize,
  unitOf,
  untestedFigure,
  type Outlook,
  type Prediction,
} from './prediction.ts'
import { lacksRepair, raceFigures } from './race-outlook.ts'
import { speedFigures } from './speed-figures.ts'
import { isDiskUseKnown } from '../../../../advice/sizing/size-evidence.ts'
import { predict } from '../../../../advice/sizing/prediction.ts'
import { MEMORY_KEY } from '../../../../config/deployment/limit-edits.ts'
import { withMark } from './figure-marks.ts'
import { isDeadLine, type ChangedLine } from '../../facts/changed-line.ts'

/** These are shown also without a difference. */
const USUAL = ['heap.live', 'disk.writtenPerDay', 'disk.space', 'wait.crash', 'wait.hang', 'restart.withData']
/** The longest wait of the clients stands for these. */
const IMPLIED = /^(outage|meanWait)\./

/** @param today null: unknown, as in a saved result */
export function outlookOf(recommendation: Recommendation, today: Provision | null): Outlook {
  if (!hasConfiguration(recommendation)) return { changes: [], sizes: [], figures: [] }
  const { sizing } = recommendation
  const changes = listedChanges(recommendation)
  const sizes = (sizing?.sizes ?? []).map(
    ({ key, today: own, calculated, withCalculated, verdict, isLowerBound = false }) => {
      const isChanged = changes.some((change) => change.key === key || (key === HEAP_KEY && change.key === MEMORY_KEY))
      // A heap that is too small is no basis for the memory.
      const isBasisShort =
        withCalculated?.key === HEAP_KEY &&
        sizing?.sizes.some((each) => each.key === HEAP_KEY && each.verdict === 'too-small')
      const recommended =
        (isChanged ? sizing?.recommended.values[key] : own) ?? (isBasisShort ? withCalculated.value : calculated)
      const needed = verdict === 'too-small' && recommended === own ? calculated : null
      const size = { key, today: own, verdict, isLowerBound, recommended, ...(needed !== null && { needed }) }
      return { ...size, sources: sourcesOfSize(size) }
    },
  )
  const all = [
    ...(isMeasured(recommendation)
      ? measuredFigures(recommendation).map((each) => withMark(each, recommendation))
      : []),
    ...(sizing === null || today === null || isWithdrawn(recommendation) ? [] : calculatedFigures(sizing, today)),
  ]
  const figures = all.filter((each) => each === all.find(({ metric }) => metric === each.metric))
  const costs = today === null || isWithdrawn(recommendation) ? [] : calculatedCosts(sizing, today)
  return { changes, sizes, figures, ...(costs.length > 0 && { costs }) }
}

function measuredFigures(recommendation: MeasuredRecommendation): readonly Prediction[] {
  const { today } = recommendation
  const rows = appliedRows(recommendation).filter(({ candidate }) => !isForSpeed(candidate))
  const settings = testedSettings(recommendation)
  const whole = wholeAdviceOf(recommendation)
  const survey = settings !== null && settingsText(settings) === '' ? today?.survey?.metrics : undefined
  const unchanged = COST_METRICS.flatMap((metric) => {
    const value = survey?.[metric]
    return value === undefined ? [] : predictionOf({ metric, before: value, after: value })
  })
  const benefits = rows.flatMap(({ candidate }) => candidate.aims[0]?.metric ?? [])
  const costs = (whole === null ? unchanged : costFigures(whole, benefits)).filter(({ metric, effect, promised }) => {
    if (USUAL.includes(metric) || benefits.includes(metric)) return true
    return !IMPLIED.test(metric) && (effect === 'worse' || (unitOf(metric) === 'percent' && promised > 0))
  })
  const alone = rows
    .flatMap((row) => [gainIn(row) ?? [], ...row.effects.filter(isConfirmedLoss)].flat())
    .map(predictionOf)
  // The pairs of one change have a verdict that a single pair of all changes lacks.
  const confirmed = costs.map(
    (figure) => (figure.effect === 'open' && alone.find(({ metric }) => metric === figure.metric)) || figure,
  )
  const pairs = whole?.pairs ?? (survey ? [{ without: survey, withChange: survey }] : [])
  const ranged = confirmed.map((figure) => withRanges(figure, pairs))
  return [
    ...comparedFigures(recommendation),
    ...figuresForProduction([...speedFigures(recommendation, whole), ...ranged], recommendation),
    ...racedFigures(recommendation),
    ...alone,
  ]
}

/** From the comparison of the whole file, if these files have exactly its changes. */
function comparedFigures(recommendation: MeasuredRecommendation): readonly Prediction[] {
  const { beforeAfter } = recommendation
  if (settingsText(beforeAfter?.settings ?? null) !== settingsText(comparedSettings(recommendation).forSpeed)) return []
  return (beforeAfter?.recommended.changes ?? []).flatMap(
    ({ metric, baseline, value, verdict, mark }): Prediction | [] => {
      if (baseline === null || value === null || ![CAPACITY, SPIKES.metric, ...MEDIANS].includes(metric)) return []
      return {
        ...predictionOf({ metric, before: baseline, after: value }),
        effect: EFFECT_WORDS[verdict],
        hasInterval: true,
        ...(mark && { mark }),
      }
    },
  )
}

function racedFigures(recommendation: MeasuredRecommendation): readonly Prediction[] {
  const raced = raceFigures(recommendation)
  const metric = metricName(recommendation.objective.metric)
  const start = recommendation.race.startFigures[metric]
  // The speed of unchanged test servers is no prediction for production.
  if (raced.length > 0 || start === undefined || lacksRepair(recommendation) || recommendation.today !== undefined)
    return raced
  const isChanged = listedChanges(recommendation).some(mayChangeSpeed)
  return [isChanged ? untestedFigure(metric, start) : predictionOf({ metric, before: start, after: start })]
}

/** All trials have the fixes of lint and the pins. */
function mayChangeSpeed(change: ChangedLine): boolean {
  return change.source !== 'fix' && change.source !== 'pin' && !isDeadLine(change) && !OUTSIDE_REQUESTS.test(change.key)
}

/** A figure that rests on a guess is no promise. */
function calculatedFigures({ production, recommended }: Sizing, today: Provision): readonly Prediction[] {
  if (!isDiskUseKnown(production) || !today.hasFiles) return []
  const { measured } = recommended
  const before = predict(production, { ...today, ...(measured && { measured }) }).disk
  const after = predict(production, recommended).disk
  const [kept = null, keptAfter = null] = [before, after].map(
    (each) => each.kept && each.kept.logsBytes + each.kept.snapshotsBytes,
  )
  const figures = [predictionOf({ metric: 'disk.writtenPerDay', before: before.dailyBytes, after: after.dailyBytes })]
  if (keptAfter !== null)
    figures.push({ ...predictionOf({ metric: 'disk.space', before: kept ?? Infinity, after: keptAfter }), today: kept })
  return figures.map((figure) => ({
    ...figure,
    basis: 'calculated',
    sources: { today: 'calculated', recommended: 'calculated' },
  }))
}
