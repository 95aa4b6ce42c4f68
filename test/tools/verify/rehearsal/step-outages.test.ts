import { expect, test } from 'vitest'
import { withOutages } from '../../../../src/tools/verify/rehearsal/step-outages.ts'

const STEP = {
  direction: 'change',
  server: 1,
  role: 'leader',
  served: true,
  clientsConnected: true,
  problem: null,
  warning: null,
} as const
const WRITE = {
  path: '/a',
  kind: 'set',
  value: '',
  ifVersion: null,
  isSynced: false,
  zxid: 1,
  czxid: 1,
  outcome: { kind: 'done', version: 1 },
} as const

/** Session 1 reconnects at once. Sessions 2 and 3 belong to one Java client. */
function timesOf(writtenMs: Record<number, number[]>, quietPeriods = [{ fromMs: 0, toMs: 0 }]) {
  const writes = Object.entries(writtenMs).flatMap(([session, times]) =>
    times.map((endMs) => ({ ...WRITE, session: Number(session), startMs: endMs, endMs })),
  )
  const steps = [{ ...STEP, startMs: 0, endMs: 3_000 }]
  const [step] = withOutages({ stages: [], steps, quietPeriods, javaClients: [new Set([2, 3])] }, writes)
  return [step?.waitMs, step?.outageMs]
}

test('measures the wait of a Java client across the expiry of its session', () => {
  expect(timesOf({ 1: [1_000, 1_900], 2: [100], 3: [2_600] })).toEqual([2_500, 900])
})

test('counts the whole step for a client that never writes', () => {
  expect(timesOf({ 1: [1_000, 2_000] })).toEqual([3_000, 1_000])
})

test('counts no wait in a quiet period', () => {
  expect(timesOf({ 2: [100, 2_900] }, [{ fromMs: 200, toMs: 2_800 }])).toEqual([100, 100])
})
