import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { Secret } from '../../../../src/base/kernel/secret.ts'
import { readPlan } from '../../../../src/cli/plan/plan-source.ts'
import { readDeployment } from '../../../../src/config/files/server-files.ts'
import { readJvmOptions } from '../../../../src/config/deployment/jvm-options.ts'
import { readShippedProfiles } from '../../../../src/config/files/profile-files.ts'
import { ProfileLibrary } from '../../../../src/config/profile/library.ts'
import { planOf } from '../../../../src/config/profile/plan-of.ts'
import { differencesOf, newErrorOf } from '../../../../src/tools/verify/rehearsal/differences.ts'
import { plannedChange } from '../../../../src/tools/verify/rehearsal/planned-change.ts'
import type { ChangeSide, ServerChange } from '../../../../src/tools/verify/rehearsal/planned-change.ts'

const library = new ProfileLibrary(readShippedProfiles())
const BASE = 'tickTime=2000\ninitLimit=10\nsyncLimit=5\n'
const members = (...hosts: string[]): string =>
  hosts.map((host) => `server.${host.slice(-1)}=${host}:2888:3888\n`).join('')
const THREE = `dataDir=/d\nclientPort=2181\n${members('a1', 'a2', 'a3')}`

function side(lines: string, options = ''): ChangeSide {
  const server = {
    file: 'zoo.cfg',
    text: new Secret(BASE + lines),
    jvm: readJvmOptions('java.env', `JVMFLAGS="${options}"`),
  }
  const plan = planOf({
    library,
    profiles: [],
    config: server,
    flags: { engine: 'apache' },
    freshSeed: 1,
    javaEnv: true,
  })
  return { plan, deployment: { name: 'zoo.cfg', servers: [server] } }
}

function change(before: string, after: string): readonly ServerChange[] {
  return plannedChange(side(before), side(after))
}

describe('the scratch folders of the new deployment', () => {
  test.each([
    ['dataDir=/d', 'dataDir=/d/', 'data', null],
    ['dataDir=/d # snapshots', 'dataDir=/d', 'new-data', null],
    ['dataDir=/d', 'dataDir=/d\ndataLogDir=/d', 'data', null],
    ['dataDir=/d', 'dataDir=/d\ndataLogDir=/d/log', 'data', 'new-log'],
    ['dataDir=/d\ndataLogDir=/l', 'dataDir=/d', 'data', null],
    ['dataDir=/d\ndataLogDir=/l', 'dataDir=/e\ndataLogDir=/l', 'new-data', 'log'],
    ['dataDir=/d\ndataLogDir=/l', 'dataDir=/l\ndataLogDir=/d', 'log', 'data'],
  ])('%j to %j: %s and %s', (before, after, dataDir, dataLogDir) => {
    expect(change(before, after)[0]?.to).toMatchObject({ dataDir, dataLogDir })
  })
})

describe('the client port of the new deployment', () => {
  const tls = 'serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory\nsecureClientPort=2281'
  const listed = (port: number): string => members('a1', 'a2', 'a3').replaceAll('\n', `;${port}\n`)
  test.each([
    ['is another one when the number changes', 'clientPort=2181', 'clientPort=2182', true, 'none'],
    ['stays when it moves into the server lines', THREE, `dataDir=/d\n${listed(2181)}`, false, 'none'],
    ['is another one when the server lines change it', listed(2181), listed(2182), true, 'none'],
    ['stays plain when a TLS port is added', 'clientPort=2181', `clientPort=2181\n${tls}`, false, 'none'],
    ['keeps TLS when a plain port is added', tls, `clientPort=2181\n${tls}`, false, 'mutual'],
    ['is another one when the plain port is removed', `clientPort=2181\n${tls}`, tls, true, 'mutual'],
  ])('%s', (_, before, after, hasOtherClientPort, mode) => {
    expect(change(before, after)[0]?.to).toMatchObject({ hasOtherClientPort, plan: { clients: { tls: mode } } })
  })
})

describe('the differences', () => {
  test.each([
    ['server.3', THREE.replace('a3', 'b3')],
    ['clientPortAddress', `${THREE}clientPortAddress=10.0.0.1`],
    ['admin.serverPort', `${THREE}admin.serverPort=9090`],
    ['admin.forceHttps', `${THREE}admin.forceHttps=true`],
    ['ssl.keyStore.password', `${THREE}ssl.keyStore.password=hunter2`],
    ['jute.maxbuffer', `${THREE}jute.maxbuffer=4000000`],
    ['leaderServes', `${THREE}leaderServes=no`],
  ])('name %s as not rehearsed', (name, after) => {
    const differences = differencesOf(change(THREE, after))
    expect(differences).toMatchObject({ changes: [], notRehearsed: [{ name }] })
    expect(JSON.stringify(differences)).not.toContain('hunter2')
  })

  test('apply settings in -D options and the heap, and name other options without their values', () => {
    const options = '-Xmx2g -Dzookeeper.forceSync=no -javaagent:a.jar=hunter2 -XX:OnError=hunter2'
    const differences = differencesOf(plannedChange(side(THREE), side(THREE, options)))
    expect(differences.changes).toEqual(['forceSync', 'jvm.heapMiB'])
    expect(differences.notRehearsed.map(({ name }) => name)).toEqual(['-javaagent', '-XX:OnError'])
  })

  test('name a heap that this machine cannot provide', () => {
    const differences = differencesOf(plannedChange(side(THREE), side(THREE, '-Xmx4000g')))
    expect(differences).toMatchObject({ changes: [], notRehearsed: [{ name: 'jvm.heapMiB' }] })
  })

  test('include another volume as another folder, and name the release of the image', () => {
    const folder = mkdtempSync(join(tmpdir(), 'rehearsal-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const compose = (volume: string): ChangeSide => {
      const config = join(folder, `${volume}.yml`)
      const volumes = `[${volume}:/data, log:/datalog]`
      writeFileSync(config, `services:\n  zk:\n    image: zookeeper:3.9\n    volumes: ${volumes}\n`)
      const apache = { zookeeperHome: null, heapBytes: null, version: '3.8.4' }
      return { plan: { ...readPlan({ config }), apache }, deployment: readDeployment(config) }
    }
    expect(differencesOf(plannedChange(compose('one'), compose('other')))).toMatchObject({
      changes: ['dataDir'],
      notRehearsed: [{ name: 'release 3.9' }, { name: 'volumes' }],
    })
  })

  test('include a changed secret', () => {
    const [before = '', after = ''] = ['a', 'b'].map(
      (end) => `${THREE}DigestAuthenticationProvider.superDigest=super:${end}`,
    )
    expect(differencesOf(change(before, after)).changes).toEqual(['DigestAuthenticationProvider.superDigest'])
  })

  test('include an error that the stores of the run hide, unless the old file has it too', () => {
    const broken = `${THREE}sslQuorum=true`
    expect(newErrorOf(change(THREE, broken))).toContain('ssl.quorum.keyStore.location')
    expect(newErrorOf(change(broken, broken))).toBeNull()
  })
})

test.each([
  ['another number of servers', `${THREE}${members('a4', 'a5')}`],
  ['another id', THREE.replace('server.3', 'server.4')],
])('refuses %s', (_, after) => {
  expect(() => change(THREE, after)).toThrow(/the members change/)
})
