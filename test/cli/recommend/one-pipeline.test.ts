/** `--quick`, `--engine remote`, a search and `doctor` draw the same conclusions from the same facts. */
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer, type AddressInfo } from 'node:net'
import { join } from 'node:path'
import fc from 'fast-check'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'

import * as asking from '../../../src/harness/ensemble/four-letter-word.ts'
import * as engines from '../../../src/harness/ensemble/open-ensemble.ts'
import * as realTrials from '../../../src/tools/recommend/ensemble-trials.ts'
import * as measurements from '../../../src/tools/recommend/final-measurements.ts'
import * as rehearsal from '../../../src/tools/verify/rehearsal/rehearse.ts'
import { ZktuneError } from '../../../src/base/kernel/errors.ts'
import type {
  QuickRecommendation,
  RecommendDocument,
  RemoteAdvice,
} from '../../../src/report/recommend/published/published-result.ts'
import type { Diagnosis } from '../../../src/tools/doctor/diagnosis.ts'
import { testSeed } from '../../support/test-seed.ts'
import { folderWith } from '../../tools/doctor/diagnosis-of.ts'
import { zktune } from '../zktune.ts'

type Values = Readonly<Record<string, string | number>>

const MEMBERS = [1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888:participant\n`).join('')
const SETTINGS = {
  clientPort: 2181,
  dataDir: '/data',
  tickTime: 2_000,
  initLimit: 10,
  syncLimit: 5,
  maxClientCnxns: 60,
}
const COUNTERS = {
  version: '3.9.3',
  server_state: 'leader',
  quorum_size: 3,
  learners: 2,
  synced_followers: 2,
  znode_count: 5_000,
  approximate_data_size: 1e6,
}
const lines = (values: Values, line: (key: string, value: string | number) => string) =>
  Object.entries(values)
    .map(([key, value]) => `${line(key, value)}\n`)
    .join('')

beforeEach(() => {
  // The servers are in this process, and cannot answer while a run calculates.
  const { askServer } = asking
  vi.spyOn(asking, 'askServer').mockImplementation((server, word) => askServer(server, word, 120_000))
  const outcome = { kind: 'measured', metrics: { 'all.opsPerSecond': 1e6, 'write.p50': 900 }, steady: true } as const
  vi.spyOn(realTrials, 'ensembleTrials').mockReturnValue(() =>
    Promise.resolve({ outcome, startedAt: new Date().toISOString(), tookMs: 1_000 }),
  )
  const none = { kind: 'not-measured', why: 'it is a test' } as const
  vi.spyOn(measurements, 'runFinalMeasurements').mockResolvedValue({ recovery: none, losses: none, knee: none })
})
afterEach(() => void vi.restoreAllMocks())

/** The files of a server, and a port that answers four-letter words as that server would. */
async function serverWith(counters: Values, settings: Values = {}, heapMiB = 2_048) {
  const conf = lines({ ...SETTINGS, ...settings }, (key, value) => `${key}=${value}`)
  const answers: Values = {
    srvr: 'Zookeeper version: 3.9.3\nMode: leader\n',
    conf: `${conf}serverId=1\nmembership: \n${MEMBERS}`,
    mntr: lines({ ...COUNTERS, ...counters }, (key, value) => `zk_${key}\t${value}`),
    envi: `Environment:\nzookeeper.version=3.9.3\nos.memory.max=${heapMiB}MB\n`,
  }
  const server = createServer((socket) =>
    socket.once('data', (word) => socket.end(String(answers[String(word).trim()] ?? ''))),
  )
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const config = join(folderWith({ 'zoo.cfg': conf + MEMBERS, 'java.env': `JVMFLAGS=-Xmx${heapMiB}m\n` }), 'zoo.cfg')
  const from = ['--from', `127.0.0.1:${(server.address() as AddressInfo).port}`]
  return { config, from, [Symbol.dispose]: () => void server.close() }
}

async function recommended<Result>(...words: string[]): Promise<Result & { folder: string; page: string }> {
  const folder = join(folderWith({}), 'advice')
  const { code, stdout, stderr } = await zktune('recommend', ...words, '--json', '--output', folder, '--no-results')
  expect(code, stderr).toBe(0)
  return { ...(JSON.parse(stdout) as Result), folder, page: readFileSync(join(folder, 'RECOMMENDATION.md'), 'utf8') }
}

async function onEveryPath({ config, from }: { config: string; from: string[] }) {
  return [
    await recommended<QuickRecommendation>(config, '--quick', ...from),
    await recommended<RemoteAdvice>('--engine', 'remote', ...from),
    await recommended<RecommendDocument>(config, '--budget', '20', ...from),
    await zktune('doctor', config, ...from, '--json').then(({ stdout }) => JSON.parse(stdout) as Diagnosis),
  ] as const
}

const upTo = (most: number) => fc.integer({ min: 30, max: 100 }).map((step) => Math.round(most ** (step / 100)))
const ensembles = fc.record({
  znodes: upTo(2e7),
  valueBytes: upTo(3_000),
  watches: upTo(1e7),
  clients: upTo(5_000),
  heapMiB: fc.constantFrom(512, 2_048, 16_384),
  settings: fc.record({
    tickTime: fc.constantFrom(500, 2_000),
    initLimit: upTo(1_000),
    maxClientCnxns: fc.constantFrom(0, 10, 5_000),
  }),
})

test('every path calculates the same sizes, and proposes the same values', async () => {
  const manyWatches = {
    znodes: 1e5,
    valueBytes: 200,
    watches: 3e6,
    clients: 570,
    heapMiB: 512,
    settings: { initLimit: 2, maxClientCnxns: 10 },
  }
  const drawn = fc.sample(ensembles, { seed: testSeed(), numRuns: 10 })
  const check = async (facts: typeof manyWatches) => {
    const { znodes, valueBytes, watches, clients, heapMiB, settings } = facts
    const counters = {
      znode_count: znodes,
      approximate_data_size: znodes * valueBytes,
      watch_count: watches,
      num_alive_connections: clients,
    }
    using server = await serverWith(counters, settings, heapMiB)
    const [quick, remote, measured, diagnosis] = await onEveryPath(server)
    const valuesOf = (sizes: Diagnosis['sizes'] = []) =>
      Object.fromEntries(sizes.map(({ key, calculated }) => [key, calculated]))
    const sizes = valuesOf(quick.sizes)
    const message = JSON.stringify(facts)
    expect([remote.quick?.sizes, measured.quick?.sizes, diagnosis.sizes].map(valuesOf), message).toEqual([
      sizes,
      sizes,
      sizes,
    ])
    expect(remote.heap?.heapMiB, message).toBe(sizes['jvm.heapMiB'])
    expect(measured.differences, message).toEqual(quick.differences)
    // Servers do not report their purge.
    expect(remote.differences, message).toEqual(
      quick.differences?.filter(({ key }) => key !== 'autopurge.purgeInterval'),
    )
    const cures = diagnosis.incidents.flatMap(({ changes }) => changes)
    for (const { key, to } of cures) expect(to, `${key} of ${message}`).toBe(sizes[key])
    if (facts === manyWatches) expect([sizes['jvm.heapMiB'], cures[0]?.to]).toEqual([2_816, 2_816])
  }
  // The first one loads the modules. The others run together, because each reading of a server waits two seconds.
  for (const group of [[manyWatches], drawn.slice(0, 5), drawn.slice(5)]) await Promise.all(group.map(check))
}, 180_000)

test('every path names a missing voter first, and before any restart', async () => {
  using server = await serverWith({ learners: 1, synced_followers: 1 })
  const [quick, remote, measured, { incidents }] = await onEveryPath(server)
  expect(incidents).toMatchObject([{ kind: 'missing-member' }])
  const resumed = await zktune('recommend', '--resume', measured.folder)
  expect(JSON.parse(resumed.stdout)).toMatchObject({ trouble: measured.trouble })
  for (const { trouble, page, folder } of [quick, remote, measured]) {
    expect(trouble).toMatchObject([{ kind: 'missing-member', title: incidents[0]?.title }])
    expect(page).toMatch(/^# .*\n\n\*\*Fix 1 problem of your ensemble first/)
    expect((await zktune('report', folder)).stdout).toMatch(/^Fix 1 problem[^]* is missing/)
  }
  for (const { page } of [quick, measured])
    expect(page).toMatch(/## Rollout\s+- Solve this before you restart.* is missing/)
  const command = /zktune (doctor [^`\n]*)/.exec(quick.page)?.[1] ?? ''
  expect((await zktune(...command.split(' '))).stdout).toContain(incidents[0]?.title)
})

test('--quick makes the fixes of lint that a search makes', async () => {
  using server = await serverWith({}, { 'autopurge.snapRetainCount': 1 })
  const { folder, differences } = await recommended<QuickRecommendation>(server.config, '--quick')
  expect(differences).toContainEqual(
    expect.objectContaining({ key: 'autopurge.snapRetainCount', to: '3', source: 'fix' }),
  )
  expect(readFileSync(join(folder, 'changes.diff'), 'utf8')).toContain('\n+autopurge.snapRetainCount=3\n')
})

test('both sides of the rehearsal have the state of the trials', async () => {
  using server = await serverWith({})
  vi.spyOn(engines, 'requireEngine').mockResolvedValue()
  const rehearse = vi
    .spyOn(rehearsal, 'rehearse')
    .mockRejectedValue(new ZktuneError('NotSupported', { where: 'test', what: 'no Java', mend: '' }))
  const state = ['--tree', '7000x100B', '--watches', '900', '--idle-sessions', '30']
  const { plan } = await recommended<RecommendDocument>(server.config, '--engine', 'apache', '--budget', '20', ...state)
  expect(plan.state).toMatchObject({ tree: { znodes: 7_000 }, watches: 900, idleSessions: 30 })
  const [before, after] = rehearse.mock.calls[0] ?? []
  expect([before?.plan.state, after?.plan.state]).toEqual([plan.state, plan.state])
})

test('the trials and the rehearsal get the larger heap, although the servers report the small one', async () => {
  using server = await serverWith({ znode_count: 200_000, approximate_data_size: 6e7 }, {}, 128)
  vi.spyOn(engines, 'requireEngine').mockResolvedValue()
  const rehearse = vi
    .spyOn(rehearsal, 'rehearse')
    .mockRejectedValue(new ZktuneError('NotSupported', { where: 'test', what: 'no Java', mend: '' }))
  const { plan } = await recommended<RecommendDocument>(
    server.config,
    '--engine',
    'apache',
    '--budget',
    '20',
    ...server.from,
  )
  const [before, after] = rehearse.mock.calls[0] ?? []
  expect(before?.plan.apache?.heapBytes).toBe(128 * 2 ** 20)
  expect(after?.plan.apache?.heapBytes).toBeGreaterThan(256 * 2 ** 20)
  expect(plan.apache?.heapBytes).toBe(after?.plan.apache?.heapBytes)
})

test.each([
  [1, ['missing-member']],
  [2, []],
])('the files tell how many voters an old leader with %d followers needs', async (followers, kinds) => {
  using server = await serverWith({})
  const text = `zk_version\t3.5.9\nzk_server_state\tleader\nzk_znode_count\t70\nzk_synced_followers\t${followers}\n`
  const { trouble } = await recommended<QuickRecommendation>(
    server.config,
    '--quick',
    '--from',
    join(folderWith({ 'mntr.txt': text }), 'mntr.txt'),
  )
  expect(trouble?.map(({ kind }) => kind)).toEqual(kinds)
})

test('the files for new servers keep the purge of a profile, and have the heap for the watches', async () => {
  const text = '[profile]\nconcern = storage\ndescription = purges every hour\n[settings]\nautopurge.purgeInterval=1\n'
  const profile = join(folderWith({ 'hourly.ini': text }), 'hourly.ini')
  const facts = ['--tree', '100000x200B', '--watches', '9M', '--idle-sessions', '1700']
  const { folder } = await recommended('--profile', profile, '--budget', '1s', ...facts)
  expect(readFileSync(join(folder, 'zoo.cfg'), 'utf8')).toContain('\nautopurge.purgeInterval=1\n')
  expect(readFileSync(join(folder, 'java.env'), 'utf8')).toContain('-Xmx2816m')
})
