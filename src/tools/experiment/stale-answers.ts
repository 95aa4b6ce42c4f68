/** Whether one side gives clients more stale answers than another. Apache's defaults give a few, often in a burst. */
import { normalBelow } from '../../base/stats/student.ts'
import { THRESHOLDS } from '../../base/stats/thresholds.ts'
import {
  ANSWER_CHECKS,
  staleShare,
  summedCount,
  type AnswerCheck,
  type AnswerCount,
  type AnswerCounts,
  countsOf,
} from '../../plan/workload/load/answer-counts.ts'

interface StaleRate extends AnswerCount {
  /** From 0 to 1; 0 without a check. */
  readonly share: number
}

export interface StaleComparison {
  /** About the other side. `too-few-checks`: neither of the others is shown. */
  readonly verdict: 'clearly-more' | 'not-more' | 'too-few-checks'
  /** The other side looks worse, so further trials may give `clearly-more`. */
  readonly isSuspected: boolean
  /** The check that decides. The rates are its own, over all trials. */
  readonly check: AnswerCheck
  readonly baseline: StaleRate
  readonly other: StaleRate
}

/** One entry for each trial; undefined for a trial without checks. */
type Trials = readonly (AnswerCounts | undefined)[]

/** Exchange the sides to learn whether the baseline has more. */
export function compareStaleAnswers(baseline: Trials, other: Trials): StaleComparison {
  const of = (check: AnswerCheck): StaleComparison =>
    compareCheck(check, referenceOf(baseline, check), countsOf(other, check))
  const all = ANSWER_CHECKS.map(of)
  return (
    all.find(({ verdict }) => verdict === 'clearly-more') ??
    all.find(({ isSuspected }) => isSuspected) ??
    all.find((each) => each.other.checked > 0) ??
    of('syncOnLeader')
  )
}

/** If the baseline has no clients on the leader or on an observer, those of its followers take their place. */
function referenceOf(baseline: Trials, check: AnswerCheck): readonly AnswerCount[] {
  const own = countsOf(baseline, check)
  const lacksRole = own.length === 0 && (check === 'syncOnLeader' || check === 'syncOnObserver')
  return lacksRole ? countsOf(baseline, 'syncOnFollower') : own
}

function compareCheck(
  check: AnswerCheck,
  baseline: readonly AnswerCount[],
  other: readonly AnswerCount[],
): StaleComparison {
  const { shareMin, factor, wholeFactor, checksMin, suspectedMin, alpha } = THRESHOLDS.staleAnswers
  const rates = { check, baseline: rateOf(baseline), other: rateOf(other) }
  const usualBaseline = withoutWorst(baseline)
  const usualOther = withoutWorst(other)
  const looksWorse =
    usualOther.stale >= suspectedMin &&
    usualOther.share >= Math.max(shareMin, factor * usualBaseline.share) &&
    rates.other.share >= wholeFactor * rates.baseline.share
  // Without a burst, all trials of the baseline are the better evidence.
  const chance = Math.min(chanceOf(usualBaseline, usualOther), chanceOf(rates.baseline, usualOther))
  if (looksWorse && areOftenStale(other) && chance <= alpha)
    return { verdict: 'clearly-more', isSuspected: false, ...rates }
  if (!looksWorse && usualOther.checked >= checksMin) return { verdict: 'not-more', isSuspected: false, ...rates }
  return { verdict: 'too-few-checks', isSuspected: looksWorse, ...rates }
}

/** Whether stale answers recur in most periods, and at a rate that Apache's defaults do not reach. */
export function areOftenStale(periods: readonly AnswerCount[]): boolean {
  const { shareMin, staleMin } = THRESHOLDS.staleAnswers
  const usual = withoutWorst(periods)
  const recurs = periods.filter(({ stale }) => stale > 0).length > periods.length / 2
  return recurs && usual.share >= shareMin && usual.stale >= staleMin
}

function rateOf(counts: readonly AnswerCount[]): StaleRate {
  const count = summedCount(counts)
  return { ...count, share: staleShare(count) }
}

/** The rate that remains if one of these periods had a burst. */
function withoutWorst(counts: readonly AnswerCount[]): StaleRate {
  return rateOf(counts.toSorted((one, other) => staleShare(other) - staleShare(one)).slice(1))
}

/** The one-sided p-value of the test of two proportions. */
function chanceOf(baseline: StaleRate, other: StaleRate): number {
  const { share } = rateOf([baseline, other])
  if (baseline.checked === 0) return 1
  const error = Math.sqrt(share * (1 - share) * (1 / baseline.checked + 1 / other.checked))
  return normalBelow((baseline.share - other.share) / error)
}
