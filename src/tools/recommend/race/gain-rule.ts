/** The first half of the rule: when a gain is confirmed, and when further pairs may confirm it. */
import { THRESHOLDS } from '../../../base/stats/thresholds.ts'
import { metricKind } from '../../../harness/measure/result/metric.ts'
import { isForSpeed, type Candidate } from '../candidates/candidate.ts'
import { gainRange, isSteady } from '../trials/metric-effect.ts'
import { TAIL, type TestedFigure } from '../trials/tests.ts'
import { isWorthwhile, type BeforeAndAfter } from '../trials/worth.ts'
import type { TestedChange } from './row.ts'

const { factors, pairs: PAIRS } = THRESHOLDS
/** A client does not notice a smaller change of a median. */
const NOTICED_US = 250
/** A tail varies much more, so its change must pass both limits. */
const NOTICED_TAIL = { us: 1_000, factor: 1.5 }
/** A tail gets further pairs only with this estimate, which noise rarely reaches. */
export const STRIKING_TAIL = 2.5
/** From this number of pairs on, an estimate stands without a verdict. */
export const PAIRS_FOR_ESTIMATE = 6
/** A verdict can come sooner, but its interval is then too wide for a report. */
const PAIRS_FOR_INTERVAL = 5

type Estimate = BeforeAndAfter & TestedFigure

/** The estimate as a factor, above 1 for better. */
export function gainOf({ metric, before, after }: BeforeAndAfter): number {
  return metricKind(metric) === 'throughput' ? after / before : before / after
}

export function isMedian(metric: string): boolean {
  return metric.endsWith('.p50')
}

export function isTail({ metric, test }: TestedFigure): boolean {
  return metric === TAIL && test !== 'objective'
}

/** The smallest factor that counts as a gain or a loss. */
export function leastFactor(estimate: Estimate): number {
  const { metric, test, before, after } = estimate
  const factorFor = (us: number): number => 1 + us / Math.min(before, after)
  const worth = THRESHOLDS.gains[metric]
  if (test === 'objective') return 1 + THRESHOLDS.minEffect
  if (test === 'latency' && worth !== undefined) return Math.max(1 / (1 - worth.share), factorFor(worth.amount))
  if (isTail(estimate)) return Math.max(NOTICED_TAIL.factor, factorFor(NOTICED_TAIL.us))
  return Math.max(factors.small, isMedian(metric) ? factorFor(NOTICED_US) : 1)
}

export function looksBetter(estimate: Estimate): boolean {
  return gainOf(estimate) >= leastFactor(estimate)
}

export function looksWorse(estimate: Estimate): boolean {
  return gainOf(estimate) <= 1 / leastFactor(estimate)
}

/** Whether the pairs show a difference. Two of them can agree by chance, and a tail needs the verdict of the judge. */
export function isClear(effect: TestedChange): boolean {
  const { verdict, pairs, low, high } = effect
  if (verdict !== 'inconclusive') return verdict !== 'no-difference'
  const least = 1 + THRESHOLDS.minEffect
  return !isTail(effect) && pairs >= PAIRS.verdict && (low > least || high < 1 / least)
}

/** Whether the estimate is too small to count, and the pairs exclude twice that limit. */
export function isSame(effect: TestedChange): boolean {
  const most = 2 * leastFactor(effect) - 1
  const isSmall = !looksBetter(effect) && !looksWorse(effect)
  return effect.isGeneratorFull !== true && isSmall && effect.high < most && effect.low > 1 / most
}

export function isConfirmedGain(effect: TestedChange): boolean {
  return (
    effect.verdict === 'better' && looksBetter(effect) && (effect.pairs >= PAIRS.verdict || isSteady(effect.metric))
  )
}

export function isConfirmedLoss(effect: TestedChange): boolean {
  return looksWorse(effect) && isClear(effect)
}

/** Whether a figure that the candidate has not named deserves new pairs. */
export function isWorthConfirming(effect: TestedChange): boolean {
  if (!looksBetter(effect)) return false
  if (isTail(effect)) return effect.pairs >= PAIRS.verdict && (gainOf(effect) >= STRIKING_TAIL || isClear(effect))
  if (gainOf(effect) >= factors.outweighingGain) return true
  return (
    isClear(effect) ||
    (effect.pairs >= PAIRS.verdict && gainOf(effect) >= leastFactor(effect) ** 2) ||
    effect.pairs >= PAIRS_FOR_ESTIMATE
  )
}

/** The estimates that are farthest beyond their limit come first. A tail follows the others, because it moves with them. */
export function largestFirst(effects: readonly TestedChange[]): readonly TestedChange[] {
  const sizeOf = (effect: TestedChange): number => Math.log(gainOf(effect)) / Math.log(leastFactor(effect))
  return effects.toSorted((one, other) => Number(isTail(one)) - Number(isTail(other)) || sizeOf(other) - sizeOf(one))
}

/** Whether further pairs may make a figure worth confirming. */
export function maySelect(effect: TestedChange): boolean {
  return effect.pairs < PAIRS.verdict || (effect.pairs < PAIRS_FOR_ESTIMATE && looksBetter(effect) && !isTail(effect))
}

/**
 * Whether further pairs may confirm a gain, or narrow the interval of a confirmed one.
 *
 * @param isLikely one bad pair must not end its chance
 */
export function mayConfirm(effect: TestedChange, isLikely: boolean): boolean {
  const { pairs, isSettled } = effect
  const { least, most } = gainRange(effect)
  if (isConfirmedGain(effect)) return !isSettled && pairs < PAIRS_FOR_INTERVAL
  if (most < leastFactor(effect)) return isLossOpen(effect)
  if (pairs < PAIRS.verdict) return true
  if (pairs < PAIRS_FOR_ESTIMATE) return isLikely || isPromising(effect)
  const isNearVerdict = least > 1 && !isSettled
  return looksBetter(effect) && pairs < (isNearVerdict ? 2 : 1) * PAIRS.usual
}

/** A third pair gives a loss its figure. Three pairs can agree on a small loss by chance, so that gets a fourth. */
function isLossOpen(effect: TestedChange): boolean {
  const { pairs, verdict } = effect
  if (pairs < PAIRS.verdict) return looksWorse(effect) && !isClear(effect)
  return pairs === PAIRS.verdict && verdict === 'worse' && gainOf(effect) > 1 / factors.small ** 2
}

/** The estimate is at least halfway to a gain that counts. */
function isPromising(effect: TestedChange): boolean {
  return gainOf(effect) ** 2 >= leastFactor(effect)
}

/** Whether a gain is worth a restart. A tail that a change for speed shortens has passed its own limits. */
export function isWanted(candidate: Candidate, gain: BeforeAndAfter): boolean {
  return candidate.isForObjective === true || isForSpeed(candidate) || isWorthwhile(gain)
}
