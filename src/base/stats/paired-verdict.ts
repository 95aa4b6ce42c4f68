/**
 * The judge: from pairs of trials to an effect, its interval and a verdict.
 *
 * The test is Student's, on the logarithms. A caller may look after every pair, if it ends the trials before their limit only for a
 * verdict that is settled (the boundary of Haybittle and Peto).
 */
import { mean, sum } from 'simple-statistics'
import { blockEffect, freedomOf, type BlockEffect } from './block-design.ts'
import { stalledSides, type Stalls } from './stalled-pairs.ts'
import { normalBelow, studentBelow, studentPoint } from './student.ts'
import { THRESHOLDS, type MetricKind } from './thresholds.ts'

/**
 * - `better`, `worse`: the difference is significant, and its estimate is at least the minimum effect
 * - `no-difference`: any difference is smaller than the minimum effect
 * - `inconclusive`: the data support neither
 */
export type PairedVerdict = 'better' | 'worse' | 'no-difference' | 'inconclusive'

/** The logarithms of one metric in one block. Further configurations only improve the estimate of the noise. */
export type LogPair = readonly [baseline: number, other: number, ...further: number[]]

/** The sides that may be better than their results, because the measurement was their bottleneck. */
export interface LowerBounds {
  readonly baseline: boolean
  readonly other: boolean
}

/** Standard deviations of the log ratio between equal sides. */
export interface RecordedNoise {
  /** Between two pairs on the same servers. */
  readonly ofPair: number
  /** The part that stays for as long as the servers live. */
  readonly ofServers: number
}

/** The probability of a wrong verdict at the last look, and the part of it that the throughputs get. */
export interface ErrorBudget {
  readonly alpha: number
  readonly throughputShare: number
}

interface KeptPairs {
  /** Their share of all pairs. */
  readonly share: number
  readonly recorded: RecordedNoise
  /** The recording is of another metric, so it tells only the ratio of its two deviations. */
  readonly isOfOtherMetric: boolean
}

export interface PairedFigure {
  readonly pairs: readonly LogPair[]
  readonly kind: MetricKind
  readonly isHigherBetter: boolean
  /** Its part of the budget for wrong verdicts, relative to other metrics. Default 1. */
  readonly weight?: number
  /** The standard deviation of an error that all pairs share. Default 0. */
  readonly bias?: number
  /** Present if several pairs ran on the same servers. */
  readonly kept?: KeptPairs
  /** The pairs are consecutive periods of the same servers, so each resembles the one before. Default false. */
  readonly isSerial?: boolean
  /** Absent: neither side. */
  readonly lowerBounds?: LowerBounds
  /** See `blockEffect`. */
  readonly replicates?: readonly (readonly (readonly number[])[])[]
}

interface Effect extends BlockEffect {
  readonly bias: number
  readonly leastNoise: number
  readonly kept: KeptPairs | undefined
  /** The degrees of freedom that a recording adds to `deviation`. */
  readonly recordedFreedom: number
}

export interface PairedJudgement {
  readonly pairs: number
  /** The geometric mean of other / baseline; null without pairs. */
  readonly ratio: number | null
  /** Student's interval for this metric alone; null with fewer than two pairs. */
  readonly interval: { readonly low: number; readonly high: number } | null
  /** The p-value for this metric alone, and corrected for all that are judged together. */
  readonly p: number
  readonly adjustedP: number
  /** The verdict if the trials end here. */
  readonly verdict: PairedVerdict
  /** The verdict is so clear that the trials may end before their limit. */
  readonly isSettled: boolean
  /** The verdict if the estimate were exact. It can choose the next candidate, but it is no evidence. */
  readonly leaning: PairedVerdict
  /** Estimated number of additional pairs for a verdict; null when there is a verdict or no estimate. */
  readonly morePairs: number | null
  /** They are part of the ratio and its interval. Absent: none. */
  readonly stalls?: Stalls
  readonly lowerBounds?: LowerBounds
}

interface Test {
  readonly figure: PairedFigure
  readonly effect: Effect
  /** By pair. */
  readonly stalled: readonly (keyof Stalls | null)[]
  readonly p: number
  /** Its part of the error budget, relative to the others. */
  readonly weight: number
}

/** The tests that are judged together. */
interface Family {
  readonly alpha: number
  readonly length: number
  /** The corrected p-values, with the weights and without them. */
  readonly weighted: ReadonlyMap<Test, number>
  readonly even: ReadonlyMap<Test, number>
  /** The weight of the tests that show no difference yet. */
  readonly openWeight: number
}

const WITHOUT_PAIRS: PairedJudgement = {
  pairs: 0,
  ratio: null,
  interval: null,
  p: 1,
  adjustedP: 1,
  verdict: 'inconclusive',
  isSettled: false,
  leaning: 'inconclusive',
  morePairs: null,
}
/** Keeps equal values from a division by zero. */
const DEVIATION_LEAST = 1e-9
/** With more degrees of freedom, Student's distribution hardly changes. */
const FREEDOM_MAX = 200
/** A few pairs underestimate their correlation, so it has a floor. */
const SERIAL = { min: 0.3, max: 0.8 }
const PAIRS_ESTIMATE_MAX = 1_000_000
/** By degrees of freedom. Each takes a bisection. */
const intervalPoints: number[] = []

/**
 * Judges several metrics or configurations together, because among more of them it is more likely that one differs by chance.
 *
 * @param minEffect a share. Ratios of 1.05 and 1 / 1.05 are equally far from 1
 */
export function judgePairs(
  figures: readonly PairedFigure[],
  minEffect: number = THRESHOLDS.minEffect,
  { alpha, throughputShare }: ErrorBudget = THRESHOLDS.budgets.pair,
): readonly PairedJudgement[] {
  const measured = figures.filter(({ pairs }) => pairs.length > 0)
  const tests = figures.map((figure): Test | null => {
    const { pairs, kind } = figure
    if (pairs.length === 0) return null
    const loudness = loudnessOf(figures.filter((each) => each.kind === kind))
    const effect = effectOf(figure, loudness)
    // A rare long latency or outage is usual.
    const stalled = kind === 'throughput' ? stalledSides(pairs) : []
    const ofAll = differenceP(effect, kind)
    const p = ofAll > 1 - THRESHOLDS.confidence ? ofAll : Math.min(ofAll, steadyP(figure, effect, stalled, loudness))
    return { figure, effect, stalled, p, weight: weightOf(figure, measured, throughputShare) }
  })
  const all = tests.filter((test) => test !== null)
  const weighted = holm(all, ({ weight }) => weight)
  const open = all.filter((test) => (weighted.get(test) ?? 1) > alpha)
  const family = {
    alpha,
    length: all.length,
    weighted,
    even: holm(all, () => 1),
    openWeight: sum(open.map(({ weight }) => weight)),
  }
  return tests.map((test) => (test === null ? WITHOUT_PAIRS : judged(test, family, Math.log1p(minEffect))))
}

export function judgeAlone(figure: PairedFigure): PairedJudgement {
  return judgePairs([figure])[0] ?? WITHOUT_PAIRS
}

interface Loudness {
  readonly factor: number
  /** The degrees of freedom behind it. */
  readonly freedom: number
}

/** How much noisier than its recordings this machine is, by all metrics of one kind. A few quiet pairs do not show that it is quieter. */
function loudnessOf(figures: readonly PairedFigure[]): Loudness {
  const known = figures.flatMap(({ pairs, kept }) =>
    kept === undefined || kept.isOfOtherMetric || pairs.length < 2
      ? []
      : { freedom: pairs.length - 1, square: (blockEffect(pairs).deviation / kept.recorded.ofPair) ** 2 },
  )
  const freedom = sum(known.map((each) => each.freedom))
  const square = sum(known.map((each) => each.freedom * each.square)) / Math.max(1, freedom)
  // The metrics of one trial vary together, and all sides share the baseline. So their pairs count half.
  return {
    factor: Math.sqrt(Math.max(1, square)),
    freedom: Math.max(THRESHOLDS.recordedFreedom, Math.floor(freedom / 2)),
  }
}

/** A few pairs tell little about their noise. On kept servers, the recorded noise counts as further pairs (the moderated test of Smyth, 2004). */
function effectOf(
  { pairs, kind, replicates, isSerial = false, bias = 0, kept }: PairedFigure,
  loudness: Loudness,
): Effect {
  const own = blockEffect(pairs, replicates)
  const factor = isSerial ? serialFactor(pairs) : 1
  const recordedFreedom = kept === undefined || kept.isOfOtherMetric ? 0 : loudness.freedom
  const recorded = loudness.factor * (kept?.recorded.ofPair ?? 0)
  const squares = freedomOf(own) * own.deviation ** 2 + recordedFreedom * recorded ** 2
  const deviation = recordedFreedom === 0 ? own.deviation : Math.sqrt(squares / (freedomOf(own) + recordedFreedom))
  return {
    ...own,
    deviation: deviation * factor,
    bias,
    leastNoise: THRESHOLDS.leastNoise[kind] * factor,
    kept,
    recordedFreedom,
  }
}

/**
 * The test without the stalls of the slower side: they add noise, but can only confirm that it is slower. The stalls of the faster side
 * always count, because they can be its own fault.
 */
function steadyP(figure: PairedFigure, { difference }: Effect, stalled: Test['stalled'], loudness: Loudness): number {
  const { pairsMin, penalty, deviationMin } = THRESHOLDS.stall
  const slower = difference > 0 ? 'baseline' : 'other'
  if (!stalled.includes(slower) || figure.pairs.length < pairsMin) return 1
  const steady = effectOf(
    { ...figure, pairs: figure.pairs.filter((_, at) => stalled[at] !== slower), replicates: [] },
    loudness,
  )
  if (steady.difference * difference <= 0) return 1
  // Pairs that were chosen for their agreement show too little noise, and the choice is a further chance of a wrong verdict.
  return penalty * differenceP({ ...steady, deviation: Math.max(steady.deviation, deviationMin) }, figure.kind)
}

/** A few pairs can agree by chance, and the trials end early just then. Further pairs can show a machine to be quieter than the known ones. */
function withLeastNoise(effect: Effect): Effect {
  const share = Math.min(1, (THRESHOLDS.pairs.verdict - 1) / freedomOf(effect))
  return { ...effect, deviation: Math.max(effect.deviation, effect.leastNoise * Math.sqrt(share)) }
}

function weightOf({ kind, weight = 1 }: PairedFigure, all: readonly PairedFigure[], throughputShare: number): number {
  const isThroughput = kind === 'throughput'
  const alike = all.filter((each) => (each.kind === 'throughput') === isThroughput)
  return ((isThroughput ? throughputShare : 1 - throughputShare) * weight) / sum(alike.map((each) => each.weight ?? 1))
}

/** How much the correlation of neighbouring pairs widens the error of their mean, if it is of first order. */
function serialFactor(pairs: readonly LogPair[]): number {
  const differences = pairs.map(([baseline, other]) => other - baseline)
  const centre = mean(differences)
  const product = (lag: number): number =>
    sum(differences.slice(lag).map((value, at) => (value - centre) * ((differences[at] ?? 0) - centre)))
  const correlation = Math.min(SERIAL.max, Math.max(SERIAL.min, product(1) / product(0) || 0))
  return Math.sqrt((1 + correlation) / (1 - correlation))
}

function judged(test: Test, family: Family, minLog: number): PairedJudgement {
  const { figure, effect, stalled, p } = test
  const { alpha, pairs } = THRESHOLDS
  const { difference, blocks } = effect
  const isSmall = Math.abs(difference) < minLog
  const direction = difference > 0 === figure.isHigherBetter ? 'better' : 'worse'
  const leaning = isSmall ? 'no-difference' : direction
  const adjustedP = family.weighted.get(test) ?? 1
  const equalP = isSmall ? family.length * equivalenceP(effect, minLog) : null
  // The throughput keeps its larger weight. But a smaller one would delay the early end for every latency.
  const evenP = Math.max(family.even.get(test) ?? 1, (adjustedP * alpha.look) / alpha.verdict)
  const lookP = equalP ?? Math.min(adjustedP, evenP)
  const { lowerBounds } = figure
  const isHidden =
    (lowerBounds?.baseline === true && leaning !== 'worse') || (lowerBounds?.other === true && leaning !== 'better')
  const hasVerdict = (equalP ?? adjustedP) <= family.alpha && !isHidden
  const correction = Math.max(1, family.openWeight / test.weight)
  const interval = intervalOf(withLeastNoise(effect))
  const stallsOf = (side: keyof Stalls): number => stalled.filter((each) => each === side).length
  // An estimate just below the minimum effect would need endless pairs, but it will not stay there.
  const aim = isSmall ? { ...effect, difference: Math.min(Math.abs(difference), minLog / 2) } : effect
  const isEnough = (count: number): boolean => {
    // Further pairs get new servers.
    const later = { ...aim, blocks: count, kept: aim.kept && { ...aim.kept, share: (aim.kept.share * blocks) / count } }
    return (
      (isSmall ? family.length * equivalenceP(later, minLog) : correction * differenceP(later, figure.kind)) <=
      family.alpha
    )
  }
  return {
    pairs: blocks,
    ratio: Math.exp(difference),
    interval,
    p,
    adjustedP,
    verdict: hasVerdict ? leaning : 'inconclusive',
    isSettled: lookP <= alpha.look * Math.min(1, pairs.first / blocks),
    leaning,
    morePairs: hasVerdict || isHidden || interval === null ? null : pairsUntil(isEnough, aim.blocks + 1) - aim.blocks,
    ...(stalled.some((side) => side !== null) && {
      stalls: { baseline: stallsOf('baseline'), other: stallsOf('other') },
    }),
    ...(lowerBounds && { lowerBounds }),
  }
}

/**
 * Two-sided. With few pairs, Student's test must allow for noise of any size, and doubts even a factor of ten. So a difference whose
 * interval excludes 1 is also tested against a fixed noise: its own, plus the worst that is known for its kind of metric.
 */
function differenceP(effect: Effect, kind: MetricKind): number {
  const { pairs, confidence, worstNoise } = THRESHOLDS
  if (effect.blocks < pairs.interval) return 1
  const distance = Math.abs(effect.difference)
  const ofInterval = 2 * tailBeyond(distance, withLeastNoise(effect))
  if (ofInterval > 1 - confidence) return ofInterval
  const byOwnNoise = 2 * tailBeyond(distance, effect)
  const deviation = Math.hypot(effect.deviation, worstNoise[kind])
  const byWorstNoise = 2 * normalBelow((-distance * Math.sqrt(effect.blocks)) / deviation)
  return showsNoise(effect) ? Math.min(byOwnNoise, byWorstNoise) : byWorstNoise
}

/** Two one-sided tests (Schuirmann, 1987). */
function equivalenceP(effect: Effect, minLog: number): number {
  if (!showsNoise(effect)) return 1
  const margin = minLog - Math.abs(effect.difference)
  const ofInterval = tailBeyond(margin, withLeastNoise(effect))
  return 2 * ofInterval > 1 - THRESHOLDS.confidence ? ofInterval : tailBeyond(margin, effect)
}

/** Two pairs alone can agree by chance. */
function showsNoise(effect: Effect): boolean {
  return freedomOf(effect) >= THRESHOLDS.pairs.verdict - 1
}

/** Holm (1979): the smallest p-value is corrected for all tests, the next for the remaining ones, and so on. */
function holm(tests: readonly Test[], weigh: (test: Test) => number): ReadonlyMap<Test, number> {
  const rankOf = (test: Test): number => test.p / weigh(test)
  const adjusted = new Map<Test, number>()
  let remaining = sum(tests.map(weigh))
  let highest = 0
  for (const test of tests.toSorted((one, other) => rankOf(one) - rankOf(other))) {
    highest = Math.max(highest, remaining * rankOf(test))
    adjusted.set(test, Math.min(1, highest))
    remaining -= weigh(test)
  }
  return adjusted
}

function intervalOf(effect: Effect): PairedJudgement['interval'] {
  if (effect.blocks < THRESHOLDS.pairs.interval) return null
  const freedom = freedomWithBias(effect)
  const point = (intervalPoints[freedom] ??= studentPoint((1 - THRESHOLDS.confidence) / 2, freedom))
  const half = point * standardError(effect)
  return { low: Math.exp(effect.difference - half), high: Math.exp(effect.difference + half) }
}

function tailBeyond(distance: number, effect: Effect): number {
  return Math.max(0, studentBelow(-distance / standardError(effect), Math.min(FREEDOM_MAX, freedomWithBias(effect))))
}

function standardError({ deviation, blocks, bias, kept }: Effect): number {
  // Noisy pairs suggest that the servers differ more than the recorded ones. Quiet pairs do not show that they differ less.
  const ofServers = kept ? kept.share * kept.recorded.ofServers * Math.max(1, deviation / kept.recorded.ofPair) : 0
  return Math.hypot(Math.max(DEVIATION_LEAST, deviation) / Math.sqrt(blocks), ofServers, bias)
}

/** The bias is known, so the larger its part of the error, the less that error is in doubt (Satterthwaite, 1946). */
function freedomWithBias(effect: Effect): number {
  const freedom = freedomOf(effect) + effect.recordedFreedom
  if (effect.bias === 0) return freedom
  const factor = (standardError(effect) / standardError({ ...effect, bias: 0 })) ** 4
  return Math.min(FREEDOM_MAX, Math.floor(freedom * factor))
}

function pairsUntil(isEnough: (pairs: number) => boolean, least: number): number {
  let low = least
  let high = least
  while (high < PAIRS_ESTIMATE_MAX && !isEnough(high)) [low, high] = [high + 1, 2 * high]
  while (low < high) {
    const middle = Math.floor((low + high) / 2)
    if (isEnough(middle)) high = middle
    else low = middle + 1
  }
  return high
}
