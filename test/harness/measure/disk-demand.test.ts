import { expect, test } from 'vitest'
import { logDemand } from '../../../src/harness/measure/machine/disk-demand.ts'
import { readPlan } from '../../../src/library/plan/planner.ts'

test.each(['config-fanout', 'locks', 'session-storm'])('the workload %s needs space for its log', (workload) => {
  expect(logDemand(readPlan({ workload, closed: true })).mostBytes).toBeGreaterThan(2 ** 20)
})

test('a multi counts with all its values', () => {
  const plan = readPlan({ workload: 'transactions', servers: '1', size: '1000B', set: ['multiSize=8'] })
  const { leastBytes, mostBytes } = logDemand({
    ...plan,
    requests: 100,
    workload: { ...plan.workload, mix: { multi: 1 } },
  })
  expect(leastBytes).toBe(800_000)
  expect(mostBytes).toBeGreaterThan(800_000)
})
