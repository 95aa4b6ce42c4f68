/** The comparison of the whole recommended file with its starting point, on simulated servers. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import * as assets from '../../../src/library/call/page-assets.ts'
import { planFor } from '../../../src/library/plan/planner.ts'
import * as engines from '../../../src/harness/ensemble/open-ensemble.ts'
import { heapOf } from '../../../src/plan/model/heap.ts'
import { commandOptions } from '../../../src/plan/model/jvm-options.ts'
import type { RunPlan } from '../../../src/plan/model/plan.ts'
import * as rehearsal from '../../../src/tools/recommend/run/rehearse-recommendation.ts'
import { KNOWN_CHANGES } from '../../../src/tools/recommend/candidates/known-changes.ts'
import type { KnownChange } from '../../../src/tools/recommend/candidates/known-change.ts'
import * as realTrials from '../../../src/tools/recommend/trials/ensemble-trials.ts'
import { folderWith } from '../../tools/doctor/diagnosis-of.ts'
import { zktune } from '../zktune.ts'
import { PLAIN } from './quick-advice.ts'
import { simulatePairs, type Machine } from './simulated-pairs.ts'

const WORKERS = 'commitProcessor.numWorkerThreads=0'

beforeEach(() => {
  vi.spyOn(assets, 'pageAssets').mockReturnValue({ script: '', style: '', scriptHash: '', styleHash: '' })
  vi.spyOn(engines, 'requireEngine').mockResolvedValue()
  vi.spyOn(rehearsal, 'rehearseRecommendation').mockImplementation((found) => Promise.resolve(found))
  const outcome = {
    kind: 'measured',
    metrics: { 'all.opsPerSecond': 16_000, 'write.p50': 3_000 },
    steady: true,
  } as const
  vi.spyOn(realTrials, 'ensembleTrials').mockReturnValue(() =>
    Promise.resolve({ outcome, startedAt: new Date().toISOString(), tookMs: 1_000 }),
  )
})
afterEach(() => void vi.restoreAllMocks())

async function answer(line: string, machine: Machine = {}) {
  const compare = simulatePairs(machine).mockClear()
  const output = join(folderWith({}), 'out')
  const words = [...line.split(' ').filter(Boolean), '--engine', 'apache', '--output', output]
  const { code, stdout, stderr } = await zktune(
    'recommend',
    ...words,
    ...(line.includes('--quick') ? [] : ['--no-results']),
  )
  expect(code, stderr).toBe(0)
  const read = (name: string): string => readFileSync(join(output, name), 'utf8')
  const sides = compare.mock.calls.map(([{ arms }]) => arms)
  return { screen: stdout.replaceAll(/[\s─]+/g, ' '), lines: stdout.split('\n'), stderr, read, output, sides, compare }
}

describe('new servers', () => {
  test('get no setting that only the workload needs for its test', async () => {
    const lines = ['[profile]', 'name=own', 'concern=workload', 'description=own', 'extends=elections', '[settings]']
    const own = join(folderWith({ 'own.ini': [...lines, 'tickTime=500'] }), 'own.ini')
    const { read, screen } = await answer(`--workload ${own}`)
    for (const file of ['zoo.cfg', 'docker/compose.yaml', 'kubernetes/statefulset.yaml'])
      expect(read(file), file).not.toMatch(/maxClientCnxns=0|MAX_CLIENT_CNXNS: .0|tickTime=500|TICK_TIME: .500/)
    expect(read('zoo.cfg')).toContain('\ntickTime=2000\n')
    expect(screen).not.toContain('maxClientCnxns')
  })

  test('get the gain in the headline, and one table with the defaults and the alternatives', async () => {
    const { screen, lines, read, sides, stderr } = await answer('--rate 1000')
    expect(screen).toMatch(
      /^Yes: your 1,000 ops\/s use 6 % of the peak of 3 servers.* Deploy 3 servers: the written files have 60 % more peak throughput than Apache's defaults\./,
    )
    expect(screen).toContain(
      'headroom, not lower latency: at 1,000 ops/s, a write takes 3.00 ms (change: -7.4 % to +8 %).',
    )
    expect(screen).toContain(
      'defaults 10,000 3.00 ms 9.00 ms recommended 16,000 (+60 %) 3.00 ms 9.00 ms survives 1 failure ' +
        '5 servers 5.00 ms 15.0 ms survives 2 failures with TLS 8,000 3.50 ms 10.5 ms encrypts',
    )
    expect(screen).toContain('With TLS, clients open 120 instead of 800 new sessions a second.')
    expect(screen).toContain('The cost: one thread does all reads of a server.')
    expect(lines.length).toBeLessThanOrEqual(32)
    expect(read('zoo.cfg')).toContain(`\n${WORKERS}\n`)
    expect(sides.map((arms) => arms.map(({ name }) => name).join())).toEqual([
      'defaults,recommended',
      'your load',
      'recommended,5 servers',
      'recommended,with TLS',
    ])
    expect(stderr).toContain('Confirmed: the recommended file has 60 % more peak throughput')
    expect(read('RECOMMENDATION.md')).toContain('95 % interval of the change: +48 % to +73 %')
    expect(read('report.html')).toContain('Peak throughput: 16,000 instead of 10,000 ops/s')
  })

  test.each([
    '',
    '--workload hbase-like --rate 500',
    '--workload clickhouse-like --rate 500 --tree 100000x200B',
    '--servers 5 --profile small-snapshots --heap 768MiB',
  ])('are measured with the settings and JVM options of the written files: %s', async (line) => {
    const { output, sides } = await answer(line)
    const written = planFor('reading', { engine: 'apache', config: join(output, 'zoo.cfg'), javaEnv: true })
    // Test servers answer all four-letter words, and all their clients have one address.
    const serversOf = (plan: RunPlan, { voters, settings, apache } = plan) => ({
      voters,
      settings: Object.fromEntries(
        settings.filter(({ key }) => !/^(4lw|admin)\.|Cnxns$/.test(key)).map(({ key, value }) => [key, value]),
      ),
      options: commandOptions(apache?.heapBytes ?? null, apache?.jvm).filter((option) => !/^-Xm[sx]/.test(option)),
      heapBytes: heapOf(plan).bytes,
    })
    expect(serversOf(sides[0]?.[1]?.plan as RunPlan)).toEqual(serversOf(written))
    expect(serversOf(sides[1]?.[0]?.plan as RunPlan).settings).toEqual(serversOf(written).settings)
  })

  test('lose a line that does harm on their workload, also in the alternatives', async () => {
    const { screen, read, sides } = await answer('--rate 1000', { withoutWorkers: { peak: 1.3, write: 1.5 } })
    expect(read('zoo.cfg')).not.toContain('commitProcessor')
    expect(screen).toContain('Left out: no-worker-pools. It made the write p50 worse on this workload (+50 %).')
    expect(screen).toContain('tried 13,000 (+30 %) 4.50 ms (+50 %)')
    expect(screen).not.toContain('more peak throughput')
    expect(
      JSON.stringify(
        sides
          .slice(1)
          .flat()
          .map(({ plan }) => plan.settings),
      ),
    ).not.toContain('commitProcessor')
  })

  test('keep their workers if the measured thread comes near its cap', async () => {
    const { screen, read } = await answer('--rate 5000', { recordOf: () => ({ commitUs: 100 }) })
    expect(read('zoo.cfg')).not.toContain('commitProcessor')
    expect(screen).toContain('Your load comes near the 10,000 ops/s that one read thread allows.')
  })

  test('keep a pinned value in place of an expected change', async () => {
    const pins = '--pin commitProcessor.numWorkerThreads=4 --pin snapCount=200000'
    const { read, sides } = await answer(`--rate 2400 --tree 100000x500B ${pins}`)
    const lines = read('zoo.cfg').match(/^(commitProcessor|snapCount).*/gm)
    expect(lines?.toSorted()).toEqual(['commitProcessor.numWorkerThreads=4', 'snapCount=200000'])
    for (const { plan } of sides.flat())
      expect(plan.settings).toContainEqual(expect.objectContaining({ key: 'snapCount', value: '200000' }))
  })

  test('claim no gain that the pairs do not confirm', async () => {
    const { screen, read } = await answer('', { noise: 2 })
    expect(screen).toMatch(/^Deploy 3 servers\. The trials confirmed no higher peak than with Apache's defaults\./)
    expect(screen).toContain('recommended 16,000 3.00 ms 9.00 ms survives')
    expect(screen).toContain('The trials did not confirm its gain.')
    expect(screen).toContain('Add --rate to measure at your load.')
    expect(read('zoo.cfg')).toContain(WORKERS)
  })

  test('name the cap of the read thread if the load is not far below it', async () => {
    const { screen } = await answer('--rate 25000')
    expect(screen).toContain("caps this workload at about 200,000 ops/s on cores like this machine's")
  })

  test('name a lower latency only if the pairs confirm it', async () => {
    const { screen } = await answer('--rate 1000', { withoutWorkers: { peak: 1.6, write: 0.5 } })
    expect(screen).toContain('At 1,000 ops/s, a write takes 1.50 instead of 3.00 ms.')
    expect(screen).not.toContain('headroom')
  })

  test.each([
    ['--rate 2', /Your 2 ops\/s give too few samples/],
    ['--rate 50', /at 50 ops\/s peak ops\/s write p50 p90 buys or risks/],
    [
      '--rate 20000',
      /^This machine cannot tell whether your 20,000 ops\/s fit 3 servers: that is 125 % .*slowest row cannot keep up/,
    ],
  ])('say how the table relates to %s', async (line, text) => {
    expect((await answer(line)).screen).toMatch(text)
  })

  test('compare the alternatives below a rate that fills the cores, with their own row for three servers', async () => {
    const recordOf = ({ load }: RunPlan) =>
      load.kind === 'capacity' ? { latencyMarks: { p50: 'shared-cores', p99: 'shared-cores' } } : {}
    const { screen, sides } = await answer('--rate 3000', { recordOf })
    expect([1, 2].map((index) => sides[index]?.[0]?.plan.load)).toMatchObject([
      { ratePerSecond: 3_000 },
      { ratePerSecond: 1_000 },
    ])
    expect(screen).toMatch(
      /recommended 16,000 \(\+60 %\) 3\.00 ms\*.*3 servers .*5 servers 5\.00 ms .*includes delays from shared cores.*measured at 1,000 ops\/s/,
    )
  })

  test('compare five servers at a lower rate if they fall behind', async () => {
    const recordOf = ({ voters, load }: RunPlan) =>
      voters === 5 && load.kind === 'open' && load.ratePerSecond > 500 ? { missedRate: {} } : {}
    const { screen } = await answer('--rate 2000', { recordOf })
    expect(screen).toMatch(/5 servers 5\.00 ms .*were measured at 500 ops\/s/)
  })

  test('give a design with failed requests no figures', async () => {
    const { screen } = await answer('', {
      recordOf: ({ clients }) => (clients.tls === 'none' ? {} : { errors: { CONNECTIONLOSS: 3 } }),
    })
    expect(screen).toContain('Not measured: the design with TLS, because requests failed.')
  })

  test('with a large tree show the disk writes and the restart, and measure the spikes', async () => {
    const { screen, compare } = await answer('--tree 600000x500B --rate 2400')
    expect(screen).toMatch(/disk\/day restart defaults .* 537 GiB 4\.1 s recommended .* 108 GiB 8 s \+60 % -80 %/)
    expect(screen).toMatch(/Calculated: disk writes and restart\..*with a small tree\./)
    expect(screen).toMatch(
      /3 servers 16,000 3\.00 ms .*5 servers 5\.00 ms 15\.0 ms survives 2 failures with TLS 8,000 3\.50 ms/,
    )
    expect(compare.mock.calls[0]?.[0].metrics.map(({ name }) => name)).toContain('spike.perHour')
  })

  test('get the calculated answer at once if the budget is too short for the comparison', async () => {
    const { screen, stderr, compare, read } = await answer('--budget 1m')
    expect(stderr).toMatch(/too short for a comparison with Apache's defaults, which needs --budget \dm/)
    expect(compare).not.toHaveBeenCalled()
    expect(screen).toMatch(
      /^Wrote zoo.cfg and java.env for 3 new servers\. Calculated, not measured.*Expected, not measured/,
    )
    expect(read('zoo.cfg')).toContain(WORKERS)
  })

  test('keep their tables in the saved result and the journal', async () => {
    const { screen, output, compare } = await answer('--rate 1000')
    const table = /at 1,000 ops\/s peak.*new sessions a second/.exec(screen)?.[0] ?? 'no table'
    compare.mockClear()
    for (const words of [
      ['report', output],
      ['recommend', '--resume', output],
    ]) {
      const { stdout, stderr } = await zktune(...words)
      expect(stdout.replaceAll(/[\s─]+/g, ' '), stderr).toContain(table)
    }
    expect(compare).not.toHaveBeenCalled()
  })

  test.each(['--quick', ''])('get a new entry of the table of known changes: %s', async (line) => {
    const entry: KnownChange = {
      name: 'longer-queue',
      why: 'More connections can wait.',
      forFacts: {
        valuesFor: () => ({ clientPortListenBacklog: '512', 'jute.maxbuffer': '2097152' }),
        expectedGain: 'fewer retries',
      },
    }
    const table = KNOWN_CHANGES as KnownChange[]
    table.push(entry)
    try {
      const { read, screen } = await answer(line)
      expect(read('zoo.cfg')).toMatch(/# More connections can wait\..*\nclientPortListenBacklog=512\n/)
      for (const file of ['java.env', 'docker/compose.yaml', 'kubernetes/statefulset.yaml'])
        expect(read(file)).toContain('-Djute.maxbuffer=2097152')
      expect(screen).toContain('clientPortListenBacklog=512')
    } finally {
      table.pop()
    }
  })
})

test.each([
  // A slow sync of this machine adds a trial of group-commit.
  ['', /^Keep your configuration: (zktune knows no further change|the trials confirmed no faster one)/],
  [
    '--workload kafka-like --rate 500',
    /^Yes: your 500 ops\/s use 3 % of the peak of these settings.* Keep your configuration/,
  ],
])('the files for new servers are kept by the same command: %s', async (line, headline) => {
  const first = await answer(line)
  const second = await answer(`${first.output} ${line}`)
  expect(second.screen).toMatch(headline)
  expect(second.screen).not.toMatch(/No change was tried|remove commitProcessor/)
  expect(second.sides.filter(({ length }) => length > 1)).toEqual([])
  expect(['zoo.cfg', 'java.env'].map(second.read)).toEqual(['zoo.cfg', 'java.env'].map(first.read))
})

describe('a file of the user', () => {
  test.each([
    [1_000, 5_000, false],
    [1_000, 20, true],
  ])('at %i ops/s gets pairs for globalOutstandingLimit=%i: %s', async (rate, limit, hasPairs) => {
    const config = join(
      folderWith({ 'zoo.cfg': `${PLAIN}autopurge.purgeInterval=1\nglobalOutstandingLimit=${limit}\n` }),
      'zoo.cfg',
    )
    const { stderr } = await answer(`${config} --rate ${rate}`)
    expect(stderr).toContain('Your load uses 6.3 % of the peak, so no change for more throughput is needed.')
    expect(stderr.includes('Trying: remove globalOutstandingLimit')).toBe(hasPairs)
  })

  const file = (): string => join(folderWith({ 'zoo.cfg': `${PLAIN}autopurge.purgeInterval=1\n` }), 'zoo.cfg')

  test('gets a confirmed gain without a question about its cores', async () => {
    const { screen, read, sides } = await answer(file())
    expect(screen).toContain('60 % more peak throughput than today')
    expect(screen).toContain('today 10,000 3.00 ms 9.00 ms recommended 16,000')
    expect(screen).not.toMatch(/--accept|cores\?/)
    expect(read('zoo.cfg')).toContain(WORKERS)
    expect(sides).toHaveLength(1)
  })

  test.each<Machine>([{ noise: 2 }, { withoutWorkers: { peak: 0.7, write: 1 } }])(
    'stays as it is without that confirmation',
    async (machine) => {
      const { screen, read } = await answer(file(), machine)
      expect(read('zoo.cfg')).not.toContain('commitProcessor')
      expect(screen).not.toContain('more peak throughput')
    },
  )
})

test('a peak that cannot end in time leaves that time to the rehearsal, and a larger budget measures it', async () => {
  const now = performance.now.bind(performance)
  const outcome = { kind: 'measured', metrics: { 'all.opsPerSecond': 16_000 }, steady: true } as const
  vi.mocked(realTrials.ensembleTrials).mockReturnValue(() => {
    vi.spyOn(performance, 'now').mockImplementation(() => now() + 380_000)
    return Promise.resolve({ outcome, startedAt: new Date().toISOString(), tookMs: 1_000 })
  })
  const { output, compare } = await answer('examples/zoo.cfg --from examples/production.json --budget 10m')
  const measured = (): unknown => compare.mock.calls.map(([{ arms }]) => arms[0]?.name)
  expect(measured()).toEqual([])
  const { stdout } = await zktune('recommend', '--resume', output, '--budget', '20m')
  expect(measured()).toEqual(['peak', 'your load'])
  expect(stdout).toMatch(/your 285 ops\/s/)
})

test('a resumed run keeps its trials if --accept adds a long comparison before them', async () => {
  const outcome = { kind: 'measured', metrics: { 'all.opsPerSecond': 16_000 }, steady: true } as const
  vi.mocked(realTrials.ensembleTrials).mockReturnValue(() =>
    Promise.resolve({ outcome, startedAt: new Date().toISOString(), tookMs: 45_000 }),
  )
  const { output, read, compare } = await answer('examples/zoo.cfg --from examples/production.json --budget 10m')
  const trials = (): unknown => (JSON.parse(read('result.json')) as { trials: number }).trials
  const before = trials()
  const simulated = compare.getMockImplementation()
  const now = performance.now.bind(performance)
  compare.mockClear().mockImplementationOnce((...words) => {
    vi.spyOn(performance, 'now').mockImplementation(() => now() + 300_000)
    return simulated?.(...words) ?? Promise.reject(new Error('no simulation'))
  })
  const { code, stderr } = await zktune('recommend', '--resume', output, '--accept', 'fewer-snapshots')
  expect([code, compare.mock.calls.length > 0, trials()], stderr).toEqual([0, true, before])
})
