/** The failed requests in the records of one side. */
import { sum } from 'simple-statistics'
import { counted } from '../../base/text/numbers.ts'
import { errorsClause, summedErrors } from '../../harness/measure/result/failed-requests.ts'
import { failingSide, type FailingSide } from '../experiment/failed-requests.ts'
import type { Arm } from './arm.ts'
import type { TrialRecord } from './compare-result.ts'
import { isUsual } from '../experiment/pair-conditions.ts'
import { pairedTrials } from './paired-trials.ts'

/** Without the calibration block. */
export function errorsOf(trials: readonly TrialRecord[], side: Pick<Arm, 'label'>): number {
  const countOf = ({ metrics, errors = {} }: TrialRecord): number =>
    Math.max(metrics['all.errors'] ?? 0, sum(Object.values(errors)))
  return sum(pairedTrials(trials, side.label).map(countOf))
}

export function failingOf(trials: readonly TrialRecord[], baseline: Arm, other: Arm): FailingSide {
  const failing = failingSide(errorsOf(trials, baseline), errorsOf(trials, other))
  if (failing !== 'baseline') return failing
  // One broken connection fails all its open requests, so only failures that recur are a trait of the baseline.
  return isUsual(pairedTrials(trials, baseline.label).map((trial) => errorsOf([trial], baseline) > 0)) ? failing : null
}

/** `153 requests failed with NOAUTH, because …`; null without any. */
export function sideErrorsText(trials: readonly TrialRecord[], side: Arm): string | null {
  const count = errorsOf(trials, side)
  if (count === 0) return null
  return `${counted(count, 'request')} failed${errorsClause(summedErrors(pairedTrials(trials, side.label)), side.plan)}`
}
