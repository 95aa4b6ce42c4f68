import { expect, test } from 'vitest'
import { readPlan, type PlanSource } from '../../../../src/library/plan/plan-source.ts'
import { withJvmOption } from '../../../../src/config/profile/jvm-options.ts'
import { overlaidPlan } from '../../../../src/config/profile/plan-overlay.ts'
import type { Plan } from '../../../../src/config/profile/plan.ts'
import { COSTS } from '../../../../src/harness/measure/costs/cost-metrics.ts'
import { runTrial, type MeasuredTrial, type TrialOptions } from '../../../../src/harness/trial/trial.ts'
import { WarmJvms } from '../../../../src/harness/trial/warm-jvms.ts'
import { homeOf, RELEASES } from '../../../releases/releases.ts'

const MIB = 2 ** 20
const LOAD = { size: '2KiB', rate: '100', duration: '500ms', warmup: '0s' }

const apachePlan = (flags: PlanSource = {}): Plan =>
  readPlan({ ...LOAD, engine: 'apache', servers: '1', heap: '128MiB', ...flags })

async function measure(plan: Plan, options: TrialOptions): Promise<MeasuredTrial> {
  const trial = await runTrial(plan, { ...options, probesDisks: false })
  if (trial.kind !== 'measured') throw new Error(trial.what)
  return trial
}

test.each(['builtin', 'apache'])('%s: measures every cost', async (engine) => {
  const settings = { tickTime: '1000', syncLimit: '3', 'autopurge.purgeInterval': '1' }
  const plan = overlaidPlan(readPlan({ ...LOAD, engine }), settings, 'test')
  const names = COSTS.map(({ name }) => name)
  const { metrics } = await measure(plan, { costs: names })
  for (const name of names) expect(metrics[name], name).toBeGreaterThan(0)
  // 50 writes a second, each with a header of less than 200 bytes.
  const valueBytes = 50 * 86_400 * 2_048
  expect(metrics['disk.writtenPerDay']).toBeGreaterThan(0.97 * valueBytes)
  expect(metrics['disk.writtenPerDay']).toBeLessThan(1.15 * valueBytes)
  // The last heartbeat can be half a tick old.
  expect(metrics['outage.hang']).toBeGreaterThan(2_400)
  expect(metrics['memory.peak']).toBeGreaterThan(metrics['heap.live'] ?? Infinity)
})

test.each(RELEASES)('Apache ZooKeeper %s writes a snapshot on request, also in a warm JVM', async (version) => {
  await using jvms = new WarmJvms()
  const plan = apachePlan({ zookeeperHome: homeOf(version) })
  const options = { costs: ['snapshot.size', 'heap.live'], opens: jvms.open } as const
  const first = await measure(plan, options)
  const second = await measure(plan, options)
  expect(second.result.boots[0]?.servers[0]?.pid).toBe(first.result.boots[0]?.servers[0]?.pid)
  expect(second.metrics['snapshot.size']).toBeGreaterThan(1_000 * 2_048)
  expect((second.metrics['heap.live'] ?? NaN) - (first.metrics['heap.live'] ?? NaN)).toBeLessThan(2 * MIB)
})

test.each(['Serial', 'Parallel', 'G1', 'Z', 'Shenandoah'])('measures memory and pauses with %s', async (collector) => {
  const plan = withJvmOption(apachePlan({ heap: '64MiB', rate: '3000', duration: '5s' }), 'jvm.collector', collector)
  const { metrics, result } = await measure(plan, { costs: ['heap.live', 'memory.peak'] })
  expect(metrics['heap.live']).toBeGreaterThan(2 * MIB)
  expect(metrics['heap.live']).toBeLessThan(30 * MIB)
  // The resident size of ZGC would have the heap three times.
  expect(metrics['memory.peak']).toBeLessThan(240 * MIB)
  expect(result.boots[0]?.gc?.count).toBeGreaterThan(0)
})
