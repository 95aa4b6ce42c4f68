/** The doubts about two sides that their figures alone do not show. */
import { failingSide, type FailingSide } from './failed-requests.ts'
import type { LowerBounds, PairedFigure, PairedJudgement } from '../../base/stats/paired-verdict.ts'
import { THRESHOLDS } from '../../base/stats/thresholds.ts'
import { sumOf } from '../../base/kernel/amounts.ts'
import { RECORDED_NOISE, treeNoiseOf, type RecordedEngine } from './recorded-noise.ts'
import type { MeasuredSigns } from './trial-signs.ts'

export interface PairConditions {
  /** The judge uses the recorded noise of this engine. */
  readonly engine: RecordedEngine
  /** The sides have kept their own JVMs. Two equal sets can differ for as long as they live. */
  readonly inOtherJvms: boolean
  /** All pairs ran on the same running servers. */
  readonly isSerial: boolean
  /** Each side has kept its own test servers with a large tree, with their heap and their files. Absent: it has not. */
  readonly hasKeptServers?: boolean
  /** Present if several pairs ran on the servers of the calibration. */
  readonly kept?: PairedFigure['kept']
  /** The requests of a side usually waited for the cores of the test machine. Absent: they did not. */
  readonly hasBusyCores?: boolean
  /** The sides for which the load generator was the limit. */
  readonly fullGenerators: LowerBounds
  /** The side with far more failed requests. */
  readonly failing: FailingSide
}

export const PLAIN_CONDITIONS: PairConditions = {
  engine: 'builtin',
  inOtherJvms: false,
  isSerial: false,
  fullGenerators: { baseline: false, other: false },
  failing: null,
}

type TrialFacts = Pick<MeasuredSigns, 'isGeneratorFull' | 'marks' | 'failedRequests'>

/** @param setup how the servers of the two sides were started */
export function conditionsOf(
  baseline: readonly TrialFacts[],
  other: readonly TrialFacts[],
  setup: Pick<PairConditions, 'engine' | 'inOtherJvms' | 'isSerial' | 'hasKeptServers' | 'kept'>,
): PairConditions {
  const isFull = (side: readonly TrialFacts[]): boolean => isUsual(side.map(({ isGeneratorFull }) => isGeneratorFull))
  const isBusy = (side: readonly TrialFacts[]): boolean =>
    isUsual(side.map(({ marks }) => marks?.p50 === 'shared-cores'))
  const failures = (side: readonly TrialFacts[]): readonly number[] =>
    side.map(({ failedRequests = 0 }) => failedRequests)
  return {
    ...setup,
    ...([baseline, other].some(isBusy) && { hasBusyCores: true }),
    fullGenerators: { baseline: isFull(baseline), other: isFull(other) },
    failing: failingIn(failures(baseline), failures(other)),
  }
}

/** From the failed requests of each trial. One broken connection fails all its open requests, so only failures that recur are a trait of the baseline. */
export function failingIn(baseline: readonly number[], other: readonly number[]): FailingSide {
  const failing = failingSide(sumOf(baseline, Number), sumOf(other, Number))
  return failing === 'baseline' && !isUsual(baseline.map((count) => count > 0)) ? null : failing
}

/** @param metric its name, which chooses the recording for servers with a large tree */
export function underConditions(figure: PairedFigure, conditions: PairConditions, metric = ''): PairedFigure {
  const { engine, isSerial, hasKeptServers = false, kept, fullGenerators, hasBusyCores = false } = conditions
  const isBounded = figure.kind === 'throughput' && (fullGenerators.baseline || fullGenerators.other)
  const bounded = { ...figure, ...(isBounded && { lowerBounds: fullGenerators }) }
  const isQueued = hasBusyCores && figure.kind === 'time'
  const ofTree = hasKeptServers && !isQueued ? treeNoiseOf(engine, metric) : null
  if (ofTree !== null) {
    const recorded = { ...ofTree, ofServers: THRESHOLDS.keptMargins.tree * ofTree.ofServers }
    return { ...bounded, kept: { share: 1, recorded, isOfOtherMetric: false } }
  }
  const isOfSpeed = figure.kind === 'throughput' || figure.kind === 'time'
  return {
    ...bounded,
    bias: isOfSpeed ? biasOf(figure, conditions, isQueued) : 0,
    ...(isOfSpeed && kept && { kept }),
    isSerial: isSerial || hasKeptServers,
  }
}

/** The error that all pairs share, besides that of `kept`. @param isQueued the figure is a latency on busy cores */
function biasOf({ kind }: PairedFigure, conditions: PairConditions, isQueued: boolean): number {
  const { engine, inOtherJvms, hasKeptServers, kept } = conditions
  const figure = kind === 'throughput' ? 'throughput' : 'median'
  const ofBusyCores = isQueued ? THRESHOLDS.keptMargins.busy * RECORDED_NOISE[`${engine}-busy`].median.ofServers : 0
  if (hasKeptServers === true) return Math.max(ofBusyCores, RECORDED_NOISE[`${engine}-tree`][figure].ofServers)
  const keptShare = kept?.share ?? 0
  // The recorded servers have their own JVMs, so the judge adds a part of this error already for the pairs on kept servers.
  const ofJvms = RECORDED_NOISE.apache[figure].ofServers
  return Math.max(keptShare * ofBusyCores, inOtherJvms ? ofJvms * Math.sqrt(1 - keptShare ** 2) : 0)
}

/** A failed request has no latency, so the figures flatter its side. They get no good verdict, and more pairs would not change that. */
export function despiteFailures(judged: PairedJudgement, { failing }: PairConditions): PairedJudgement {
  if (failing !== 'other' || judged.verdict === 'worse') return judged
  return { ...judged, verdict: 'inconclusive', isSettled: true, morePairs: null }
}

/** Whether at least half of the trials of a side have a sign. */
export function isUsual(signs: readonly boolean[]): boolean {
  return signs.length > 0 && 2 * signs.filter(Boolean).length >= signs.length
}
