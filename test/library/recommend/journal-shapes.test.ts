import { expect, test } from 'vitest'
import { checkEntries } from '../../../src/library/recommend/journal-shapes.ts'
import { JOURNAL_VERSION } from '../../../src/library/recommend/recommend-session.ts'
import type { TargetPrice } from '../../../src/tools/recommend/facts/security-target.ts'

test('accepts the cost of a security target as the search saves it', () => {
  const session = { schemaVersion: JOURNAL_VERSION, seed: 1, flags: {}, configHash: null }
  const value: TargetPrice = {
    name: 'tls-client',
    figures: [],
    costs: [],
    ratePerSecond: null,
    notes: [],
    problem: null,
    tookMs: 1,
  }
  const entry = { kind: 'measurement', name: 'target tls-client', outcome: { kind: 'measured', value } }
  expect(() => checkEntries([session, entry], 'journal.ndjson')).not.toThrow()
})
