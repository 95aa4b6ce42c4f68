import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { BenchResult } from '../../../../src/harness/measure/bench-result.ts'
import type { CompareResult } from '../../../../src/tools/compare/compare-result.ts'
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
