import { expect, test } from 'vitest'
import { stated } from '../../../src/config/production/production.ts'
import { shortSessionNotes } from '../../../src/tools/doctor/session-notes.ts'

test.each([
  ['a session for each read', 12, 24, 0, [expect.stringMatching(/^About 100 % of all writes .* 12 new sessions/)]],
  ['mostly real writes', 12, 400, 0, []],
  ['only a health check', 0.1, 0.2, 0, []],
  ['local sessions, which need no write', 12, 24, 3, []],
])('reports the writes for sessions correctly with %s', (_, sessions, writes, local, notes) => {
  const facts = {
    newSessionsPerSecond: stated(sessions, ''),
    writesPerSecond: stated(writes, ''),
    localSessions: stated(local, ''),
  }
  expect(shortSessionNotes(facts)).toEqual(notes)
})
