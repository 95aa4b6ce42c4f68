import { expect, test } from 'vitest'
import { lint } from '../../../src/advice/lint/lint.ts'
import {
  runningDeployment,
  runningSettings,
  type ReportedSettings,
} from '../../../src/advice/explain/running-settings.ts'

function told(lines: Record<string, string>, more: Partial<ReportedSettings> = {}): ReportedSettings {
  return {
    name: 'zk1:2181',
    conf: new Map(Object.entries(lines)),
    members: [],
    properties: null,
    isStandalone: true,
    ...more,
  }
}

function lintRunning(servers: readonly ReportedSettings[]): ReturnType<typeof lint> {
  return lint(runningDeployment('zk', servers).servers)
}

const CONF = {
  clientPort: '2181',
  secureClientPort: '-1',
  dataDir: '/data/version-2',
  dataDirSize: '1',
  dataLogDir: '/data/version-2',
  tickTime: '2000',
  maxClientCnxns: '60',
  minSessionTimeout: '4000',
  maxSessionTimeout: '90000',
  peerType: '0',
}

test('each setting has the origin of its value', () => {
  const found = Object.fromEntries(runningSettings(told(CONF)).map(({ key, value, origin }) => [key, [value, origin]]))
  expect(found).toEqual({
    clientPort: ['2181', 'given'],
    dataDir: ['/data', 'given'],
    dataLogDir: ['/data', 'derived'],
    tickTime: ['2000', 'given'],
    maxClientCnxns: ['60', 'default'],
    minSessionTimeout: ['4000', 'derived'],
    maxSessionTimeout: ['90000', 'given'],
    peerType: ['participant', 'default'],
  })
})

test('dataDir is shown without the subfolder that servers add', () => {
  const [found] = runningSettings(told({ dataDir: '/data/zktune-1' }))
  expect(found).toMatchObject({ key: 'dataDir', value: '/data' })
})

test('JVM properties that are settings are shown, with hidden secrets', () => {
  const properties = new Map([
    ['zookeeper.snapCount', '5000'],
    ['zookeeper.DigestAuthenticationProvider.superDigest', 'super:abc'],
    ['jute.maxbuffer', '4194304'],
    ['zookeeper.something.unknown', '1'],
    // From a line of zoo.cfg, without effect
    ['zookeeper.jute.maxbuffer', '9'],
  ])
  const found = runningSettings(told({ tickTime: '2000' }, { properties })).filter(
    ({ origin }) => origin === 'property',
  )
  expect(found.map(({ key, value }) => [key, value])).toEqual([
    ['snapCount', '5000'],
    ['DigestAuthenticationProvider.superDigest', '(hidden)'],
    ['jute.maxbuffer', '4194304'],
  ])
})

test('lint checks only the settings that a server reports', () => {
  const rules = lintRunning([told(CONF)]).map(({ rule }) => rule)
  expect(rules).toContain('log-dir-shared')
  // The servers do not report autopurge, so its default may not apply.
  expect(rules.filter((rule) => rule.includes('purge'))).toEqual([])
})

test('lint reports servers whose quorum settings differ', () => {
  const members = ['server.1=a:2888:3888:participant', 'server.2=b:2888:3888:participant', 'server.3=c:1:2:participant']
  const servers = ['1', '2', '3'].map((serverId) =>
    told(
      { ...CONF, serverId, initLimit: '10', syncLimit: '5', tickTime: serverId === '2' ? '3000' : '2000' },
      { name: `zk${serverId}`, members },
    ),
  )
  const finding = lintRunning(servers).find(({ rule }) => rule === 'quorum-settings-differ')
  expect(finding?.message).toMatch(/tickTime/)
})

test.each([
  ['conf and the properties', true, true],
  ['only conf', true, false],
  ['only the properties', false, true],
  ['neither', false, false],
])('a correct ensemble has no error when %s list its members', (_, inConf, inProperties) => {
  const ids = ['1', '2', '3']
  const address = (id: string): string => `127.0.0.${id}:2888:3888`
  const servers = ids.map((serverId) =>
    told(
      { ...CONF, serverId, dataDir: `/data/${serverId}`, dataLogDir: `/log/${serverId}` },
      {
        name: `127.0.0.${serverId}:2181`,
        isStandalone: false,
        members: inConf ? ids.map((id) => `server.${id}=${address(id)}:participant`) : [],
        properties: new Map(inProperties ? ids.map((id) => [`zookeeper.server.${id}`, address(id)]) : []),
      },
    ),
  )
  const findings = lintRunning(servers)
  expect(findings.filter(({ severity, rule }) => severity === 'error' || rule.includes('standalone'))).toEqual([])
})
