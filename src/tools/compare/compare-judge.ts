/** Judges each configuration against the baseline from the recorded trials. */
import { median } from 'simple-statistics'
import { assert } from '../../base/kernel/assert.ts'
import { isRate, findCost, READ_PEAK, THROUGHPUT, WRITE_PEAK } from '../../harness/measure/result/metric.ts'
import { THRESHOLDS } from '../../base/stats/thresholds.ts'
import type { PairedJudgement } from '../../base/stats/paired-verdict.ts'
import { conditionsOf, isUsual, type PairConditions } from '../experiment/pair-conditions.ts'
import { type Arm, differingOf, isUntested } from './arm.ts'
import { lacksCollections } from './collections.ts'
import { agreeOnSpikes, intervalEffect } from './snapshot-interval.ts'
import { SPIKE_RATE } from '../../harness/measure/costs/cost-metrics.ts'
import { comparedMetric, isOfSpeed, isSize, type ComparedMetric } from './compared-metric.ts'
import type { ArmComparison, ArmVerdict, ComparedFigure, MissedRate, TrialRecord } from './compare-result.ts'
import { usualMark } from '../../harness/measure/result/figure.ts'
import { missedRateOf } from './missed-rates.ts'
import { comparedStages } from './compared-stages.ts'
import { failedIn, failingOf, sideErrorsText } from './side-errors.ts'
import type { CalculatedChange } from './calculated-change.ts'
import { staleSideOf, type StaleSide } from './side-answers.ts'
import { staleAnswersText } from '../experiment/stale-text.ts'
import type { ServerReuse } from '../../harness/trial/trial-servers.ts'
import { divideDifferently, isSplit, saysNothing, type ThroughputBasis } from '../experiment/throughput-basis.ts'
import { ownPairs, pairedTrials } from './paired-trials.ts'
import type { SweepPlan } from './sweep/sweep-result.ts'
import { hasMixEstimate } from '../../harness/trial/mix-peaks.ts'
import { missedRateText } from '../../harness/measure/result/missed-rate.ts'
import { writeShareOf } from '../../plan/model/read-or-write.ts'
import { RECORDED_NOISE, recordedEngineOf } from '../experiment/recorded-noise.ts'
import { addsDelay } from '../experiment/common-load.ts'
import { changeOf, judgeTogether, type Pair, type PairedMetric } from '../experiment/paired-change.ts'
import { warmPairs } from './warm-pairs.ts'

export interface Compared {
  /** The baseline first. */
  readonly arms: readonly Arm[]
  readonly metrics: readonly ComparedMetric[]
  /** For each configuration besides the baseline. Default: none. */
  readonly calculated?: readonly CalculatedChange[]
  readonly minEffect: number
  readonly settingMetrics?: readonly string[]
  /** The labels of the configurations that never ran in the JVMs of the baseline. */
  readonly inOtherJvms?: readonly string[]
  /** See `CompareRequest`. */
  readonly servers?: ServerReuse
  readonly sweep?: SweepPlan
  /** By label: the meaning of the throughput in its own pairs. Default `capacity`. */
  readonly bases?: ReadonlyMap<string, ThroughputBasis>
}

export type JudgedFigure = ComparedMetric & PairedMetric & PairedJudgement & Pick<ComparedFigure, 'sharedSnapshots'>

/** The metrics of each configuration besides the baseline, from its own pairs. All of them are judged together. */
export function judgeMetrics(compared: Compared, all: readonly TrialRecord[]): readonly (readonly JudgedFigure[])[] {
  const {
    arms: [first, ...others],
    minEffect,
    calculated,
  } = compared
  assert(first !== undefined, 'a comparison has a baseline')
  const isTable = others.length > 1
  const cells = others.flatMap((arm) => {
    const trials = ownPairs(all, first.label, arm.label)
    return metricsOf(compared, arm).map((metric) => ({
      ...metric,
      arm,
      values: metricPairs(trials, first, arm, metric),
      conditions: pairConditions(compared, [first, arm], trials, metric),
      ...(isTable && metric.isSecondary && { weight: THRESHOLDS.secondaryWeight }),
    }))
  })
  const budget = THRESHOLDS.budgets[isTable ? 'table' : 'pair']
  // Sides that wait for their turn keep their part of the budget. Otherwise they would take a verdict from a side that has ended.
  const begun = others.filter(({ label }) =>
    all.some(({ arm, block, kind }) => arm === label && (block > 0 || kind === 'failed')),
  )
  const figures = judgeTogether(cells, minEffect, { ...budget, alpha: (budget.alpha * begun.length) / others.length })
  return others.map((arm, index) => {
    const trials = ownPairs(all, first.label, arm.label)
    return figures
      .filter((figure) => figure.arm === arm)
      .map((figure): JudgedFigure => {
        if (figure.conditions.failing !== null) return figure
        if (figure.name === SPIKE_RATE && calculated?.[index]?.isOnlySnapshotInterval === true)
          return { ...figure, ...intervalEffect(trials, [first.label, arm.label], figure) }
        // Snapshots that delay no request are no spikes, however often they come.
        if (figure.name === SPIKE_RATE && !agreeOnSpikes(trials.flatMap(({ cycle }) => cycle ?? [])))
          return { ...figure, verdict: 'inconclusive', isSettled: true }
        return !isSize(figure) && lacksCollections([first, arm], trials)
          ? { ...figure, verdict: 'inconclusive', isSettled: false }
          : figure
      })
  })
}

/** Under shares of CPU, the reads and the writes of a mix have a peak each. Some mixes have no other. */
function metricsOf({ metrics, bases, sweep }: Compared, { label, plan }: Arm): readonly ComparedMetric[] {
  if (!isSplit(bases?.get(label)) || metrics[0]?.name !== THROUGHPUT || sweep?.kind === 'curve') return metrics
  const peaks = [READ_PEAK, WRITE_PEAK].filter((name) => metrics.every((each) => each.name !== name))
  return metrics.toSpliced(1, 0, ...peaks.map((name) => comparedMetric(name, name))).slice(hasMixEstimate(plan) ? 0 : 1)
}

/** @param trials of these two sides in their pairs */
function pairConditions(
  { inOtherJvms = [], servers, bases }: Compared,
  [first, arm]: readonly [Arm, Arm],
  trials: readonly TrialRecord[],
  { name, unit, isSecondary }: ComparedMetric,
): PairConditions {
  const factsOf = ({ label }: Arm) =>
    pairedTrials(trials, label).map((trial) => ({
      isGeneratorFull: trial.bottleneck?.cause === 'load-generator',
      ...(trial.latencyMarks && { marks: trial.latencyMarks }),
      failedRequests: failedIn(trial),
    }))
  const own = pairedTrials(trials, arm.label).filter(({ metrics }) => name in metrics)
  const kept = own.filter(({ hasKeptServers }) => hasKeptServers).length
  const engine = recordedEngineOf(first.plan)
  const recording = RECORDED_NOISE[engine]
  const recorded = isRate(unit) ? recording.throughput : recording.median
  // Throttled writes are far noisier than the recorded throughput.
  const isOfOtherMetric = isRate(unit)
    ? bases?.get(arm.label)?.kind === 'cpu-shares' && name !== READ_PEAK && writeShareOf(arm.plan.workload.mix) > 0
    : !name.endsWith('.p50') || isSecondary === true
  return conditionsOf(factsOf(first), factsOf(arm), {
    engine,
    inOtherJvms: inOtherJvms.includes(arm.label),
    isSerial: first.plan.remote !== null,
    hasKeptServers: servers === 'kept',
    ...(kept > 1 && { kept: { share: kept / own.length, recorded, isOfOtherMetric } }),
  })
}

export function isGeneratorFull(trials: readonly TrialRecord[], label: string): boolean {
  return isUsual(pairedTrials(trials, label).map(({ bottleneck }) => bottleneck?.cause === 'load-generator'))
}

export function judgeArms(compared: Compared, allTrials: readonly TrialRecord[]): readonly ArmComparison[] {
  const [first, ...others] = compared.arms
  assert(first !== undefined, 'a comparison has a baseline')
  const judged = judgeMetrics(compared, allTrials)
  const latencies = (compared.settingMetrics ?? []).filter((name) => findCost(name) === null)
  const added = judgeMetrics({ ...compared, metrics: latencies.map((name) => comparedMetric(name, name)) }, allTrials)
  return others.map((arm, index) => {
    const trials = ownPairs(allTrials, first.label, arm.label)
    const basis = compared.bases?.get(arm.label) ?? { kind: 'capacity' }
    const shown = (each: JudgedFigure): ComparedFigure => {
      const [mark] = [first, arm].flatMap(({ label }) => usualMark(each, pairedTrials(trials, label)) ?? [])
      const own = isRate(each.unit) ? basisOf([first, arm], trials, basis) : null
      return { ...figureOf(each), ...(mark && { mark }), ...(own && { basis: own }) }
    }
    const all = (judged[index] ?? []).map(shown)
    // The larger ensemble loses wherever its servers wait for the same cores.
    const isOfCores = (each: ComparedFigure): boolean =>
      saysNothing(each) || (all.some(saysNothing) && isOfSpeed(each.metric) && each.mark === 'shared-cores')
    const figures = all.map((each): ComparedFigure => (isOfCores(each) ? { ...each, verdict: 'inconclusive' } : each))
    const settingFigures = (added[index] ?? []).filter(({ pairs }) => pairs > 0).map(shown)
    const calculated = compared.calculated?.[index]
    const staleAnswers = staleSideOf(trials, first.label, arm.label)
    const missedRate = missedRateOf(trials, first.label, arm.label)
    const bySpeed = verdictOf(figures, first, arm, trials)
    const byAnswers = staleAnswers === null ? bySpeed : withStale(bySpeed, staleAnswers)
    return {
      arm: arm.label,
      ...(missedRate === null ? byAnswers : withMissedRate(byAnswers, missedRate)),
      ...(staleAnswers && { staleAnswers }),
      ...(missedRate && { missedRate }),
      ...differingOf(first, arm),
      ...(calculated && { calculated }),
      figures,
      ...(settingFigures.length > 0 && { settingFigures }),
      ...comparedStages(trials, first.label, arm.label),
    }
  })
}

/** The meaning of the throughput of two sides; null at a fixed rate, where it is that rate. */
function basisOf(
  sides: readonly Arm[],
  trials: readonly TrialRecord[],
  basis: ThroughputBasis,
): ThroughputBasis | null {
  const plans = sides.map(({ plan }) => plan)
  if (plans.some(({ load }) => load.kind === 'open' || load.kind === 'replay')) return null
  if (basis.kind !== 'cpu-shares') return divideDifferently(plans) ? basis : { kind: 'capacity' }
  const hasMissed = ({ label }: Arm): boolean =>
    isUsual(
      pairedTrials(trials, label)
        .flatMap(({ hasReachedShare }) => hasReachedShare ?? [])
        .map((has) => !has),
    )
  return sides.some(hasMissed) ? { ...basis, kind: 'missed-shares' } : basis
}

/** Pairs from the blocks in which both configurations were measured and have the metric. */
export function metricPairs(
  trials: readonly TrialRecord[],
  first: Arm,
  arm: Arm,
  { name, unit }: ComparedMetric,
): readonly Pair[] {
  const measured = trials.filter(({ block, kind }) => block > 0 && kind === 'measured')
  const others = new Map(measured.filter((trial) => trial.arm === arm.label).map((trial) => [trial.block, trial]))
  // A side that waits uses little CPU time, and would look too good.
  const isCorrected = isRate(unit) && !addsDelay(arm.plan, first.plan)
  const pairs = measured
    .filter((trial) => trial.arm === first.label)
    .map(({ block, metrics, freeShare }): Pair => {
      const other = others.get(block)
      const values = [metrics[name] ?? 0, other?.metrics[name] ?? 0] as const
      return isCorrected && freeShare && other?.freeShare ? [...values, freeShare / other.freeShare] : values
    })
    .filter(([left, right]) => left > 0 && right > 0)
  return isRate(unit) && first.plan.engine === 'apache' ? warmPairs(pairs) : pairs
}

function figureOf(judged: JudgedFigure): ComparedFigure {
  const medianOf = (side: 0 | 1): number | null =>
    judged.pairs === 0 ? null : median(judged.values.map((pair) => pair[side]))
  return {
    ...changeOf(judged),
    unit: judged.unit,
    isHigherBetter: judged.isHigherBetter,
    ...(judged.isSecondary && { isSecondary: true }),
    ...(judged.values.some(([, , correction]) => correction !== undefined) && { isCorrected: true }),
    baseline: medianOf(0),
    value: medianOf(1),
    p: judged.p,
    adjustedP: judged.adjustedP,
    morePairs: judged.morePairs,
    ...(judged.lowerBounds && { lowerBounds: judged.lowerBounds }),
    ...(judged.stalls && { stalls: judged.stalls }),
    ...(judged.sharedSnapshots && { sharedSnapshots: judged.sharedSnapshots }),
  }
}

/** A lower median latency does not outweigh stalls. */
function mayLoseByStalls({ stalls, low }: ComparedFigure): boolean {
  return stalls !== undefined && stalls.other > stalls.baseline && (low ?? 0) < 1
}

interface Reasoned {
  readonly verdict: ArmVerdict
  readonly because: string
}

/** Keeping up with the rate outweighs every latency. If neither side does, the latencies are those of growing queues. */
function withMissedRate(rest: Reasoned, { side, ratePerSecond, baseline, other }: MissedRate): Reasoned {
  if (rest.verdict === 'failed') return rest
  const because = missedRateText({ ratePerSecond, opsPerSecond: other ?? baseline ?? 0 })
  if (side === 'other') return { verdict: 'worse', because }
  const hasLoss = rest.verdict === 'worse' || rest.verdict === 'mixed'
  if (side === 'baseline') return { verdict: hasLoss ? 'mixed' : 'better', because: `in the baseline, ${because}` }
  return hasLoss ? rest : { verdict: 'inconclusive', because: `on both sides, ${because}` }
}

/** A side that is only suspected of stale answers is not worse, but it is not cleared either. */
function withStale(bySpeed: Reasoned, stale: StaleSide): Reasoned {
  const { verdict } = bySpeed
  if (verdict === 'failed') return bySpeed
  const because = `${stale.side === 'baseline' ? 'in the baseline, ' : ''}${staleAnswersText(stale)}`
  if (stale.isSuspected) {
    const isCleared = verdict === 'better' || verdict === 'no-difference'
    return stale.side === 'other' && isCleared ? { verdict: 'inconclusive', because } : bySpeed
  }
  const byAnswers = stale.side === 'other' ? 'worse' : 'better'
  const agrees = verdict === byAnswers || verdict === 'inconclusive' || verdict === 'no-difference'
  return { verdict: agrees ? byAnswers : 'mixed', because }
}

function verdictOf(figures: readonly ComparedFigure[], first: Arm, arm: Arm, trials: readonly TrialRecord[]): Reasoned {
  const ofArm = trials.filter(({ arm: label }) => label === arm.label)
  const failures = ofArm.filter(({ kind }) => kind === 'failed')
  const metricsWith = (verdict: ComparedFigure['verdict']): readonly string[] =>
    figures.filter((figure) => figure.verdict === verdict).map(({ metric }) => metric)
  const parts = (['worse', 'better', 'no-difference', 'inconclusive'] as const).flatMap((verdict) => {
    const metrics = metricsWith(verdict)
    return metrics.length === 0 ? [] : [{ verdict, where: `in ${metrics.join(', ')}` }]
  })
  const all = parts.map(({ verdict, where }) => `${verdict.replace('-', ' ')} ${where}`).join('; ')
  // With a single part, the verdict is already in the heading.
  const because = parts.length === 1 ? (parts[0]?.where ?? '') : all
  const isWorse = metricsWith('worse').length > 0
  const isBetter = metricsWith('better').length > 0
  if (failures.length > 0) {
    const what = failures[0]?.what ?? ''
    return { verdict: 'failed', because: `${failures.length} of ${ofArm.length} trials: ${what}` }
  }
  const failing = failingOf(trials, first, arm)
  if (failing === 'other') return { verdict: 'worse', because: sideErrorsText(trials, arm) ?? '' }
  if (failing === 'baseline')
    return {
      verdict: isWorse ? 'mixed' : 'better',
      because: `in the baseline, ${sideErrorsText(trials, first)}; ${all}`,
    }
  if (isUntested(differingOf(first, arm)))
    return { verdict: 'inconclusive', because: 'the change does not apply to the test servers' }
  if (isWorse && isBetter) return { verdict: 'mixed', because }
  if (isBetter && figures.some(mayLoseByStalls)) return { verdict: 'inconclusive', because: `it stalled; ${all}` }
  if (isWorse || isBetter) return { verdict: isWorse ? 'worse' : 'better', because }
  return { verdict: metricsWith('inconclusive').length > 0 ? 'inconclusive' : 'no-difference', because }
}
