import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import type { BenchResult } from '../../../../src/harness/measure/result/bench-result.ts'
import { Run } from '../../../integration/command-line.ts'
import { benchOnHosts, expectNothingLeft, OUTPUT, SHORT } from '../../../integration/harness/hosts/bench-on-hosts.ts'
import { TestNetwork } from '../../../integration/harness/hosts/test-network.ts'
import { has } from '../../../support/machine.ts'

const LONG = ['--closed', '--duration', '5s', '--warmup', '0']

describe.runIf(has('iproute2', 'network namespaces'))('zktune bench on several machines', () => {
  let network: TestNetwork
  beforeEach(() => {
    network = new TestNetwork(['zk1', 'zk2', 'zk3', 'load1', 'load2'])
  })
  afterEach(async () => await network[Symbol.asyncDispose]())

  test('goes on without a host of one server, and reports the loss', async () => {
    const run = benchOnHosts(network, 'load1', LONG)
    await run.until('load', () => run.stderr.includes('full load'))
    process.kill(network.agentOf('zk2'), 'SIGKILL')
    expect([await run.ended, run.stderr]).toEqual([0, expect.stringContaining('host zk2 was lost with server 2')])
    const [boot] = (JSON.parse(run.stdout) as BenchResult).boots
    expect(boot?.events).toContainEqual(expect.objectContaining({ kind: 'lost-host', server: 2 }))
    expect(boot?.hosts?.map(({ cpuShare }) => cpuShare === null)).toEqual([false, true, false, false])
    await expectNothingLeft(network)
  })

  test.each([
    ['the host of the load', ['load1'], 'load generator (host load1)'],
    ['the hosts of a majority', ['zk1', 'zk2'], 'without its servers there is no majority'],
  ])('fails without %s, and leaves nothing on the others', async (_, lost, message) => {
    const run = benchOnHosts(network, 'load1', LONG)
    await run.until('load', () => run.stderr.includes('full load'))
    for (const name of lost) process.kill(network.agentOf(name), 'SIGKILL')
    expect([await run.ended, run.stderr]).toEqual([1, expect.stringContaining(message)])
    await expectNothingLeft(network)
  })

  test('leaves nothing after Ctrl-C, or when it is killed itself', async () => {
    for (const signal of ['SIGINT', 'SIGKILL'] as const) {
      const run = benchOnHosts(network, 'load1', LONG)
      await run.until('load', () => run.stderr.includes('full load'))
      run.child.kill(signal)
      expect(await run.ended).toBe(signal === 'SIGINT' ? 130 : null)
      await expectNothingLeft(network)
    }
  })

  test('reports the problems of all hosts at once', async () => {
    const zk1 = network.host('zk1')
    const zk2 = network.host('zk2')
    const runs = new Map([
      ['zk1', network.runDirectly({ ...zk1, folder: '/missing' })],
      ['zk2', `echo "Permission denied" >&2; exit 255; ${network.runDirectly(zk2)}`],
      ['zk3', 'true'],
    ])
    const file = network.hostsFile(runs, { servers: 'zk1, zk2, zk3' })
    const run = new Run(['bench', '--hosts', file, ...SHORT, ...OUTPUT], network.folder)
    expect(await run.ended).toBe(1)
    expect(run.stderr).toMatch(/^host zk2: the command ended with exit code 255; its output:\nPermission denied$/m)
    expect(run.stderr).toMatch(/^host zk3: the command ended with exit code 0/m)
  })
})
