import { expect, test } from 'vitest'
import { QuotaReports } from '../../../../src/engine/server/replication/quota-reports.ts'
import type { QuotaExcess } from '../../../../src/engine/tree/quota/quota-excess.ts'
import { ManualClock } from '../../../support/manual-clock.ts'

const SOFT: QuotaExcess = { path: '/app/a', what: 'count', isHard: false, isRefused: false, usage: 3, limit: 2 }
const HARD: QuotaExcess = { path: '/app/b', what: 'bytes', isHard: true, isRefused: true, usage: 11, limit: 10 }

test('logs exceeded quotas at most once per second and counts all of them', () => {
  const clock = new ManualClock()
  const notes: string[] = []
  const reports = new QuotaReports(clock, (note) => notes.push(note))
  for (const excess of [SOFT, HARD, SOFT]) reports.onExcess(excess)
  clock.advance(999)
  reports.onExcess(HARD)
  clock.advance(1)
  reports.onExcess(HARD)
  clock.advance(1_000)
  reports.onExcess(SOFT)
  expect(notes).toEqual([
    'a write exceeds the quota of /app/a: 3 znodes, soft limit 2',
    'rejected a write that exceeds the quota of /app/b: 11 bytes, hard limit 10; ' + '3 more since the previous report',
    'a write exceeds the quota of /app/a: 3 znodes, soft limit 2',
  ])
  expect(reports.toleratedCount).toBe(3)
  expect([...reports.refusedByNamespace]).toEqual([['app', 3]])
})
