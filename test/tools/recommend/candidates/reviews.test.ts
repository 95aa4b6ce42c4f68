import { expect, test } from 'vitest'
import { UNKNOWN_PRODUCTION } from '../../../../src/config/production/production.ts'
import type { EnsembleFacts } from '../../../../src/tools/recommend/candidates/known-change.ts'
import { higherSnapCount, reviewSnapCount } from '../../../../src/tools/recommend/candidates/reviews.ts'

test('a low snapCount is raised even if the best value is no higher than the default', () => {
  const facts = {
    production: UNKNOWN_PRODUCTION,
    writesPerSecond: 143,
    transactionBytes: 2_300,
    snapshotBytes: 19 * 2 ** 20,
    cycle: null,
    measuresRestart: true,
    valueOf: (key: string) => (key === 'snapCount' ? '10000' : '4194304'),
    hasRoomFor: () => true,
  } as unknown as EnsembleFacts
  const { dismissal, estimate } = reviewSnapCount(facts)
  expect([higherSnapCount(facts), dismissal]).toEqual([{ snapCount: '100000' }, undefined])
  expect(estimate?.after).toBeLessThan(estimate?.before ?? 0)
})
