import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { BenchResult } from '../../../../src/harness/measure/result/bench-result.ts'
import type { CompareResult } from '../../../../src/tools/compare/compare-result.ts'
import { leftIn, processesIn, Run } from '../../../integration/command-line.ts'
import { TestNetwork } from '../../../integration/harness/hosts/test-network.ts'
import { has } from '../../../support/machine.ts'

/** The agent of a silent host ends after 30 s, and its servers a few seconds later. */
const GONE_DEADLINE_MS = 60_000
const POLL_MS = 200

describe.runIf(has('iproute2', 'OpenSSH', 'network namespaces'))('hosts that are lost', () => {
  let network: TestNetwork
  let file = ''

  beforeAll(async () => {
    network = new TestNetwork(['zk1', 'zk2', 'zk3', 'load1'])
    const runs = network.hosts.map(async (host) => [host.name, await network.runBySsh(host)] as const)
    file = network.hostsFile(new Map(await Promise.all(runs)), { servers: 'zk1, zk2, zk3', load: 'load1' })
  })
  afterAll(async () => await network[Symbol.asyncDispose]())

  /** @param killed a host whose agent had no chance to remove the file of a disk measurement; zktune clean does */
  async function expectNothingLeft(killed: string | null = null): Promise<void> {
    const deadlineMs = performance.now() + GONE_DEADLINE_MS
    while (network.hosts.some(({ folder }) => processesIn(folder).length > 0) && performance.now() < deadlineMs) {
      await new Promise((resolve) => setTimeout(resolve, POLL_MS))
    }
    const left = (): readonly string[] =>
      network.hosts
        .filter(({ folder }) => [...processesIn(folder), ...leftIn(folder)].length > 0)
        .map(({ name }) => name)
    expect(left().filter((name) => name !== killed)).toEqual([])
    if (killed === null) return
    expect(await new Run(['clean', '--hosts', file], network.folder).ended).toBe(0)
    expect(left()).toEqual([])
  }

  test('bench notices a host that is cut off without a word, and the host cleans up by itself', async () => {
    const words = ['--rate', '200', '--duration', '40s', '--no-results', '--json']
    const run = new Run(['bench', '--hosts', file, ...words], network.folder)
    await run.until('load', () => run.stderr.includes('200/s'))
    network.cutOff('zk3', true)
    expect([await run.ended, run.stderr]).toEqual([0, expect.stringContaining('host zk3 was lost with server 3')])
    const [boot] = (JSON.parse(run.stdout) as BenchResult).boots
    expect(boot?.events).toContainEqual(expect.objectContaining({ kind: 'lost-host', server: 3 }))
    await expectNothingLeft()
    network.cutOff('zk3', false)
  })

  test('compare repeats a trial during which a host was lost', async () => {
    const words = ['--pairs', '2', '--closed', '--duration', '3s', '--no-results', '--json']
    const run = new Run(['compare', 'durable', 'batched-sync', '--hosts', file, ...words], network.folder)
    await run.until('the first pair', () => run.stderr.includes('Pair 1'))
    process.kill(network.agentOf('zk2'), 'SIGKILL')
    expect([await run.ended, run.stderr]).toEqual([0, expect.any(String)])
    const { trials, notes, partial } = JSON.parse(run.stdout) as CompareResult
    expect([partial, trials.map(({ kind }) => kind)]).toEqual([false, ['measured', 'measured', 'measured', 'measured']])
    expect(trials.flatMap(({ lostHosts }) => lostHosts ?? [])).toEqual([expect.stringMatching(/^zk2 \(/)])
    expect(notes.map(({ kind }) => kind)).toContain('lost-host')
    await expectNothingLeft('zk2')
  })

  test('recommend repeats the trial too, and names the hosts in its result', async () => {
    const output = join(network.folder, 'advice')
    const words = [
      '--objective',
      'throughput',
      '--budget',
      '20 trials',
      '--duration',
      '1s',
      '--warmup',
      '200ms',
      '--output',
      output,
    ]
    const run = new Run(['recommend', '--hosts', file, ...words], network.folder)
    await run.until('the second trial', () => run.stderr.includes('trial 2 '))
    process.kill(network.agentOf('zk1'), 'SIGKILL')
    expect([await run.ended, run.stderr]).toEqual([0, expect.any(String)])
    const page = readFileSync(join(output, 'RECOMMENDATION.md'), 'utf8')
    expect(page).toContain('servers on zk1, zk2, zk3, each with at least')
    expect(page).toMatch(/Trials were repeated, because they lost hosts: zk1 \(/)
    await expectNothingLeft('zk1')
  })
})
