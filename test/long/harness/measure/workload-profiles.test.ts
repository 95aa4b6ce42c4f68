import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { LocalEnsemble } from '../../../../src/harness/ensemble/local-ensemble.ts'
import { startEnsemble } from '../../../../src/harness/ensemble/start-ensemble.ts'
import { runBench, type RunBenchOptions } from '../../../../src/harness/measure/run/run-bench.ts'
import { WarmJvms } from '../../../../src/harness/trial/warm-jvms.ts'
import type { PlanFlags } from '../../../../src/plan/profiles/run-flags.ts'
import { smallPlan, WORKLOADS, znodesInHand } from '../../../integration/harness/measure/shipped-workloads.ts'

/**
 * Runs a complete benchmark: startup, warm-up, capacity. There are no fixed rates, because on a busy machine an open loop can have any
 * number of requests in flight, and each creates its own znodes.
 */
async function runs(
  workload: string,
  flags: PlanFlags,
  cluster: string | null,
  options: RunBenchOptions = {},
): Promise<void> {
  const plan = smallPlan(workload, { closed: true, duration: '2s', warmup: '500ms', ...flags }, cluster)
  const { phases, boots, partial } = await runBench(plan, options)
  expect(phases.map(({ name, errors, byOperation }) => ({ name, errors, byOperation }))).toEqual(
    phases.map(({ name, byOperation }) => ({ name, errors: {}, byOperation })),
  )
  expect(phases[0]?.opsPerSecond).toBeGreaterThan(0)
  expect(partial).toBe(false)
  const znodes = boots[0]?.znodes
  expect(znodes).toBeDefined()
  if (znodes !== undefined && znodes !== null) {
    expect(Math.abs(znodes.after - znodes.before)).toBeLessThanOrEqual(znodesInHand(plan.workload))
  }
}

describe('every workload runs without errors and keeps the number of znodes', () => {
  test.each(WORKLOADS)('%s on three servers of the built-in engine', async (name) => {
    await runs(name, {}, 'small-cluster')
  })

  describe('on Apache, in one JVM', () => {
    const jvms = new WarmJvms()
    afterAll(() => jvms[Symbol.asyncDispose]())

    test.each(WORKLOADS.filter((name) => name !== 'http-gateway'))('%s', async (name) => {
      await runs(name, { engine: 'apache', heap: '256MiB' }, 'standalone', { opens: jvms.open })
    })
  })

  describe('on a running ensemble', () => {
    let ensemble: LocalEnsemble
    beforeAll(async () => {
      ensemble = await startEnsemble({ replicas: 1, settings: { '4lw.commands.whitelist': '*' } })
    })
    afterAll(() => ensemble.stop())

    test.each(WORKLOADS.filter((name) => name !== 'http-gateway'))('%s', async (name) => {
      const [server] = await ensemble.servers()
      const adminPort = String(server?.adminPort)
      await runs(name, { engine: 'remote', connect: ensemble.hosts, allowRemoteWrites: true, adminPort }, null)
    })
  })
})
