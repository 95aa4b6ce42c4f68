/** When a side has had enough pairs. "The rule for a verdict" in docs/contributing/decisions.md explains it. */
import type { PairedJudgement } from '../../base/stats/paired-verdict.ts'
import { THRESHOLDS } from '../../base/stats/thresholds.ts'
import { CONCLUSIVE_PAIRS_MAX } from '../../plan/profiles/comparison-defaults.ts'
import type { ComparedFigure, TrialRecord } from './compare-result.ts'
import type { ComparedMetric } from './compared-metric.ts'

/**
 * - `pairs`: a fixed number of pairs
 * - `decided`: until the side has an answer, at most `pairs`
 * - `gate`: until a regression or every metric is settled; more than `pairs` only while the side looks worse
 * - `conclusive`: until every metric is settled or the time is over
 */
export type CompareLength =
  | {
      readonly kind: 'pairs' | 'decided' | 'gate'
      readonly pairs: number
      /** For `decided`: beyond so many pairs, only a visible difference in the main metric goes on to its verdict. Default: `pairs`. */
      readonly briefPairs?: number
      readonly maxTimeMs?: number
    }
  | { readonly kind: 'conclusive'; readonly maxTimeMs: number }

type JudgedMetric = PairedJudgement & Pick<ComparedMetric, 'isHigherBetter' | 'isSecondary'>

/** One side after its pairs so far. */
export interface Standing {
  readonly pairs: number
  /** The metrics that further pairs can judge, the main one first. */
  readonly metrics: readonly JudgedMetric[]
  /** A gate must rule out that one of them has doubled. */
  readonly mayHaveDoubled: boolean
  /** Other sides wait for their turn. Default false. */
  readonly isOneOfMany?: boolean
}

/** A gate adds pairs up to these numbers: while a side looks worse, and while it may be twice as bad. */
const GATE_PAIRS = { worse: 16, doubled: 40 }
/** A secondary metric gets the pairs of about a minute. */
const SECONDARY_PAIRS_MAX = 5

export function pairsLimit(length: CompareLength): number {
  if (length.kind === 'conclusive') return CONCLUSIVE_PAIRS_MAX
  return length.kind === 'gate' ? Math.max(length.pairs, GATE_PAIRS.doubled) : length.pairs
}

/** The limit, unless a gate has to rule out that a metric has doubled. */
export function usualLimit(length: CompareLength): number {
  return length.kind === 'gate' ? Math.max(length.pairs, GATE_PAIRS.worse) : pairsLimit(length)
}

export function wantsPair(
  { pairs, metrics, mayHaveDoubled, isOneOfMany = false }: Standing,
  length: CompareLength,
): boolean {
  if (pairs >= pairsLimit(length)) return false
  if (pairs < THRESHOLDS.pairs.verdict) return true
  // More pairs do not help a metric that most trials have too few samples for.
  const open = metrics.filter((metric) => !metric.isSettled && 2 * metric.pairs >= pairs && !isOutOfReach(metric))
  const settled = metrics.filter(({ isSettled }) => isSettled).map(({ verdict }) => verdict)
  switch (length.kind) {
    case 'pairs':
      return true
    case 'conclusive':
      return open.length > 0 || mayHaveDoubled
    case 'gate':
      if (settled.includes('worse')) return false
      return mayHaveDoubled || open.some((metric) => pairs < (looksWorse(metric) ? usualLimit(length) : length.pairs))
    case 'decided': {
      const isEarly = pairs < THRESHOLDS.pairs.first
      const main = open.filter(({ isSecondary }) => isSecondary !== true)
      const leaning = main.filter((metric) => metric.leaning === 'better' || metric.leaning === 'worse')
      const differs = settled.includes('better') || settled.includes('worse')
      const unconfirmed = leaning.filter(({ verdict }) => verdict === 'inconclusive')
      const hasAnswer = metrics.some(({ verdict }) => verdict === 'better' || verdict === 'worse')
      const { briefPairs = length.pairs } = length
      // A verdict at every further look would add to the wrong ones.
      if (pairs >= briefPairs)
        return (pairs === briefPairs ? unconfirmed : leaning).some(
          (metric) => metric === metrics[0] && isVisible(metric),
        )
      if (isOneOfMany && isEarly && !hasAnswer && leaning.some(isStriking)) return true
      if (isOneOfMany) return (isEarly || !hasAnswer) && (differs ? unconfirmed : leaning).some(isVisible)
      if (!differs) return (isEarly ? main : leaning).length > 0
      // Only the main metric, or a visible difference in another one, is still worth a pair.
      return isEarly && unconfirmed.some((metric) => metric === metrics[0] || isVisible(metric))
    }
  }
}

/** Three noisy pairs can leave even a factor of two without a visible interval. */
function isStriking({ ratio }: JudgedMetric): boolean {
  return ratio !== null && Math.max(ratio, 1 / ratio) >= THRESHOLDS.factors.outweighingGain
}

function isVisible({ interval }: JudgedMetric): boolean {
  return interval !== null && (interval.low > 1 || interval.high < 1)
}

export function looksWorse({
  verdict,
  ratio,
  isHigherBetter,
}: Pick<JudgedMetric, 'verdict' | 'ratio' | 'isHigherBetter'>): boolean {
  return verdict !== 'no-difference' && ratio !== null && (isHigherBetter ? ratio < 1 : ratio > 1)
}

/** Whether it is a secondary metric that a minute of further pairs would not decide. */
export function isOutOfReach({
  isSecondary,
  morePairs,
  isPooled,
}: Pick<ComparedFigure, 'isSecondary' | 'morePairs' | 'isPooled'>): boolean {
  return isPooled === true || (isSecondary === true && (morePairs ?? 0) > SECONDARY_PAIRS_MAX)
}

/** The time that the blocks of these trials took. */
export function blocksMs(trials: readonly TrialRecord[]): number {
  const beside = ({ block, sliceMs }: TrialRecord): number =>
    sliceMs === undefined ? 1 : trials.filter((each) => each.block === block).length
  return trials.reduce((sum, trial) => sum + trial.tookMs / beside(trial), 0)
}
