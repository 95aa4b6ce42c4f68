/** The second half of the rule: a change is made only if its gain is confirmed, and the trials cover its costs. */
import { THRESHOLDS } from '../../../base/stats/thresholds.ts'
import { findCost } from '../../../harness/measure/costs/cost-metrics.ts'
import { COST_QUESTION, isForSpeed, type Candidate } from '../candidates/candidate.ts'
import { CAPACITY } from '../trials/latency-metrics.ts'
import { gainRange } from '../trials/metric-effect.ts'
import { METRICS_OF, type TestedFigure, type TestName } from '../trials/tests.ts'
import { isBeyond, isLatencyPrice, type BeforeAndAfter } from '../trials/worth.ts'
import {
  gainOf,
  isClear,
  isConfirmedLoss,
  isMedian,
  isTail,
  isWanted,
  leastFactor,
  looksWorse,
  PAIRS_FOR_ESTIMATE,
  STRIKING_TAIL,
} from './gain-rule.ts'
import { estimateOf, gainIn, type TestedChange, type RacePair, type RaceRow, type RowCost } from './row.ts'
import type { Concern } from '../../../advice/judgement/proposal.ts'
import { concernsIn } from '../candidates/consent.ts'

const { factors, pairs: PAIRS } = THRESHOLDS
/** The pairs of a change without a question must exclude this loss of throughput, or of a median. */
const EXCLUDED_LOSS = 1.25

/** The pairs of a candidate so far. */
export interface Standing extends Pick<RaceRow, 'candidate' | 'effects' | 'pairs' | 'staleAnswers'> {
  /** Null for a candidate that needs none. */
  readonly gain: TestedChange | null
}

export function isMade(row: RaceRow): boolean {
  const gain = gainIn(row)
  const hasGain = row.outcome === 'gain' && (gain === null || isWanted(row.candidate, gain))
  return hasGain && concernsOf(row).length === 0
}

/** The cost that no trial can show, and the costs that its trials have shown or failed to exclude. */
export function concernsOf({ candidate, costs }: RaceRow): readonly Concern[] {
  const own = candidate.needsConsent ? concernsIn(candidate) : []
  if (!costs.some(isSerious)) return own
  const asked = own.length > 0 ? own : [{ question: COST_QUESTION, losses: candidate.losses }]
  return asked.map((concern) => ({ ...concern, isAnswered: false }))
}

export function isSerious({ kind }: RowCost): boolean {
  return kind !== 'small-loss'
}

/** The gravest first. */
export function costsIn(standing: Standing): readonly RowCost[] {
  const { effects, pairs, staleAnswers } = standing
  const isStale = staleAnswers?.verdict === 'clearly-more' || staleAnswers?.isSuspected === true
  return [
    ...(isStale ? [{ kind: 'stale-answers', comparison: staleAnswers } as const] : []),
    ...beyondLimits(pairs).map((figures) => ({ kind: 'loss', figures }) as const),
    ...effects.flatMap((effect) => {
      const kind = lossIn(effect, standing)
      return kind === null
        ? []
        : { kind, figures: { metric: effect.metric, before: effect.before, after: effect.after } }
    }),
    ...missingMetrics(pairs).map((metric) => ({ kind: 'no-figure', metric }) as const),
  ]
}

/** Whether further pairs of this test may show a cost, or clear one. */
export function isCostOpen(test: TestName, standing: Standing): boolean {
  const { effects, pairs, staleAnswers, candidate } = standing
  const count = pairs.filter((pair) => pair.test === test).length
  if (test === 'failures') return count === 0 || (count < PAIRS.price && mayClearLimits(standing))
  if (count < PAIRS.interval) return true
  if (test === 'full' && staleAnswers?.isSuspected === true && count < PAIRS.usual) return true
  const mayBeMade =
    standing.gain !== null && !hasOpenQuestion(candidate) && !effects.some((each) => lossIn(each, standing) === 'loss')
  return effects
    .filter((effect) => effect.test === test && !hasSpareCapacity(effect, candidate))
    .some((effect) => {
      if (count < PAIRS.verdict)
        return isForSpeed(candidate) || (mayBeMade && isGuarded(effect)) || (looksWorse(effect) && !isClear(effect))
      if (isConfirmedLoss(effect)) return false
      if (isTail(effect)) return gainOf(effect) <= 1 / STRIKING_TAIL && count < PAIRS.usual
      if (mayBeMade && isGuarded(effect)) return !excludesLoss(effect, standing) && count < PAIRS.usual
      return looksWorse(effect) && count < PAIRS_FOR_ESTIMATE
    })
}

function lossIn(
  effect: TestedChange,
  standing: Standing,
): 'loss' | 'small-loss' | 'possible-loss' | 'not-excluded' | null {
  const { candidate, gain } = standing
  // The limits judge the sizes and outages of the whole advice.
  if (effect.test === 'failures' || (candidate.source === 'advice' && findCost(effect.metric) !== null)) return null
  if (isBearable(effect, standing)) return isConfirmedLoss(effect) ? 'small-loss' : null
  if (isConfirmedLoss(effect)) return 'loss'
  if (gain === null) return null
  if (effect.test === 'latency') return isLatencyPrice(effect) ? 'possible-loss' : null
  if (!isGuarded(effect) || (hasOpenQuestion(candidate) && effect.pairs < PAIRS.verdict)) return null
  if (looksWorse(effect)) return 'possible-loss'
  // Beside a gain by a factor, the estimate decides when the pairs have run out.
  return excludesLoss(effect, standing) || hasOpenQuestion(candidate) || gainOf(gain) >= factors.outweighingGain
    ? null
    : 'not-excluded'
}

/** The pairs must exclude a loss in these. In the other figures, only a confirmed loss counts. */
function isGuarded({ metric, test }: TestedFigure): boolean {
  return metric === CAPACITY || isMedian(metric) || test === 'objective'
}

function excludesLoss(effect: TestedChange, standing: Standing): boolean {
  if (isBearable(effect, standing)) return true
  return !looksWorse(effect) && gainRange(effect).least > 1 / Math.max(EXCLUDED_LOSS, leastFactor(effect))
}

/** Less throughput needs no consent if the user has another objective, if enough remains, or if a default halves a latency. */
function isBearable(effect: TestedChange, { candidate, gain }: Standing): boolean {
  if (effect.metric !== CAPACITY || effect.test !== 'full' || gain === null) return false
  const isOutweighed =
    candidate.source === 'own' && gainOf(gain) >= factors.outweighingGain && gainOf(effect) >= factors.bearableHarm
  return gain.test === 'objective' || isOutweighed || hasSpareCapacity(effect, candidate)
}

function hasSpareCapacity({ metric, after }: TestedChange, { remedy }: Candidate): boolean {
  return metric === CAPACITY && after >= (remedy?.neededCapacity ?? Infinity)
}

/** A trial with a crash, a hang and a restart takes a minute. So an estimate beyond its limit counts without a verdict. */
function beyondLimits(pairs: readonly RacePair[]): readonly BeforeAndAfter[] {
  const own = pairs.filter(({ test }) => test === 'failures')
  return Object.keys(THRESHOLDS.prices)
    .flatMap((metric) => estimateOf({ metric, test: 'failures' }, own) ?? [])
    .filter((estimate) => isBeyond(estimate, THRESHOLDS.prices[estimate.metric]))
}

/** Another pair cannot undo a verdict, or an expiry that today's servers never had. */
function mayClearLimits({ pairs, effects }: Standing): boolean {
  const isOpen = ({ metric, before }: BeforeAndAfter): boolean =>
    before > 0 && !effects.some((each) => each.metric === metric && each.verdict === 'worse')
  const beyond = beyondLimits(pairs)
  return beyond.length > 0 && beyond.every(isOpen)
}

/** A wait that never ends has no figure, and the other pairs do not make up for that. */
function missingMetrics(pairs: readonly RacePair[]): readonly string[] {
  const counts = (metric: string, test: TestName): boolean =>
    test === 'full' || test === 'objective'
      ? metric === CAPACITY
      : METRICS_OF.latency.includes(metric) || metric in THRESHOLDS.prices
  return [
    ...new Set(
      pairs.flatMap(({ test, without, withChange }) =>
        Object.keys(without).filter((metric) => !(metric in withChange) && counts(metric, test)),
      ),
    ),
  ]
}

/** The user decides on such a change anyway, so its pairs need not exclude each loss. */
function hasOpenQuestion({ needsConsent, isAnswered }: Candidate): boolean {
  return needsConsent && !isAnswered
}
