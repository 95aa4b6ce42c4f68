import { execFileSync } from 'node:child_process'
import { basename, dirname, join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { BenchResult } from '../../../../src/harness/measure/result/bench-result.ts'
import { leftIn, processesIn, Run } from '../../../integration/command-line.ts'
import { until } from '../../../integration/processes.ts'
import { TestNetwork } from '../../../integration/harness/hosts/test-network.ts'
import { homeOf, NEWEST_RELEASE } from '../../../releases/releases.ts'
import { has } from '../../../support/machine.ts'

const SHORT = ['--duration', '1s', '--warmup', '0', '--no-results', '--json']
const FAR_MS = 5
const RELEASE = NEWEST_RELEASE

describe.runIf(has('iproute2', 'OpenSSH', 'network namespaces'))('zktune bench over SSH', () => {
  let network: TestNetwork
  let runs: ReadonlyMap<string, string>

  beforeAll(async () => {
    // The first host is 5 ms away from the others.
    network = new TestNetwork(['far', 'zk1', 'zk2', 'load1', 'load2'], FAR_MS)
    const commands = network.hosts.map(async (host) => [host.name, await network.runBySsh(host)] as const)
    runs = new Map(await Promise.all(commands))
  })
  afterAll(async () => await network[Symbol.asyncDispose]())

  async function bench(servers: string, load: string, ...words: string[]): Promise<BenchResult> {
    const run = new Run(
      ['bench', '--hosts', network.hostsFile(runs, { servers, load }), ...words, ...SHORT],
      network.folder,
    )
    expect([await run.ended, run.stderr]).toEqual([0, expect.any(String)])
    await until(() => network.hosts.every(({ folder }) => processesIn(folder).length === 0))
    expect(network.hosts.map(({ folder }) => leftIn(folder))).toEqual(network.hosts.map(() => []))
    return JSON.parse(run.stdout) as BenchResult
  }

  /** A release that no host has installed. */
  function archive(): string {
    const home = homeOf(RELEASE)
    const file = join(network.folder, `apache-zookeeper-${RELEASE}-bin.tar.gz`)
    execFileSync('tar', ['-czhf', file, '-C', dirname(home), basename(home)])
    return file
  }

  test.each([
    ['built-in servers', [], []],
    ['Apache servers from an archive', ['--engine', 'apache', '--zookeeper-home'], [RELEASE]],
  ])('measures three %s with load from two hosts', async (_, engine, versions) => {
    const flags = [...engine, ...(versions.length === 0 ? [] : [archive()]), '--profile', 'mtls-everything']
    const result = await bench('zk1, zk2, far', 'load1, load2', '--closed', ...flags)
    const [boot] = result.boots
    expect(boot?.software.slice(0, 1).map(({ version }) => version)).toEqual(versions)
    expect(boot?.servers.map(({ host }) => host)).toEqual(['zk1', 'zk2', 'far'])
    expect(boot?.phases[0]?.generators).toHaveLength(2)
    expect(result.phases[0]?.operations).toBeGreaterThan(0)
    expect(result.phases[0]?.errors).toEqual({})
  })

  test('shows the delay of a link in the round trips and in the latency of writes', async () => {
    // In a closed loop the near server would get many more requests, and a busy server answers faster than an idle one.
    const one = ['--profile', 'standalone', '--workload', 'write-heavy', '--sessions', '1', '--rate', '70']
    const tripMs = (result: BenchResult, server: string): number => result.hosts?.[1]?.roundTripsMs[server] ?? 0
    const writeMs = ({ phases }: BenchResult): number => (phases[0]?.byOperation.set?.latencyUs.min ?? 0) / 1_000
    const shortest = { zk1: { trip: Infinity, write: Infinity }, far: { trip: Infinity, write: Infinity } }
    const errorMs = (of: 'trip' | 'write'): number => Math.abs(shortest.far[of] - shortest.zk1[of] - 2 * FAR_MS)
    const worstMs = (): number => Math.max(errorMs('trip'), errorMs('write'))
    const limitMs = 0.1 * 2 * FAR_MS
    // A busy machine can only add time, so more runs may lower the minima. A failed run or a time too short still counts.
    for (let round = 0; round < 4 && !(worstMs() < limitMs); round++) {
      for (const server of ['zk1', 'far'] as const) {
        const result = await bench(server, 'load1', ...one)
        const { trip, write } = shortest[server]
        shortest[server] = { trip: Math.min(trip, tripMs(result, server)), write: Math.min(write, writeMs(result)) }
      }
    }
    expect(worstMs(), JSON.stringify(shortest)).toBeLessThan(limitMs)
  })
})
