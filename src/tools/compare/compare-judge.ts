/** Judges each configuration against the baseline from the recorded trials. */
import { median } from 'simple-statistics'
import { assert } from '../../base/kernel/assert.ts'
import { findCost, metricKind } from '../../harness/measure/result/metric.ts'
import { judgePairs, type PairedJudgement } from '../../base/stats/paired-verdict.ts'
import { despiteFailures, isUsual, underConditions, type PairConditions } from '../experiment/pair-conditions.ts'
import { type Arm, differingOf, isUntested } from './arm.ts'
import { lacksCollections } from './collections.ts'
import { agreeOnSpikes, intervalEffect } from './snapshot-interval.ts'
import { SPIKE_RATE } from '../../harness/measure/costs/cost-metrics.ts'
import { comparedMetric, isOfSpeed, isSize, type ComparedMetric } from './compared-metric.ts'
import type { ArmComparison, ArmVerdict, ComparedFigure, TrialRecord } from './compare-result.ts'
import { figureBasis } from './figure-basis.ts'
import { comparedStages } from './compared-stages.ts'
import { failingOf, sideErrorsText } from './side-errors.ts'
import type { CalculatedChange } from './calculated-change.ts'
import { staleSideOf, type StaleSide } from './side-answers.ts'
import { staleAnswersText } from '../experiment/stale-text.ts'
import type { ServerReuse } from '../../harness/trial/trial-servers.ts'
import { saysNothing, type ThroughputBasis } from '../experiment/throughput-basis.ts'
import { pairedTrials } from './paired-trials.ts'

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
}

type JudgedFigure = ComparedMetric &
  PairedJudgement &
  Pick<ComparedFigure, 'sharedSnapshots'> & { readonly values: readonly Pair[] }

/** The metrics of each configuration besides the baseline. All of them are judged together. */
export function judgeMetrics(
  { arms: [first, ...others], metrics, minEffect, calculated, inOtherJvms = [], servers }: Compared,
  trials: readonly TrialRecord[],
): readonly (readonly JudgedFigure[])[] {
  assert(first !== undefined, 'a comparison has a baseline')
  const cells = others.flatMap((arm) =>
    metrics.map((metric) => ({
      ...metric,
      values: pairsOf(trials, first, arm, metric),
      conditions: { ...conditionsOf([first, arm], trials, inOtherJvms), hasKeptServers: servers === 'kept' },
    })),
  )
  const judged = judgePairs(
    cells.map(({ name, values, isHigherBetter, conditions }) =>
      underConditions(
        {
          pairs: values.map(([left, right]) => [Math.log(left), Math.log(right)]),
          kind: metricKind(name),
          isHigherBetter,
        },
        conditions,
      ),
    ),
    minEffect,
  )
  const figures = cells.map((cell, at) => ({
    ...cell,
    ...despiteFailures(judged[at] as PairedJudgement, cell.conditions),
  }))
  return others.map((arm, index) =>
    figures.slice(index * metrics.length, (index + 1) * metrics.length).map((figure): JudgedFigure => {
      if (figure.conditions.failing !== null) return figure
      if (figure.name === SPIKE_RATE && calculated?.[index]?.isOnlySnapshotInterval === true)
        return { ...figure, ...intervalEffect(trials, [first.label, arm.label], figure) }
      // Snapshots that delay no request are no spikes, however often they come.
      if (figure.name === SPIKE_RATE && !agreeOnSpikes(trials.flatMap(({ cycle }) => cycle ?? [])))
        return { ...figure, verdict: 'inconclusive', isSettled: true }
      return !isSize(figure) && lacksCollections([first, arm], trials)
        ? { ...figure, verdict: 'inconclusive', isSettled: false }
        : figure
    }),
  )
}

/** From the records, which also show whether the sides have really kept their JVMs. */
function conditionsOf(
  [first, arm]: readonly [Arm, Arm],
  trials: readonly TrialRecord[],
  inOtherJvms: readonly string[],
): PairConditions {
  const isBusy = ({ label }: Arm): boolean =>
    isUsual(trials.flatMap((trial) => (trial.arm === label ? trial.latencyMarks?.p50 === 'shared-cores' : [])))
  return {
    hasBusyCores: [first, arm].some(isBusy),
    inOtherJvms: inOtherJvms.includes(arm.label),
    isSerial: first.plan.remote !== null,
    fullGenerators: { baseline: isGeneratorFull(trials, first.label), other: isGeneratorFull(trials, arm.label) },
    failing: failingOf(trials, first, arm),
  }
}

export function isGeneratorFull(trials: readonly TrialRecord[], label: string): boolean {
  return isUsual(pairedTrials(trials, label).map(({ bottleneck }) => bottleneck?.cause === 'load-generator'))
}

export function judgeArms(
  compared: Compared,
  trials: readonly TrialRecord[],
  basis: ThroughputBasis = { kind: 'capacity' },
): readonly ArmComparison[] {
  const [first, ...others] = compared.arms
  assert(first !== undefined, 'a comparison has a baseline')
  const judged = judgeMetrics(compared, trials)
  const latencies = (compared.settingMetrics ?? []).filter((name) => findCost(name) === null)
  const added = judgeMetrics({ ...compared, metrics: latencies.map((name) => comparedMetric(name, name)) }, trials)
  return others.map((arm, index) => {
    const shown = (each: JudgedFigure): ComparedFigure => ({
      ...figureOf(each),
      ...figureBasis(each, [first, arm], trials, basis),
    })
    const all = (judged[index] ?? []).map(shown)
    // On shared cores, the larger ensemble loses in each metric of speed.
    const figures = all.map((each): ComparedFigure =>
      all.some(saysNothing) && isOfSpeed(each.metric) ? { ...each, verdict: 'inconclusive' } : each,
    )
    const settingFigures = (added[index] ?? []).filter(({ pairs }) => pairs > 0).map(shown)
    const calculated = compared.calculated?.[index]
    const staleAnswers = staleSideOf(trials, first.label, arm.label)
    const bySpeed = verdictOf(figures, first, arm, trials)
    return {
      arm: arm.label,
      ...(staleAnswers === null ? bySpeed : { ...withStale(bySpeed, staleAnswers), staleAnswers }),
      ...differingOf(first, arm),
      ...(calculated && { calculated }),
      figures,
      ...(settingFigures.length > 0 && { settingFigures }),
      ...comparedStages(trials, first.label, arm.label),
    }
  })
}

type Pair = readonly [baseline: number, arm: number]

/** Pairs from the blocks in which both configurations were measured and have the metric. */
function pairsOf(trials: readonly TrialRecord[], first: Arm, arm: Arm, { name }: ComparedMetric): readonly Pair[] {
  const measured = trials.filter(({ block, kind }) => block > 0 && kind === 'measured')
  const others = new Map(
    measured.filter((trial) => trial.arm === arm.label).map(({ block, metrics }) => [block, metrics[name]]),
  )
  return measured
    .filter((trial) => trial.arm === first.label)
    .map(({ block, metrics }): Pair => [metrics[name] ?? 0, others.get(block) ?? 0])
    .filter(([left, right]) => left > 0 && right > 0)
}

function figureOf(judged: JudgedFigure): ComparedFigure {
  const medianOf = (side: 0 | 1): number | null =>
    judged.pairs === 0 ? null : median(judged.values.map((pair) => pair[side]))
  return {
    metric: judged.name,
    unit: judged.unit,
    isHigherBetter: judged.isHigherBetter,
    ...(judged.isSecondary && { isSecondary: true }),
    baseline: medianOf(0),
    value: medianOf(1),
    ratio: judged.ratio,
    low: judged.interval?.low ?? null,
    high: judged.interval?.high ?? null,
    p: judged.p,
    adjustedP: judged.adjustedP,
    pairs: judged.pairs,
    verdict: judged.verdict,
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
