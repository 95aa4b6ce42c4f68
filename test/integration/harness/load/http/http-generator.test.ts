import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, test } from 'vitest'
import { HttpGenerator } from '../../../../../src/harness/load/http/http-generator.ts'
import { MachineClock } from '../../../../../src/harness/load/machine-clock.ts'
import { ProcessCosts } from '../../../../../src/harness/load/process-costs.ts'
import { plainShape } from '../../../../../src/plan/workload/workload-shape.ts'
import { workloadOf } from '../../../../harness/load/fake-load.ts'

test('records HTTP latencies of less than a millisecond', async () => {
  const server = createServer((_, response) => response.end('{"error":null}'))
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const workload = workloadOf({ mix: { admin: 1 }, shape: { ...plainShape(8), via: 'admin' }, inFlight: 1 })
  using clock = new MachineClock()
  const task = {
    hosts: '',
    workload,
    firstSession: 0,
    sessionCount: 1,
    root: '/run',
    makesZnodes: false,
    seed: 1,
    sessionTimeoutMs: 1_000,
    tls: null,
    digest: null,
    urls: [`http://127.0.0.1:${(server.address() as AddressInfo).port}`],
  }
  const openSession = (): never => {
    throw new Error('this workload has no ZooKeeper sessions')
  }
  await using generator = new HttpGenerator(task, { openSession, costs: new ProcessCosts(), clock, report: () => {} })
  try {
    const phase = { name: 'capacity', load: { kind: 'closed' }, durationMs: 300, intervalMs: 100 } as const
    const recorded = await generator.runPhase({ ...phase, startMs: clock.nowMs() }, new AbortController().signal)
    const sums = recorded.intervals.flatMap(({ operations }) => operations.map(({ response }) => response))
    expect(sums.length).toBeGreaterThan(0)
    expect(sums.every(({ sumUs }) => sumUs % 1_000 === 0)).toBe(false)
    const fastestUs = Math.min(...sums.map(({ minUs }) => minUs ?? Infinity))
    expect(fastestUs).toBeGreaterThan(0)
  } finally {
    server.close()
  }
})
