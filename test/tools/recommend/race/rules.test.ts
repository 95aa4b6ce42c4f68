import { expect, test } from 'vitest'
import type { StaleComparison } from '../../../../src/tools/experiment/stale-answers.ts'
import type { EnsembleFacts } from '../../../../src/tools/recommend/candidates/known-change.ts'
import { largerHeap } from '../../../../src/tools/recommend/candidates/reviews.ts'
import { costsIn } from '../../../../src/tools/recommend/race/cost-rule.ts'
import { isConfirmedGain } from '../../../../src/tools/recommend/race/gain-rule.ts'
import type { TestedChange } from '../../../../src/tools/recommend/race/row.ts'
import { plannedChange } from '../candidates/planned-change.ts'
import { consentFor } from '../../../../src/advice/judgement/proposal.ts'

test.each([
  [true, ['stale-answers']],
  [false, []],
])('stale answers without a verdict are a cost if they are suspected: %s', (isSuspected, kinds) => {
  const staleAnswers = { verdict: 'unclear', ...(isSuspected && { isSuspected }) } as unknown as StaleComparison
  const costs = costsIn({ candidate: plannedChange('delay'), effects: [], pairs: [], gain: null, staleAnswers })
  expect(costs.map(({ kind }) => kind)).toEqual(kinds)
})

test.each([
  [2, false],
  [3, true],
])('%i pairs with a clear lead confirm a gain: %s', (pairs, isConfirmed) => {
  const effect = { metric: 'all.opsPerSecond', test: 'full', before: 100, after: 200, low: 1.8, high: 2.2 }
  expect(isConfirmedGain({ ...effect, verdict: 'better', pairs, isSettled: true } as TestedChange)).toBe(isConfirmed)
})

test.each([
  [2_048, { 'jvm.heapMiB': '2048' }],
  [2_047, null],
])('a heap of 1 GiB is doubled only if the machine has room, here for %i MiB', (largestHeapMiB, values) => {
  expect(largerHeap({ valueOf: () => '1024', largestHeapMiB } as unknown as EnsembleFacts)).toEqual(values)
})

test('a change needs --accept for any concern, and by its name for an open one', () => {
  const answered = { question: 'Enough cores?', isAnswered: true }
  const open = { question: 'Enough memory?', losses: ['heap'] }
  expect(consentFor([]).needsConsent).toBe(false)
  expect(consentFor([answered])).toEqual({
    needsConsent: true,
    questions: ['Enough cores?'],
    losses: [],
    isAnswered: true,
  })
  expect(consentFor([answered, open])).toEqual({
    needsConsent: true,
    questions: ['Enough memory?'],
    losses: ['heap'],
    isAnswered: false,
  })
})
