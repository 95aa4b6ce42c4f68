/** The answer whether the servers are enough for the user's load. The sentences have no full stop. */
import { roughCount } from '../../../advice/sizing/read-thread.ts'
import { listed } from '../../../base/kernel/list-text.ts'
import { latencyText, percent, rateText, rounded } from '../../../base/text/numbers.ts'
import type { BottleneckCause } from '../../../harness/measure/result/bench-result.ts'
import { listedChanges } from '../../../tools/recommend/decision/proposal.ts'
import { isMeasured, type Recommendation } from '../../../tools/recommend/decision/recommendation.ts'
import {
  missedGoals,
  type LoadAnswer,
  type LoadGoal,
  type SerialLimit,
} from '../../../tools/recommend/design/load-answer.ts'
import { markCauses } from '../../bench/mark-text.ts'

const PEAK_CAUSES: Readonly<Partial<Record<BottleneckCause, string>>> = {
  'all-cores': 'its shared cores',
  'load-generator': 'the load generator',
  'disk-syncs': 'the syncs of the log',
  'round-trips': 'the round trips between them',
  'leader-cpu': 'a thread of the leader',
  'follower-cpu': 'a thread of a follower',
  'cpu-limit': 'their CPU limit',
  setting: 'a limit in their settings',
  snapshots: 'snapshots',
  gc: 'GC pauses',
}

export function loadAnswerOf(recommendation: Recommendation): LoadAnswer | undefined {
  return isMeasured(recommendation) ? recommendation.loadAnswer : undefined
}

/** For the user's own servers. A danger in their files or sizes stays first, because a yes must not hide it. */
export function withLoadAnswer(recommendation: Recommendation, sentences: readonly string[]): readonly string[] {
  const answer = loadAnswerOf(recommendation)
  if (answer === undefined) return sentences
  const isChanged = listedChanges(recommendation).length > 0
  const own = [loadSentence(answer, isChanged ? 'the recommended settings' : 'these settings'), calculatedNeeds(answer)]
  const hasDanger = recommendation.problems.some(({ harm, state }) => harm !== 'other' && state !== 'fixed')
  return sentences.toSpliced(Number(hasDanger), 0, ...own.filter((sentence) => sentence !== ''))
}

/** @param servers such as `3 servers` */
export function loadSentence(answer: LoadAnswer, servers: string): string {
  const { verdict, ratePerSecond, peakPerSecond, atRate } = answer
  const load = `your ${rateText(ratePerSecond)}`
  const share = ratePerSecond < 0.01 * peakPerSecond ? 'less than 1 %' : percent(ratePerSecond / peakPerSecond, 'whole')
  if (verdict === 'no') return `No: ${load} are too much for ${servers}, at ${share} of the peak. ${whyText(answer)}`
  if (verdict === 'cannot-tell')
    return `This machine cannot tell whether ${load} fit ${servers}: that is ${share} of the peak here. ${whyText(answer)}`
  const { goals = [], p99: { value: p99 = null } = {} } = atRate ?? {}
  const causes = markCauses(atRate ? [atRate.p99] : [])
  const tail =
    p99 === null
      ? ''
      : `, with a p99 of ${latencyText(p99)} in the worst trial${causes && ` (with delays from ${causes})`}`
  return `Yes: ${load} use ${share} of the peak of ${servers}${goals.length === 0 ? tail : `, and meet ${goalsText(goals)}`}`
}

function whyText({ reason, peakPerSecond, peakCause, atRate, ratePerSecond }: LoadAnswer): string {
  const missed = missedGoals(atRate?.goals ?? [])
  const causes = markCauses(missed)
  switch (reason) {
    case 'peak':
      if (ratePerSecond < peakPerSecond) return 'The servers did not keep that rate'
      return peakCause in PEAK_CAUSES
        ? `The limit of ${rounded(peakPerSecond)} ops/s came from ${PEAK_CAUSES[peakCause]}`
        : `The limit of ${rounded(peakPerSecond)} ops/s has no clear cause`
    case 'goal':
      return `The servers missed ${goalsText(missed)}${causes && `, with delays from ${causes}`}`
    case 'cores':
      return 'The measured CPU time of the requests is more than your servers have if one fails'
    case 'copy':
      return 'The test servers kept that rate, but their data or load differs from yours'
    case 'samples':
      return 'The trials had too few requests for the percentile of --slo'
    case 'unmeasured':
      return 'No time was left for a trial at that rate'
    case 'held':
      return ''
  }
}

function goalsText(goals: readonly LoadGoal[]): string {
  return listed(goals.map(({ threshold, value }) => `${threshold.text} (${latencyText(value ?? 0)})`))
}

/** Empty for a yes, which needs no calculation. */
export function calculatedNeeds({ verdict, limit, ratePerSecond }: LoadAnswer): string {
  return verdict === 'yes' || limit === undefined
    ? ''
    : `Calculated for cores like this machine's: ${limitText(limit, ratePerSecond)}`
}

function limitText(limit: SerialLimit, ratePerSecond: number): string {
  // Linux cuts the name of a thread after 15 characters: `ProcessThread(s`.
  const subject =
    limit.kind === 'disk' ? 'the disk of the log' : `the thread ${limit.name.replace(/[^A-Za-z]+[a-z]?$/, '')}`
  const below = limit.ratePerSecond < ratePerSecond ? ', below your rate, so more cores are not enough' : ''
  return `${subject} would be the first limit, at about ${roughCount(limit.ratePerSecond)} ops/s${below}`
}
