import { expect, test } from 'vitest'
import type { AnswerCounts } from '../../../src/plan/workload/load/answer-counts.ts'
import { compareStaleAnswers } from '../../../src/tools/experiment/stale-answers.ts'
import { staleAnswersText } from '../../../src/tools/experiment/stale-text.ts'

function trials(stales: readonly number[], checked = 40, check = 'syncOnLeader'): readonly AnswerCounts[] {
  return stales.map((stale) => ({ [check]: { checked, stale } }))
}

test.each([
  ['stale reads in each trial', [0, 0, 0], [15, 9, 20], 'clearly-more'],
  ['the same beside a burst of the baseline', [0, 12, 0], [15, 9, 20], 'clearly-more'],
  ['one burst', [0, 0, 0], [0, 30, 0], 'not-more'],
  ['single stale reads', [0, 0, 0], [1, 1, 1], 'not-more'],
  ['many on both sides', [10, 20, 8], [15, 25, 20], 'not-more'],
  ['fewer than the baseline', [15, 9, 20], [0, 0, 0], 'not-more'],
  ['a few in each trial', [0, 0, 0], [2, 2, 3], 'too-few-checks'],
  ['two bursts among five trials', [0, 0, 0, 0, 0], [0, 20, 0, 20, 0], 'too-few-checks'],
  ['one pair', [0], [20], 'too-few-checks'],
])('judges %s', (_, baseline, other, verdict) => {
  expect(compareStaleAnswers(trials(baseline), trials(other)).verdict).toBe(verdict)
})

test('does not clear a side with few checks or none', () => {
  expect(compareStaleAnswers(trials([0, 0, 0]), trials([0, 0, 0], 3)).verdict).toBe('too-few-checks')
  expect(compareStaleAnswers([undefined], [undefined]).verdict).toBe('too-few-checks')
})

test('compares a leader with the followers of a baseline whose leader serves no clients', () => {
  const compared = compareStaleAnswers(trials([0, 0, 0], 20, 'syncOnFollower'), trials([20, 20, 20]))
  expect(staleAnswersText(compared)).toBe('50 % of 120 reads after sync on the leader were stale, instead of 0 of 60')
})
