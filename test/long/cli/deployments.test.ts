/** Deployments on real servers. `npm run bench -- deployments` runs all set-ups with all commands. */
import { existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import { commandsOf, SET_UPS, type SetUp } from '../../../bench/deployments/set-ups.ts'
import { allKnobs } from '../../../src/config/catalogue/catalogue.ts'
import { holdFreePorts } from '../../../src/harness/ensemble/ports.ts'
import { startPlannedEnsemble } from '../../../src/harness/ensemble/start-ensemble.ts'
import type { BenchResult } from '../../../src/harness/measure/result/bench-result.ts'
import { WarmJvms } from '../../../src/harness/trial/warm-jvms.ts'
import { zktune } from '../../cli/zktune.ts'
import { Run } from '../../integration/command-line.ts'
import { written, ZOO_CFG } from '../../files/folder.ts'
import { homeOf } from '../../releases/releases.ts'
import { has } from '../../support/machine.ts'
import { readPlan } from '../../../src/library/plan/planner.ts'
import { runBench } from '../../../src/harness/measure/run/run-bench.ts'
import { costsOf } from '../../../src/harness/measure/result/metric.ts'

const PROVIDER = 'metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider'
const TIMEOUT_MS = 600_000

const newFolder = (): string => dirname(written({ '.keep': '' }))
const commandsFor = (name: string) => commandsOf(SET_UPS.find((each) => each.name === name) as SetUp, newFolder())
const cfg = (...lines: readonly string[]): string => written({ 'zoo.cfg': [...ZOO_CFG, ...lines] })

/** @returns both outputs as one line */
async function said(...words: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await zktune(...words)
  expect(code, stderr).toBe(0)
  return (stdout + stderr).replaceAll(/\s+/g, ' ')
}

test.runIf(has('Linux'))('the servers of a small pod use no more CPU time than their limit', async () => {
  const { stdout } = await zktune(...commandsFor('bitnami').bench, '--set', 'cores=0.05', '--in-flight', '16', '--json')
  const { boots, bottleneck } = JSON.parse(stdout) as BenchResult
  const cores = boots[0]?.phases[0]?.use?.servers.map((server) => server.cores ?? NaN) ?? []
  expect(cores).toHaveLength(3)
  expect(Math.max(...cores)).toBeLessThan(0.12)
  expect(bottleneck?.cause).toBe('cpu-limit')
})

test.runIf(has('Linux'))(
  'compares two limits of a small pod',
  async () => {
    expect(await said(...commandsFor('bitnami').compare)).toContain('CPU limit 0.375 cores -> 0.5 cores')
  },
  TIMEOUT_MS,
)

test(
  'the restart test spares a follower whose weight the quorum needs',
  async () => {
    const plan = readPlan({
      config: cfg(
        ...[1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888`),
        'initLimit=10',
        'syncLimit=5',
        'group.1=1:2:3',
        'weight.1=10',
      ),
    })
    // Without the data of server 1, no quorum would return.
    const short = { ...plan, load: { kind: 'closed' }, durationMs: 500, warmupMs: 0 } as const
    const result = await runBench(short, { probesDisks: false, costs: ['restart.withoutData'] })
    expect(costsOf(result)).toMatchObject([{ metric: 'restart.withoutData', problem: null }])
  },
  TIMEOUT_MS,
)

describe('with the Prometheus provider of Apache', { timeout: TIMEOUT_MS }, () => {
  let home: string
  beforeAll(() => {
    home = homeOf('3.9.3')
  }, TIMEOUT_MS)

  test("compares two heaps of Pulsar's chart on Apache by itself, in warm JVMs", async () => {
    vi.stubEnv('ZOOKEEPER_HOME', home)
    onTestFinished(() => void vi.unstubAllEnvs())
    const text = await said(...commandsFor('pulsar-chart').compare, '--verbose')
    expect(text).toMatch(/Apache ZooKeeper 3\.9\.3.*--tree.*jvm\.heapMiB 128 -> 512/)
    expect(text).toContain('longest GC pause')
    expect(text).not.toMatch(/new JVMs|leave out the overhead/)
  })

  test('one JVM runs servers with and without the provider in turn', async () => {
    await using jvms = new WarmJvms()
    const pids = new Set()
    for (const lines of [[], [PROVIDER], [], [PROVIDER]]) {
      await using ensemble = await jvms.open(
        readPlan({ config: cfg(...lines), engine: 'apache', zookeeperHome: home }),
        {},
      )
      const [counters] = (await ensemble.control?.ask('mntr', 10_000))?.values() ?? []
      expect(counters?.includes('quantile=')).toBe(lines.length > 0)
      for (const { pid } of await ensemble.servers()) pids.add(pid)
    }
    expect(pids.size).toBe(1)
  })

  test.each(['builtin', 'apache'])('two %s ensembles use no port and no path of their file', async (engine) => {
    const folder = join(newFolder(), 'absent')
    const portKeys = [...allKnobs().flatMap(({ key, unit }) => (unit === 'port' ? key : [])), 'zktune.gatewayPort']
    const pathKeys = allKnobs().flatMap(({ key, type }) => (type === 'path' && key !== 'dynamicConfigFile' ? key : []))
    await using taken = await holdFreePorts(portKeys.length)
    const config = cfg(
      ...portKeys.map((key, index) => `${key}=${taken.ports[index]}`),
      ...pathKeys.map((key) => `${key}=${join(folder, key)}`),
      PROVIDER,
    )
    const plan = readPlan({ config, engine, servers: '3', ...(engine === 'apache' && { zookeeperHome: home }) })
    await using one = await startPlannedEnsemble(plan)
    await using other = await startPlannedEnsemble(plan)
    for (const ensemble of [one, other]) {
      const text = readFileSync(join(ensemble.folder, 'server-1', 'zoo.cfg'), 'latin1')
      expect(text).toContain(PROVIDER)
      // Only a login with Kerberos starts this program.
      expect(text.replace(/^kinit=.*/m, '')).not.toContain(folder)
      for (const port of taken.ports) expect(text).not.toContain(`=${port}\n`)
    }
    expect(existsSync(folder)).toBe(false)
  })

  test('the plan of up keeps the stated port', async () => {
    await using held = await holdFreePorts(1)
    await held.release()
    const config = cfg(PROVIDER, `metricsProvider.httpPort=${held.ports[0]}`)
    const { stdout } = await zktune('up', '--config', config, '--print-config', '--json')
    await using _ensemble = await startPlannedEnsemble(JSON.parse(stdout) as ReturnType<typeof readPlan>)
    expect((await fetch(`http://127.0.0.1:${held.ports[0]}/metrics`)).status).toBe(200)
  })

  test.each([
    ['builtin', 'no port', ''],
    ['apache', 'no port', ''],
    ['apache', 'the port -1', 'metricsProvider.httpPort=-1'],
    ['apache', 'a port in use', 'metricsProvider.httpPort=TAKEN'],
    ['apache', 'the address of another machine', 'metricsProvider.httpHost=192.0.2.1'],
  ])('up serves metrics on %s with %s', async (engine, _, line) => {
    await using taken = await holdFreePorts(1)
    const config = cfg(PROVIDER, line.replace('TAKEN', String(taken.ports[0])))
    const flags = ['--engine', engine, ...(engine === 'apache' ? ['--zookeeper-home', home] : [])]
    const run = new Run(['up', config, ...flags, '--json'], newFolder())
    try {
      await run.until('servers', () => run.stdout.endsWith('\n'))
      const port = /metricsProvider\.httpPort=(\d+)/.exec(run.stderr)?.[1] ?? 7_000
      expect(await (await fetch(`http://127.0.0.1:${port}/metrics`)).text()).toContain('znode_count')
    } finally {
      run.child.kill()
      await run.ended
    }
  })

  test('measures without a missing provider, unless it is the difference', async () => {
    const lacking = newFolder()
    mkdirSync(join(lacking, 'lib'))
    for (const jar of readdirSync(join(home, 'lib')).filter((name) => !name.includes('prometheus')))
      symlinkSync(join(home, 'lib', jar), join(lacking, 'lib', jar))
    const flags = [
      '--engine',
      'apache',
      '--zookeeper-home',
      lacking,
      '--rate',
      '100',
      '--duration',
      '1s',
      '--warmup',
      '0s',
    ]
    const { stdout } = await zktune('bench', cfg(PROVIDER), ...flags)
    expect(stdout.replaceAll(/\s+/g, ' ')).toContain('without its metrics provider')
    expect((await zktune('compare', cfg(), cfg(PROVIDER), ...flags)).stderr).toContain(
      'differ only in the metrics provider',
    )
  })
})
