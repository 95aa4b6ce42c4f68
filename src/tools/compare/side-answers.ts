/** The stale answers in the records of two sides. */
import { compareStaleAnswers, type StaleComparison } from '../experiment/stale-answers.ts'
import type { AnswerCounts } from '../../plan/workload/load/answer-counts.ts'

interface CheckedTrial {
  readonly arm: string
  readonly block: number
  readonly answers?: AnswerCounts
}

/** With `side: 'baseline'`, the sides are exchanged, so `other` has the rate of the baseline. */
export interface StaleSide extends StaleComparison {
  readonly side: 'baseline' | 'other'
}

/** The side that has clearly more stale answers, or is suspected of it; null: neither. */
export function staleSideOf(trials: readonly CheckedTrial[], baseline: string, other: string): StaleSide | null {
  const of = (label: string): readonly CheckedTrial['answers'][] =>
    trials.filter(({ arm, block }) => arm === label && block > 0).map(({ answers }) => answers)
  const sides: readonly StaleSide[] = [
    { side: 'other', ...compareStaleAnswers(of(baseline), of(other)) },
    { side: 'baseline', ...compareStaleAnswers(of(other), of(baseline)) },
  ]
  return sides.find(({ verdict, isSuspected }) => verdict === 'clearly-more' || isSuspected) ?? null
}
