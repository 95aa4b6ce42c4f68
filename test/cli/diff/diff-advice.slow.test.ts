import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { createServer, type AddressInfo } from 'node:net'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { arrivalOf } from '../../../src/advice/explain/arrival.ts'
import { stated, type Facts } from '../../../src/config/production/production.ts'
import { publishedRecommendation } from '../../../src/report/recommend/published/publish.ts'
import { outcomesOf, type AdviceCheck } from '../../../src/tools/recommend/decision/outlook/outcome.ts'
import type { Prediction } from '../../../src/tools/recommend/decision/outlook/prediction.ts'
import { folderWith } from '../../tools/doctor/diagnosis-of.ts'
import { APACHE, NO_WORKERS, raced } from '../../tools/recommend/race/raced.ts'
import { zktuneInFull as zktune } from '../zktune.ts'

const MEMBERS = [1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888:participant`)

function promise(metric: string, unit: Prediction['unit'], promised: number): Prediction {
  return {
    metric,
    unit,
    today: 3 * promised,
    promised,
    basis: 'measured',
    sources: { today: 'test-servers', recommended: 'test-servers' },
    effect: 'better',
  }
}

/** A recommendation for 100 writes a second, with these fields in its result. */
async function advice(fields: object): Promise<string> {
  const folder = folderWith({ 'zoo.cfg': ['tickTime=2000', 'initLimit=10', 'syncLimit=5', ...MEMBERS] })
  const output = join(folder, 'advice')
  const { code, stderr } = await zktune(
    'recommend',
    join(folder, 'zoo.cfg'),
    '--quick',
    '--tree',
    '1000x100B',
    '--average-writes',
    '100',
    '--output',
    output,
  )
  expect(code, stderr).toBe(0)
  const file = join(output, 'result.json')
  const differences = [{ key: 'initLimit', from: '10', to: '15', source: 'calculation', why: '' }]
  writeFileSync(file, JSON.stringify({ ...(JSON.parse(readFileSync(file, 'utf8')) as object), differences, ...fields }))
  return output
}

/** Each server has had 200 writes a second for one day, and 230 snapshots. @returns the words that name them */
async function servers(...initLimits: number[]): Promise<readonly string[]> {
  const ports = await Promise.all(
    initLimits.map(async (initLimit, index) => {
      const role = index === 0 ? 'leader' : 'follower'
      const counters = {
        server_state: role,
        uptime: 86_400_000,
        looking_count: 1,
        znode_count: 1_000,
        approximate_data_size: 140_000,
        watch_count: 0,
        sync_processor_request_queued: 200 * 86_400,
        cnt_snapshottime: 231,
        sum_snapshottime: 231 * 900,
      }
      const answers: Record<string, readonly string[]> = {
        srvr: ['Zookeeper version: 3.9.3, built on 2024', `Mode: ${role}`],
        conf: ['tickTime=2000', `serverId=${index + 1}`, `initLimit=${initLimit}`, ...MEMBERS],
        mntr: Object.entries(counters).map(([name, value]) => `zk_${name}\t${value}`),
      }
      const server = createServer((socket) =>
        socket
          .on('error', () => undefined)
          .once('data', (word) => socket.end(`${answers[word.toString().trim()]?.join('\n') ?? ''}\n`)),
      )
      await once(server.listen(0, '127.0.0.1'), 'listening')
      onTestFinished(() => void server.close())
      return (server.address() as AddressInfo).port
    }),
  )
  return [ports.map((port) => `127.0.0.1:${port}`).join(), '--admin-port', String(ports[0])]
}

async function checked(fields: object, ...initLimits: number[]): Promise<AdviceCheck> {
  const { code, stdout, stderr } = await zktune(
    'diff',
    await advice(fields),
    ...(await servers(...initLimits)),
    '--json',
  )
  expect(code, stderr).toBe(0)
  return JSON.parse(stdout) as AdviceCheck
}

describe('diff with a recommendation', () => {
  const predictions = [
    promise('snapshot.perDay', 'count', 115),
    promise('snapshot.duration', 'ms', 300),
    promise('wait.hang', 'ms', 9_000),
  ]

  test('judges each prediction at the load of today, except the time of a forced snapshot', async () => {
    expect(await checked({ predictions }, 15, 15, 15)).toMatchObject({
      verdict: 'arrived',
      outcomes: [
        { expected: 230, verdict: 'kept' },
        { observed: null, verdict: 'unobserved' },
      ],
    })
  })

  test('judges no prediction while a server has the old value', async () => {
    const { verdict, settings, outcomes } = await checked({ predictions }, 15, 15, 10)
    expect([verdict, settings[0]?.verdict, outcomes[0]?.verdict]).toEqual(['missing', 'partly', 'open'])
  })

  test('reads a recommendation with trials', async () => {
    const { recommendation } = await raced([], { effects: { [NO_WORKERS]: [2] } }, APACHE)
    const folder = folderWith({ 'result.json': JSON.stringify(publishedRecommendation(recommendation)) })
    const { code, stdout, stderr } = await zktune('diff', folder, ...(await servers(15, 15, 15)))
    expect(code, stderr).toBe(0)
    expect(stdout).toMatch(/^throughput +[\d,]+ ops\/s/m)
  })

  test('does not take one server for the ensemble', async () => {
    expect(await checked({}, 15)).toMatchObject({ verdict: 'incomplete', servers: { checked: 1, total: 3 } })
  })

  test('names the settings that it cannot see, for a folder of an earlier release', async () => {
    const changes = ['snapCount', 'autopurge.purgeInterval'].map((key) => ({ key, from: null, to: '2' }))
    const folder = await advice({ schemaVersion: 1, predictions: undefined, differences: undefined, changes })
    const text = (await zktune('diff', folder, '--from', ...(await servers(15, 15, 15)))).stdout.replaceAll(/\s+/g, ' ')
    expect(text).toContain('Changes on 3 servers: 2 not visible.')
    expect(text).toContain('Only the AdminServer of each server reports snapCount;')
    expect(text).toContain('do not report them: autopurge.purgeInterval.')
    expect(text).toContain('no predictions')
  })

  test.each([{ predictions: [7] }, { command: 'doctor' }, { production: undefined }])(
    'refuses the result %j',
    async (fields) => {
      expect((await zktune('diff', await advice(fields), ...(await servers(15)))).code).toBe(2)
    },
  )
})

test.each([
  ['jvm.heapMiB', '512', '1024', 'arrived'],
  ['jvm.heapMiB', '1024', '2048', 'missing'],
  ['jvm.heapMiB', '1024', '1088', 'unseen'],
  ['jvm.heapMiB', '1024', '896', 'missing'],
  ['snapCount', null, '500000', 'arrived'],
  ['snapCount', '500000', null, 'missing'],
  ['commitLogCount', '50', '500', 'arrived'],
  ['maxClientCnxns', '10', null, 'arrived'],
  ['size', '3', '5', 'missing'],
  ['container.memoryMiB', '512', '1024', 'unseen'],
])('%s from %s to %s is %s', (key, from, to, verdict) => {
  const server = {
    name: 'zk1',
    conf: new Map([['maxClientCnxns', '60']]),
    properties: new Map([['zookeeper.snapCount', '500000']]),
    members: MEMBERS,
    isStandalone: false,
    release: '3.9.3',
    heapBytes: 990 * 2 ** 20,
  }
  expect(arrivalOf({ key, from, to }, [server]).verdict).toBe(verdict)
})

test.each([
  [2e6, 'kept'],
  [2.5e6, 'missed'],
  [1e6, 'better'],
])('with twice the tree, a snapshot of %i instead of 1,000,000 bytes is %s', (bytes, verdict) => {
  const tree = (znodes: number): Facts => ({ znodes: stated(znodes, ''), dataBytes: stated(500 * znodes, '') })
  const facts = { ...tree(20_000), snapshotBytes: stated(bytes, '') }
  const promises = { predictions: [promise('snapshot.size', 'bytes', 1e6)], production: tree(10_000), provision: null }
  const observation = {
    facts,
    counts: null,
    diskBytes: null,
    hasPlainSnapshots: false,
    isRolledOut: true,
  }
  expect(outcomesOf(promises, observation)[0]?.verdict).toBe(verdict)
  expect(outcomesOf({ ...promises, production: {} }, observation)[0]?.verdict).toBe('open')
})
