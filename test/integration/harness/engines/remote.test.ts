import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { ZooKeeperClient } from '../../../../src/protocol/client/zookeeper-client.ts'
import type { LocalEnsemble } from '../../../../src/harness/ensemble/local-ensemble.ts'
import { startEnsemble } from '../../../../src/harness/ensemble/start-ensemble.ts'
import type { BenchResult } from '../../../../src/harness/measure/result/bench-result.ts'
import type { Inspection } from '../../../../src/report/config/inspect-document.ts'
import { Run } from '../../command-line.ts'
import { connectedClient } from '../../connected-client.ts'
import { startServerByHand } from '../ensemble/server-by-hand.ts'
import { until } from '../../processes.ts'
import { temporaryFolder } from '../../../support/temporary-folder.ts'

let ensemble: LocalEnsemble
let client: ZooKeeperClient
let folder: string

beforeAll(async () => {
  folder = temporaryFolder('remote-test')
  ensemble = await startEnsemble({ replicas: 1, folder: join(folder, 'state'), readyTimeoutMs: 60_000 })
  client = await connectedClient(ensemble.hosts)
  await client.create('/theirs', 'untouched')
})

afterAll(async () => {
  await client.close()
  await ensemble.stop()
})

function bench(...more: string[]): Run {
  const words = ['bench', '--engine', 'remote', '--connect', ensemble.hosts, '--allow-remote-writes']
  return new Run([...words, '--sessions', '4', '--warmup', '0', ...more], folder)
}

async function roots(): Promise<string[]> {
  return (await client.getChildren('/')).filter((name) => name !== 'zookeeper').sort()
}

describe('a running ensemble as the engine', { timeout: 60_000 }, () => {
  test('is measured below a temporary root znode, and reports its own counters', async () => {
    const run = bench('--duration', '500ms', '--closed', '--json')
    expect(await run.ended, run.stderr).toBe(0)
    const result = JSON.parse(run.stdout) as BenchResult
    expect(result.boots[0]).toMatchObject({ engine: 'remote', servers: [{ role: 'standalone', pid: null }] })
    expect(result.durability).toBe('unknown')
    expect(result.environment).toMatchObject({ dataFileSystem: null, logFileSystem: null })
    expect(result.phases[0]?.operations).toBeGreaterThan(0)
    // The server's own counters include at least all answered requests.
    expect(result.boots[0]?.servers[0]?.figures?.writes).toBeGreaterThanOrEqual(
      result.phases[0]?.write?.operations ?? 1,
    )
    expect(run.stderr).toMatch(/Test data: \/zktune-[0-9a-f]{12} on 127/)
    expect(await roots()).toEqual(['theirs'])
  })

  test('stays unchanged when the root znode already exists', async () => {
    const run = bench('--chroot', '/theirs')
    expect(await run.ended).toBe(1)
    expect(run.stderr).toMatch(/\/theirs: this znode already exists/)
    expect((await client.getData('/theirs')).data?.toString()).toBe('untouched')
  })

  test('is cleaned up after Ctrl-C, also when only clients of the run may access its znodes', async () => {
    const secret = join(folder, 'user')
    writeFileSync(secret, 'bench:pass\n')
    const run = bench('--chroot', '/bench', '--duration', '1m', '--auth-file', secret)
    await run.until('load', () => run.stderr.includes('full load'))
    expect(await roots()).toEqual(['bench', 'theirs'])
    run.child.kill('SIGINT')
    expect(await run.ended).toBe(130)
    expect(await roots()).toEqual(['theirs'])
  })

  test('can be inspected without a session', async () => {
    // Each of them watches the counters for 20 s.
    const run = new Run(['inspect', '--connect', ensemble.hosts, '--json'], folder)
    const text = new Run(['inspect', '--connect', ensemble.hosts], folder)
    expect(await run.ended, run.stderr).toBe(0)
    const inspection = JSON.parse(run.stdout) as Inspection
    expect(inspection).toMatchObject({
      command: 'inspect',
      servers: [{ endpoint: ensemble.hosts, role: 'standalone' }],
      workload: { znodes: expect.any(Number) as number },
    })
    expect(inspection.settings.find(({ key }) => key === 'tickTime')).toMatchObject({ value: '2000', origin: 'given' })
    expect(inspection.findings.map(({ rule }) => rule)).toContain('log-dir-shared')
    expect(await text.ended).toBe(0)
    expect(Math.max(...text.stdout.split('\n').map((line) => line.length))).toBeLessThanOrEqual(80)
  })

  test('is cleaned up when its server fails at the end of the run and restarts', async () => {
    const [server] = await ensemble.servers()
    if (server === undefined) throw new Error('no server found')
    const run = bench('--duration', '1m')
    await run.until('load', () => run.stderr.includes('full load'))
    process.kill(server.pid, 'SIGKILL')
    await until(async () => (await ensemble.servers())[0]?.role === 'down')
    run.child.kill('SIGINT')
    await run.until('line that it ends', () => run.stderr.includes('stopping'))
    const back = startServerByHand(server.config)
    expect(await run.ended).toBe(130)
    expect(await roots()).toEqual(['theirs'])
    await back.stop()
  })
})
