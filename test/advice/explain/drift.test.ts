import { expect, test } from 'vitest'
import { Secret } from '../../../src/base/kernel/secret.ts'
import { ServerView } from '../../../src/config/deployment/server-view.ts'
import { driftSentence } from '../../../src/advice/explain/drift-text.ts'
import { driftOf, type RunningServer } from '../../../src/advice/explain/drift.ts'
import { ALL_KNOWN } from '../../../src/config/catalogue/knowledge.ts'
import { diagnosisOf } from '../../tools/doctor/diagnosis-of.ts'

const MEMBERS = [1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888`)
const FILE = ['tickTime=2000', 'initLimit=10', 'syncLimit=5', 'dataDir=/data/', 'clientPort=2181', ...MEMBERS]
const CONF = {
  clientPort: '2181',
  secureClientPort: '-1',
  dataDir: '/data/version-2',
  dataDirSize: '100',
  dataLogDir: '/data/version-2',
  tickTime: '2000',
  maxClientCnxns: '60',
  minSessionTimeout: '4000',
  maxSessionTimeout: '40000',
  clientPortListenBacklog: '-1',
  initLimit: '10',
  syncLimit: '5',
  electionAlg: '3',
  peerType: '0',
}

function server(id: number, conf: object = {}, more: Partial<RunningServer> = {}): RunningServer {
  return {
    name: `zk${id}`,
    conf: new Map(Object.entries({ ...CONF, serverId: String(id), ...conf })),
    members: MEMBERS.map((line) => `${line}:participant;0.0.0.0:2181`.replace(`zk${id}:`, '0.0.0.0:')),
    isStandalone: false,
    properties: null,
    release: '3.9.3',
    heapBytes: 2 ** 30,
    ...more,
  }
}

function sentences(lines: readonly string[] | null, servers: readonly RunningServer[]): readonly string[] {
  const text = new Secret(`${lines?.join('\n')}\n`)
  const views =
    lines === null ? [] : [new ServerView({ file: 'zoo.cfg', knowledge: ALL_KNOWN, text }, { major: 3, minor: 9 })]
  return driftOf(views, servers).drifts.map(driftSentence)
}

test('other spellings, derived values and the ports and folders of other servers are no difference', () => {
  const second = server(2, { clientPort: '2182', dataDir: '/disk/version-2', dataLogDir: '/disk/version-2' })
  expect(sentences(FILE, [server(1), second, server(3, {}, { heapBytes: 0.96 * 2 ** 30 })])).toEqual([])
})

test('names a changed setting once, without the timeouts that follow from it', () => {
  const slower = { tickTime: '3000', minSessionTimeout: '6000', maxSessionTimeout: '60000' }
  const servers = [server(1), server(2, slower)]
  expect(sentences(FILE, servers)).toEqual(['tickTime is 2000 ms in zoo.cfg, and 3000 ms on zk2.'])
  expect(sentences(null, servers)).toEqual(['tickTime is 2000 ms on zk1, and 3000 ms on zk2.'])
})

test('finds a deleted line, another folder, a new member and another release', () => {
  expect(sentences(FILE, [server(1, { maxClientCnxns: '500' })])).toEqual([
    'maxClientCnxns is 60 connections by default in zoo.cfg, and 500 connections on zk1.',
  ])
  expect(sentences([...FILE, 'dataLogDir=/log'], [server(1)])).toEqual([
    'dataLogDir is /log in zoo.cfg, and /data on zk1.',
  ])
  expect(sentences([...FILE, 'server.4=zk4:2888:3888'], [server(1)])).toEqual([
    'server.4 is zk4:2888:3888 in zoo.cfg, and not set on zk1.',
  ])
  expect(sentences(FILE, [server(1), server(2, {}, { release: '3.8.4' })])).toEqual([
    'The release is 3.9.3 on zk1, and 3.8.4 on zk2.',
  ])
})

test('compares the JVM properties of the AdminServer, except secrets and options that no file shows', () => {
  const properties = new Map([
    ['zookeeper.snapCount', '5000'],
    ['zookeeper.ssl.keyStore.password', 'old-secret'],
    ['jute.maxbuffer', '4000000'],
  ])
  const lines = [...FILE, 'snapCount=9000', 'preAllocSize=1024', 'forceSync=yes', 'ssl.keyStore.password=new-secret']
  expect(sentences(lines, [server(1, {}, { properties })])).toEqual([
    'snapCount is 9000 transactions in zoo.cfg, and 5000 transactions on zk1.',
    'preAllocSize is 1024 KiB in zoo.cfg, and not set on zk1.',
  ])
})

test('doctor reports a file that differs from a saved answer to conf', async () => {
  const conf = Object.entries({ ...CONF, serverId: '1' }).map(([key, value]) => `${key}=${value}\n`)
  const titles = async (lines: readonly string[]): Promise<readonly string[]> => {
    const { incidents } = await diagnosisOf({ 'zoo.cfg': `${lines.join('\n')}\n`, 'conf.txt': conf.join('') })
    return incidents.map(({ title }) => title)
  }
  expect(await titles(FILE)).toEqual([])
  expect(await titles(FILE.with(0, 'tickTime=3000'))).toEqual([expect.stringMatching(/differ from \S+ in 1 setting$/)])
})

test('an own address of the AdminServer on each server is no difference, unless one is open or the file has none of them', () => {
  const boundTo = (...hosts: string[]): RunningServer[] =>
    hosts.map((host, at) => server(at + 1, {}, { properties: new Map([['zookeeper.admin.serverAddress', host]]) }))
  const file = [...FILE, 'admin.serverAddress=10.0.0.1']
  expect(sentences(file, boundTo('10.0.0.1', '10.0.0.2', '10.0.0.3'))).toEqual([])
  expect(sentences(null, boundTo('10.0.0.1', '10.0.0.2', '10.0.0.3'))).toEqual([])
  expect(sentences(file, boundTo('10.0.0.1', '10.0.0.2', '0.0.0.0'))).toHaveLength(1)
  const local = [...FILE, 'admin.serverAddress=127.0.0.1']
  expect(sentences(local, boundTo('127.0.0.1', '10.0.0.2', '10.0.0.3'))).toHaveLength(1)
  expect(sentences(file, boundTo('10.0.0.4', '10.0.0.2', '10.0.0.3'))).toHaveLength(1)
})

test('servers can each have their own port for the AdminServer', () => {
  const at = (...ports: readonly string[]): readonly RunningServer[] =>
    ports.map((port, index) => server(index + 1, {}, { properties: new Map([['zookeeper.admin.serverPort', port]]) }))
  expect(sentences(null, at('8081', '8082', '8083'))).toEqual([])
  expect(sentences(null, at('8081', '8081', '8083'))).toHaveLength(1)
})
