import { describe, expect, test } from 'vitest'
import type { BenchResult } from '../../../../src/harness/measure/result/bench-result.ts'
import { has } from '../../../support/machine.ts'
import { benchOnHosts, expectNothingLeft, SHORT } from '../../../integration/harness/hosts/bench-on-hosts.ts'
import { TestNetwork } from '../../../integration/harness/hosts/test-network.ts'

// test/long/harness/hosts has SSH and the failures of hosts.
describe.runIf(has('iproute2', 'network namespaces'))('zktune bench on several machines', () => {
  test.each(['builtin', 'apache'])('places %s servers and load on hosts, and leaves nothing there', async (engine) => {
    await using network = new TestNetwork(['zk1', 'zk2', 'zk3', 'load1', 'load2'])
    const run = benchOnHosts(network, 'load1, load2', ['--engine', engine, ...SHORT])
    expect([await run.ended, run.stderr]).toEqual([0, expect.any(String)])
    const result = JSON.parse(run.stdout) as BenchResult
    const [boot] = result.boots
    expect(result.phases[0]).toMatchObject({ name: 'capacity', errors: {} })
    expect(boot?.servers.map(({ host }) => host)).toEqual(['zk1', 'zk2', 'zk3'])
    expect(boot?.phases[0]?.generators).toHaveLength(2)
    expect(result.hosts?.map(({ name, servers, generators }) => [name, servers, generators])).toEqual([
      ['zk1', [1], 0],
      ['zk2', [2], 0],
      ['zk3', [3], 0],
      ['load1', [], 1],
      ['load2', [], 1],
    ])
    expect(Object.keys(result.hosts?.[3]?.roundTripsMs ?? {})).toEqual(['zk1', 'zk2', 'zk3'])
    await expectNothingLeft(network)
  })
})
