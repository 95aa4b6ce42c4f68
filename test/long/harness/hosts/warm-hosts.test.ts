import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { BenchResult } from '../../../../src/harness/measure/result/bench-result.ts'
import type { CompareResult } from '../../../../src/tools/compare/compare-result.ts'
import { written, ZOO_CFG } from '../../../files/folder.ts'
import { Run } from '../../../integration/command-line.ts'
import { expectNothingLeft, SHORT } from '../../../integration/harness/hosts/bench-on-hosts.ts'
import { TestNetwork } from '../../../integration/harness/hosts/test-network.ts'
import { has } from '../../../support/machine.ts'

test.runIf(has('iproute2', 'network namespaces'))('compare restarts Apache inside one JVM on each host', async () => {
  await using network = new TestNetwork(['zk1', 'zk2', 'zk3', 'load1'])
  const runs = new Map(network.hosts.map((host) => [host.name, network.runDirectly(host)]))
  const file = network.hostsFile(runs, { servers: 'zk1, zk2, zk3', load: 'load1' })
  const words = ['--engine', 'apache', '--hosts', file, '--pairs', '2', '--json', ...SHORT]
  const run = new Run(['compare', 'small-cluster', 'small-cluster', ...words], network.folder)
  expect([await run.ended, run.stderr]).toEqual([0, expect.any(String)])
  const { design } = JSON.parse(run.stdout) as CompareResult
  const saved = readdirSync(network.folder, { recursive: true, encoding: 'utf8' })
  const pids = saved
    .filter((name) => /trials.*result\.json$/.test(name))
    .map((name) => {
      const { boots } = JSON.parse(readFileSync(join(network.folder, name), 'utf8')) as BenchResult
      return boots[0]?.servers.map(({ pid }) => pid ?? expect.unreachable('a server has no pid')).join()
    })
  expect([design.jvms, pids.length, new Set(pids).size]).toEqual(['warm', 4, 1])
  await expectNothingLeft(network)
})

test.runIf(has('iproute2', 'network namespaces'))(
  "a host with Debian's package runs without the provider, unless it is the difference",
  async () => {
    await using network = new TestNetwork(['zk1', 'load1'])
    const runs = new Map(network.hosts.map((host) => [host.name, network.runDirectly(host)]))
    const words = [
      '--engine',
      'apache',
      '--hosts',
      network.hostsFile(runs, { servers: 'zk1', load: 'load1' }),
      ...SHORT,
    ]
    const provider = 'metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider'
    const config = written({ 'zoo.cfg': [...ZOO_CFG, provider] })
    const bench = new Run(['bench', config, ...words], network.folder)
    expect(await bench.ended, bench.stderr).toBe(0)
    expect(bench.stdout.replaceAll(/\s+/g, ' ')).toContain('without its metrics provider')
    const compare = new Run(['compare', written({ 'zoo.cfg': ZOO_CFG }), config, ...words], network.folder)
    expect(await compare.ended).toBe(2)
    expect(compare.stderr.replaceAll(/\s+/g, ' ')).toContain('differ only in the metrics provider')
  },
)
