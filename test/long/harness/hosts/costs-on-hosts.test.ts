import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { BenchResult } from '../../../../src/harness/measure/result/bench-result.ts'
import { COSTS, FORCED_TIMES } from '../../../../src/harness/measure/costs/cost-metrics.ts'
import { benchOnHosts, expectNothingLeft } from '../../../integration/harness/hosts/bench-on-hosts.ts'
import { TestNetwork } from '../../../integration/harness/hosts/test-network.ts'
import { has } from '../../../support/machine.ts'

/** The tree is large enough for the latency over a snapshot cycle, but the run is too short for its p99.9. */
const LOAD = ['--tree', '20000x1KiB', '--rate', '1000', '--duration', '1s', '--warmup', '0', '--servers', '3']

test.runIf(has('iproute2', 'network namespaces')).each(['builtin', 'apache'])(
  '%s: measures every cost on other hosts',
  async (engine) => {
    await using network = new TestNetwork(['zk1', 'zk2', 'zk3', 'load1'])
    const config = join(network.folder, 'zoo.cfg')
    writeFileSync(config, 'tickTime=1000\ninitLimit=20\nsyncLimit=3\nautopurge.purgeInterval=1\n')
    const run = benchOnHosts(network, 'load1', [config, '--engine', engine, ...LOAD, '--costs'])
    expect([await run.ended, run.stderr]).toEqual([0, expect.any(String)])
    const costs = (JSON.parse(run.stdout) as BenchResult).boots[0]?.costs ?? []
    expect(costs).toHaveLength(COSTS.length - FORCED_TIMES.length)
    const expected = costs.filter(({ metric }) => !metric.startsWith('cycle.') && metric !== 'spike.height')
    expect(expected.filter(({ value, unit }) => value === null || (value === 0 && unit !== 'percent'))).toEqual([])
    expect(costs.find(({ metric }) => metric === 'restart.withData')).toHaveProperty('log')
    await expectNothingLeft(network)
  },
)
