import { expect, test } from 'vitest'
import { PROMISES } from '../../../../src/tools/verify/audit/audit-history.ts'
import type { RehearsalStep } from '../../../../src/tools/verify/rehearsal/rehearsal.ts'
import { dataLossBugs, repeatsText } from '../../../../src/tools/verify/rehearsal/release-bugs.ts'
import { acceptableOf, rehearsalVerdict, type Observed } from '../../../../src/tools/verify/rehearsal/verdict.ts'

const STEP: RehearsalStep = {
  direction: 'change',
  server: 1,
  role: 'standalone',
  startMs: 0,
  endMs: 1,
  served: true,
  clientsConnected: true,
  outageMs: 1,
  problem: null,
  warning: null,
}
const GOOD: Observed = {
  isComplete: true,
  steps: [STEP, { ...STEP, direction: 'rollback' }],
  changes: ['snapCount'],
  notRehearsed: [],
  errors: [],
  accepted: [],
  promises: PROMISES.map((promise) => ({ promise, verdict: 'held' })) as never,
  ignored: [],
  whyEarly: null,
  releaseBugs: null,
}
const UNTESTED = { notRehearsed: [{ name: 'published ports', reason: '' }] }
const ERROR = { errors: [{ name: 'force-sync-off', what: '', effect: '' }] }
const LOST = { steps: [{ ...STEP, problem: { kind: 'lost-requests', what: '', losses: ['mntr'] } }] } as const

test.each<[string, string, Partial<Observed>]>([
  ['passed', 'all evidence', {}],
  ['undecided', 'an untested difference', UNTESTED],
  ['passed', 'an accepted one', { ...UNTESTED, accepted: ['published ports'] }],
  ['undecided', 'another accepted name', { ...UNTESTED, accepted: ['mntr'] }],
  ['undecided', 'a missing step', { steps: [STEP], isComplete: false }],
  ['undecided', 'an early end', { whyEarly: 'The rehearsal was interrupted.' }],
  ['failed', 'an error in the files', ERROR],
  ['failed', 'an error and an early end', { ...ERROR, steps: [], whyEarly: 'The rehearsal was interrupted.' }],
  ['passed', 'an accepted error', { ...ERROR, accepted: ['force-sync-off'] }],
  ['failed', 'a lost request', { ...LOST, ...UNTESTED }],
])('the verdict is %s with %s', (verdict, _, observed) => {
  expect(rehearsalVerdict({ ...GOOD, ...observed }).verdict).toBe(verdict)
})

test('offers --ignore only where it can lead to a pass', () => {
  expect(acceptableOf({ ...GOOD, ...LOST, ...UNTESTED })).toEqual(['mntr', 'published-ports'])
  expect(acceptableOf({ ...GOOD, ...UNTESTED, ...ERROR })).toEqual([])
  const steps = [{ ...STEP, problem: { kind: 'lost-data', what: '' } }] as const
  expect(acceptableOf({ ...GOOD, ...UNTESTED, steps })).toEqual([])
})

test.each([
  [['3.9.7', '3.8.0'], 3, /guarantee \S+ The cause can be the release: 3\.8\.0 .*ZOOKEEPER-4712/],
  [['3.9.7', '3.9.7'], 3, /guarantee \S+$/],
  [['3.8.0', '3.8.0'], 1, /guarantee \S+$/],
  [[null, null], 3, /guarantee \S+$/],
])('a broken guarantee on %j with %d servers names only the bugs that can cause it', (versions, count, reason) => {
  const promises = [{ promise: PROMISES[0], verdict: 'violated' }] as never
  const result = rehearsalVerdict({ ...GOOD, promises, releaseBugs: dataLossBugs(versions, count) })
  expect([result.verdict, result.reason]).toEqual(['failed', expect.stringMatching(reason)])
})

test.each([
  ['3.8.0', /server 2 has transactions twice\. In 3\.8\.0, the known bug ZOOKEEPER-4394/],
  ['3.9.3', /server 2 has transactions twice\.$/],
])('a broken guarantee on %s reports repeated transactions, and the bug if the release has it', (version, reason) => {
  const promises = [{ promise: PROMISES[0], verdict: 'violated' }] as never
  expect(rehearsalVerdict({ ...GOOD, promises, repeats: repeatsText([2], [version]) }).reason).toMatch(reason)
})

test('tells an untested difference from a rehearsal that has not run to its end', () => {
  expect(rehearsalVerdict({ ...GOOD, ...UNTESTED }).hasOnlyGaps).toBe(true)
  expect(rehearsalVerdict({ ...GOOD, ...UNTESTED, isComplete: false }).hasOnlyGaps).toBeUndefined()
})
