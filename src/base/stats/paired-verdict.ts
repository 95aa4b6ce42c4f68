/** Judges paired measurements: which of two configurations is better, by how much, and with which confidence. */
import type { Prng } from '../kernel/prng.ts'
import { CentreBootstrap } from './bootstrap.ts'
import { hodgesLehmann, minP, signedRankInterval, signedRankP, type Interval } from './signed-rank.ts'

/**
 * - `better`, `worse`: the difference is significant, and its estimate is at least the minimum effect
 * - `no-difference`: any difference is smaller than the minimum effect
 * - `inconclusive`: the data support neither
 */
export type PairedVerdict = 'better' | 'worse' | 'no-difference' | 'inconclusive'

export interface PairedFigure {
  /** The logarithm of B / A for each pair. */
  readonly logRatios: readonly number[]
  readonly isHigherBetter: boolean
}

export interface PairedRules {
  /** Minimum relevant difference as a share, for example 0.05. Ratios of 1.05 and 1 / 1.05 are equally far from 1. */
  readonly minEffect: number
  /** Probability of at least one wrong verdict in the whole family of metrics. */
  readonly alpha: number
  /** Probability that the displayed interval of one metric misses the true ratio. */
  readonly alphaShown: number
  /** Simulations of many comparisons use fewer than the default. */
  readonly resamples?: number
}

export interface PairedJudgement {
  readonly pairs: number
  /** B / A: the Hodges-Lehmann estimate over the pairs; null without pairs. */
  readonly ratio: number | null
  /** Bootstrap interval for this metric alone at `1 - alphaShown`; null when there are too few pairs. */
  readonly interval: Interval | null
  /** p-value of the signed-rank test for this metric alone, and corrected for all metrics of the family (Holm). */
  readonly p: number
  readonly adjustedP: number
  readonly verdict: PairedVerdict
  /** Estimated number of additional pairs for a verdict; null when there is a verdict or no estimate. */
  readonly morePairs: number | null
}

/**
 * Judges several metrics of the same pairs together, because with more metrics it is more likely that one differs by chance.
 *
 * `better` and `worse` need both the signed-rank test, corrected by Holm (1979), and the bootstrap interval at the corrected level to
 * exclude 1. `no-difference` needs both that interval and the interval of the test to lie within the minimum effect (two one-sided tests,
 * Schuirmann 1987, corrected by Bonferroni).
 */
export function judgePairs(
  figures: readonly PairedFigure[],
  rules: PairedRules,
  prng: Prng,
): readonly PairedJudgement[] {
  const steps = holmSteps(figures.map(({ logRatios }) => signedRankP(logRatios)))
  return figures.map((figure, index) =>
    judgeOne(figure, { ...rules, ...steps[index], figures: figures.length }, prng.fork(`figure ${index}`)),
  )
}

function judgeOne(
  { logRatios, isHigherBetter }: PairedFigure,
  rules: PairedRules & Partial<HolmStep> & { readonly figures: number },
  prng: Prng,
): PairedJudgement {
  const { minEffect, alpha, alphaShown, figures, p = 1, adjustedP = 1, divisor = figures } = rules
  const pairs = logRatios.length
  if (pairs === 0) {
    return { pairs, ratio: null, interval: null, p, adjustedP, verdict: 'inconclusive', morePairs: null }
  }
  const most = Math.log(1 + minEffect)
  const centre = hodgesLehmann(logRatios)
  const bootstrap = new CentreBootstrap(logRatios, prng, rules.resamples)
  const shown = bootstrap.interval(alphaShown)
  const judged = { pairs, ratio: Math.exp(centre), interval: expBoth(shown), p, adjustedP }

  const strict = bootstrap.interval(alpha / divisor)
  const isThere = adjustedP <= alpha && strict !== null && (strict.low > 0 || strict.high < 0)
  if (isThere && Math.abs(centre) >= most) {
    return { ...judged, verdict: centre > 0 === isHigherBetter ? 'better' : 'worse', morePairs: null }
  }
  const level = Math.min(alpha, (2 * alpha) / figures)
  const close = bootstrap.interval(level)
  const isWithin = (interval: Interval | null): boolean =>
    interval !== null && interval.low > -most && interval.high < most
  if (isWithin(close) && isWithin(signedRankInterval(logRatios, level))) {
    return { ...judged, verdict: 'no-difference', morePairs: null }
  }
  if (strict === null || close === null) return { ...judged, verdict: 'inconclusive', morePairs: null }
  const half = Math.max(strict.high - strict.low, close.high - close.low) / 2
  const needed = Math.max(
    pairsForHalfWidth(pairs, half, targetOf(Math.abs(centre), most)),
    minPairs(alpha / figures),
    pairs + 1,
  )
  return { ...judged, verdict: 'inconclusive', morePairs: needed - pairs }
}

/**
 * Lower limit for the half-width that further pairs aim at, as a share of the minimum effect. A narrower interval would need far too many
 * pairs.
 */
const TARGET_LEAST = 0.5

/** The half-width that the interval needs for a verdict if the estimate does not move. */
function targetOf(distance: number, most: number): number {
  return distance >= most ? distance : Math.max(most - distance, TARGET_LEAST * most)
}

function pairsForHalfWidth(pairs: number, half: number, target: number): number {
  return Math.ceil(pairs * (half / target) ** 2)
}

/** The fewest pairs whose signed-rank test can reach the significance level `alpha`. */
export function minPairs(alpha: number): number {
  let pairs = 1
  while (minP(pairs) > alpha) pairs++
  return pairs
}

interface HolmStep {
  readonly p: number
  readonly adjustedP: number
  /** Number of metrics that the p-value is corrected for. */
  readonly divisor: number
}

/**
 * S. Holm, "A simple sequentially rejective multiple test procedure" (1979): the smallest p-value is corrected for all metrics, the next
 * for the remaining ones, and so on.
 */
function holmSteps(ps: readonly number[]): readonly HolmStep[] {
  const order = ps.map((p, index) => ({ p, index })).sort((one, other) => one.p - other.p)
  const steps: HolmStep[] = ps.map((p) => ({ p, adjustedP: 1, divisor: ps.length }))
  let adjustedP = 0
  order.forEach(({ p, index }, place) => {
    const divisor = ps.length - place
    adjustedP = Math.max(adjustedP, Math.min(1, divisor * p))
    steps[index] = { p, adjustedP, divisor }
  })
  return steps
}

function expBoth(logs: Interval | null): Interval | null {
  return logs === null ? null : { low: Math.exp(logs.low), high: Math.exp(logs.high) }
}
