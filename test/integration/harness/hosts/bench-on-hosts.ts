import { expect } from 'vitest'
import { leftIn, processesIn, Run } from '../../command-line.ts'
import { until } from '../../processes.ts'
import type { TestNetwork } from './test-network.ts'

export const SHORT = ['--closed', '--duration', '1s', '--warmup', '0']
export const OUTPUT = ['--no-results', '--json']

/** Starts `zktune bench` with servers on zk1, zk2 and zk3. @param load the hosts of the load generators */
export function benchOnHosts(network: TestNetwork, load: string, words: readonly string[]): Run {
  const runs = new Map(network.hosts.map((host) => [host.name, network.runDirectly(host)]))
  const file = network.hostsFile(runs, { servers: 'zk1, zk2, zk3', load })
  return new Run(['bench', '--hosts', file, ...words, ...OUTPUT], network.folder)
}

export async function expectNothingLeft(network: TestNetwork): Promise<void> {
  await until(() => network.hosts.every(({ folder }) => processesIn(folder).length === 0))
  expect(network.hosts.map(({ folder }) => leftIn(folder))).toEqual(network.hosts.map(() => []))
  expect(leftIn(network.folder).filter((name) => name.startsWith('zktune'))).toEqual([])
}
