/** Mistakes between the files and the running server: in the shell, the unit, the image and the names of pods. */
import { writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { withChanges } from '../../../src/files/changed-files.ts'
import { readDeployment } from '../../../src/files/server-files.ts'
import { lint } from '../../../src/advice/lint/lint.ts'
import { compose, written, ZOO_CFG } from '../../files/folder.ts'
import type { Texts } from '../../files/folder.ts'

const OFFICIAL = 'zookeeper:3.9'

function found(rule: string, texts: Texts): readonly string[] {
  const findings = lint(readDeployment(written(texts)).servers).filter((finding) => finding.rule === rule)
  return findings.map(({ severity, line, message }) => `${severity} ${line}: ${message}`)
}

function expectOne(findings: readonly string[], pattern: RegExp | null): void {
  expect(findings).toEqual(pattern === null ? [] : [expect.stringMatching(pattern)])
}

describe('a shell file', () => {
  test.each([
    ['# heap\r\nJVMFLAGS="-Xmx2g"\r\n', /^error 2: .*CR LF/],
    ['ZK_SERVER_HEAP=2048\r\n', /^error 1/],
    ['JVMFLAGS="-Da=1 \\\r\n -Db=2"\r\n', /^error 1/],
    ['JVMFLAGS="-Xmx2g -Djute.maxbuffer=4194304"\r\n', /^warning 1: .*CR LF/],
    ['# heap\r\n\r\nJVMFLAGS=-Xmx2g # enough\r\n', null],
    ['\ufeffJVMFLAGS=-Xmx2g\n', /^warning 1: .*byte order mark/],
    ['\ufeff#!/bin/bash\nJVMFLAGS=-Xmx2g\n', null],
    [Buffer.from('\ufeffJVMFLAGS=-Xmx2g\n', 'utf16le'), /^warning 1: .*UTF-16/],
    ['JVMFLAGS="-Xmx{{ heap }}"\r\n', null],
  ])('is read as bash reads it: %j', (text, pattern) => {
    expectOne(found('shell-file-format', { 'zoo.cfg': ZOO_CFG, 'java.env': text }), pattern)
  })

  test('is checked if a container mounts it', () => {
    const texts = { 'c.yml': compose(OFFICIAL, 'volumes: ["./e:/conf/java.env"]'), e: '\ufeffJVMFLAGS=-Xmx2g\n' }
    expectOne(found('shell-file-format', texts), /byte order mark/)
  })

  test('gets a further option with CR LF, but none in UTF-16', () => {
    const changed = (file: string) => withChanges(readDeployment(file), [{ kind: 'heap', mebibytes: 300 }])
    expect(changed(written({ 'zoo.cfg': ZOO_CFG, 'java.env': 'JVMFLAGS=-Da\r\n' })).files[0]?.after).toMatch(
      /^JVMFLAGS=-Da\r\n.*-Xmx300m" #.*\r\n$/,
    )
    const file = written({ 'zoo.cfg': ZOO_CFG })
    writeFileSync(join(dirname(file), 'java.env'), '\ufeffJVMFLAGS=-Da\n', 'utf16le')
    expect(changed(file).refused[0]?.why).toContain('UTF-8')
  })

  test.each([
    ['-Xmx2g None -Da', /JVMFLAGS puts a word .* that is not a Java option: None$/],
    ['-Xmx2g # -Xmx4g', /: #$/],
    ['-Dzookeeper.ssl.keyStore.password=two words', /not a Java option$/],
    ['--add-opens java.base/java.lang=ALL-UNNAMED @more', null],
    ['$UNKNOWN word', null],
  ])('has a word that Java takes for its main class, or not: %s', (options, pattern) => {
    expectOne(found('jvm-option-refused', { 'zoo.cfg': ZOO_CFG, 'java.env': `JVMFLAGS="${options}"` }), pattern)
  })
})

describe('a server that is ended after its start', () => {
  const RULE = 'server-ended-after-start'
  const KAFKA = '/opt/kafka/bin/zookeeper-server-start.sh'

  test.each([
    ['/opt/zk/bin/zkServer.sh start', '', /^error 2: .*in the background/],
    ['/bin/sh -c "/opt/zk/bin/zkServer.sh --config /etc/zk start"', 'Type=exec', /in the background/],
    [`${KAFKA} -daemon zookeeper.properties`, 'Type=simple', /in the background/],
    ['/opt/zk/bin/zkServer.sh start-foreground', 'Type=forking', /in the foreground/],
    [`${KAFKA} zookeeper.properties`, 'Type=forking', /in the foreground/],
    ['/opt/zk/bin/zkServer.sh start', 'Type=forking', null],
    ['/opt/zk/bin/zkServer.sh start', 'Type=oneshot\nRemainAfterExit=yes', null],
    ['/opt/zk/bin/zkServer.sh start', 'KillMode=process', null],
    ['/opt/zk/bin/zkServer.sh start-foreground', '', null],
    [`/bin/sh -c "${KAFKA} zookeeper.properties &"`, 'Type=forking', null],
    [`${KAFKA} $MODE zookeeper.properties`, 'Type=forking', null],
  ])('by systemd: %s with %j', (command, lines, pattern) => {
    expectOne(found(RULE, { 'zk.service': ['[Service]', `ExecStart=${command}`, lines], 'zoo.cfg': ZOO_CFG }), pattern)
  })

  test.each([
    ['zkServer.sh start', /in the background/],
    ['zkServer.sh start-foreground', null],
    ["sh -c 'zkServer.sh start && sleep infinity'", null],
  ])('with its container: %s', (command, pattern) => {
    expectOne(found(RULE, { 'c.yml': compose(OFFICIAL, `command: "${command}"`) }), pattern)
  })
})

describe('the official image', () => {
  test.each([
    ['/home/me/zk', '', '', /cannot create dataDir \(\/home\/me\/zk\)/],
    ['/data/zk', '', '', null],
    ['/home/me/zk', ', "./zk:/home/me"', '', null],
    ['/home/me/zk', '', ', entrypoint: zkServer.sh start-foreground', null],
  ])('has few folders for its user: %s%s%s', (folder, volume, fields, pattern) => {
    const service = compose(OFFICIAL, `volumes: ["./zoo.cfg:/conf/zoo.cfg"${volume}]${fields}`)
    const texts = { 'c.yml': service, 'zoo.cfg': [`dataDir=${folder}`, 'clientPort=2181'] }
    expectOne(found('datadir-not-creatable', texts), pattern)
  })

  test.each([
    ['environment: {ZOO_CONF_DIR: /data}', /the server reads \/conf\/zoo.cfg/],
    ['environment: {ZOO_CONF_DIR: /data, ZOOCFGDIR: /data}', null],
    ['environment: {ZOO_CONF_DIR: /data}, command: zkServer.sh --config /data start-foreground', null],
  ])('writes zoo.cfg into ZOO_CONF_DIR: %s', (fields, pattern) => {
    expectOne(found('image-refuses-variables', { 'c.yml': compose(OFFICIAL, fields) }), pattern)
  })

  test('reads zoo.cfg from ZOOCFGDIR', () => {
    const service = compose(OFFICIAL, 'environment: {ZOOCFGDIR: /etc/zk}, volumes: ["./own.cfg:/etc/zk/zoo.cfg"]')
    expectOne(found('datadir-unset', { 'c.yml': service, 'own.cfg': 'clientPort=2181\n' }), /dataDir/)
  })
})

test.each([
  ['zk-N.peers.prod.svc.cluster.local', 3, '', 0],
  ['zk-N.peers', 3, '', 0],
  ['zk-N.example.com', 3, '', 0],
  ['zk-N.prod.svc.cluster.local', 3, '', 3],
  ['zk-N.prod.svc.cluster.local', 3, 'zk-0', 2],
  ['zk-N.zk.prod.svc', 3, '', 3],
  ['zk-N.peers.default.svc.cluster.local', 3, '', 3],
  ['zk-N.peers', 1, '', 2],
])('%s must name a pod of the StatefulSet, which has %d replicas (Service %j)', (host, replicas, service, count) => {
  const members = [0, 1, 2].map((index) => `server.${index + 1}=${host.replace('N', String(index))}:2888:3888;2181`)
  const container = `{name: zk, image: "${OFFICIAL}", env: [{name: ZOO_SERVERS, value: "${members.join(' ')}"}]}`
  const manifest = [
    `{apiVersion: v1, kind: Service, metadata: {name: "${service}"}}`,
    '---',
    'apiVersion: apps/v1',
    'kind: StatefulSet',
    'metadata: {name: zk, namespace: prod}',
    `spec: {serviceName: peers, replicas: ${replicas}, template: {spec: {containers: [${container}]}}}`,
  ]
  expect(found('peer-hostname-unresolvable', { 'all.yaml': manifest })).toHaveLength(count)
})
