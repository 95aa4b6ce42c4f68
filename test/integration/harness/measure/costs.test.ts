import { expect, test } from 'vitest'
import { runTrial } from '../../../../src/harness/trial/trial.ts'
import { readPlan } from '../../../../src/library/plan/planner.ts'

// The load has 1,000 znodes of 8 KiB.
test.each(['builtin', 'apache'])('%s: measures live heap and snapshot of a known tree', async (engine) => {
  const flags = { servers: '1', size: '8KiB', rate: '10', duration: '200ms', warmup: '0s' }
  const plan = readPlan({ ...flags, engine, profile: ['volatile'] })
  const costs = ['heap.live', 'snapshot.size'] as const
  const trial = await runTrial(plan, { costs, probesDisks: false })
  if (trial.kind !== 'measured') throw new Error(trial.what)
  const dataBytes = 1_000 * 8_192
  expect(trial.metrics['snapshot.size']).toBeGreaterThan(dataBytes)
  expect(trial.metrics['snapshot.size']).toBeLessThan(1.05 * dataBytes)
  expect(trial.metrics['heap.live']).toBeGreaterThan(dataBytes)
  expect(trial.metrics['heap.live']).toBeLessThan(6 * dataBytes)
  expect(trial.metrics).not.toHaveProperty(['outage.crash'])
  expect(trial.health.events.filter(({ kind }) => kind === 'snapshot')).toEqual([])
})
