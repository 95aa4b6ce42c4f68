/** When a comparison ends. */
import type { PairedJudgement } from '../../base/stats/paired-verdict.ts'
import { THRESHOLDS } from '../../base/stats/thresholds.ts'
import { CONCLUSIVE_PAIRS_MAX } from '../../config/profile/comparison-defaults.ts'

/**
 * - `pairs`: a fixed number of pairs
 * - `decided`: until the metrics are decided, at most `pairs`
 * - `gate`: until a regression or every metric is settled; more than `pairs` only while a configuration looks worse
 * - `conclusive`: until every metric is settled or the time is over
 */
export type CompareLength =
  | { readonly kind: 'pairs' | 'decided' | 'gate'; readonly pairs: number }
  | { readonly kind: 'conclusive'; readonly maxTimeMs: number }

type JudgedMetric = PairedJudgement & { readonly isHigherBetter: boolean }

/** A gate adds pairs up to this number. */
const GATE_PAIRS = 16

export function pairsLimit(length: CompareLength): number {
  if (length.kind === 'conclusive') return CONCLUSIVE_PAIRS_MAX
  return length.kind === 'gate' ? Math.max(length.pairs, GATE_PAIRS) : length.pairs
}

/**
 * Whether the comparison ends before its limit.
 *
 * @param arms the metrics of each configuration besides the baseline
 */
export function endsEarly(length: CompareLength, blocks: number, arms: readonly (readonly JudgedMetric[])[]): boolean {
  if (length.kind === 'pairs' || blocks < THRESHOLDS.pairs.verdict) return false
  if (length.kind === 'decided') return arms.every((own) => isDecided(own, blocks))
  const metrics = arms.flat()
  const open = metrics.filter((metric) => isOpen(metric, blocks))
  if (open.length === 0 || length.kind !== 'gate') return open.length === 0
  if (hasSettled(metrics, 'worse')) return true
  return blocks >= length.pairs && !open.some(looksWorse)
}

/**
 * After one settled difference, a configuration is known to differ. Beside a gain, the other metrics then need only the same verdict.
 * Beside a loss, only a metric whose interval shows a gain is worth more pairs.
 */
function isDecided(metrics: readonly JudgedMetric[], blocks: number): boolean {
  const open = metrics.filter((metric) => isOpen(metric, blocks))
  if (hasSettled(metrics, 'better')) return open.every(({ verdict }) => verdict === 'better')
  return hasSettled(metrics, 'worse') ? !open.some(showsGain) : open.length === 0
}

function hasSettled(metrics: readonly JudgedMetric[], wanted: 'better' | 'worse'): boolean {
  return metrics.some(({ isSettled, verdict }) => isSettled && verdict === wanted)
}

/** More pairs do not help a metric that most trials have too few samples for. */
export function isOpen({ isSettled, pairs }: PairedJudgement, blocks: number): boolean {
  return !isSettled && 2 * pairs >= blocks
}

function showsGain({ interval, isHigherBetter }: JudgedMetric): boolean {
  return interval !== null && (isHigherBetter ? interval.low > 1 : interval.high < 1)
}

function looksWorse({ verdict, ratio, isHigherBetter }: JudgedMetric): boolean {
  return verdict !== 'no-difference' && ratio !== null && (isHigherBetter ? ratio < 1 : ratio > 1)
}
