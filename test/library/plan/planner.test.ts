import { chmodSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname } from 'node:path'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { startNotes } from '../../../src/plan/gaps/plan-gaps.ts'
import { gapWarnings } from '../../../src/report/config/gap-text.ts'
import { written, ZOO_CFG } from '../../files/folder.ts'
import { zktune } from '../../cli/zktune.ts'
import { planFor } from '../../../src/library/plan/planner.ts'
import { readArms } from '../../../src/library/compare/arm-source.ts'
import { differingArms } from '../../../src/tools/compare/arm.ts'

function planWith(lines: string) {
  return planFor('compare', { config: written({ 'zoo.cfg': `dataDir=/srv/zk\nclientPort=2181\n${lines}\n` }) })
}

test('a fix that moves data is printed only with its caution', () => {
  const plan = planWith('datalogdir=/srv/log')
  expect(startNotes(plan).join()).toMatch(/"dataLogDir"\? This fix needs extra steps: first run zktune lint /)
  expect(gapWarnings(plan).join()).toMatch(/datalogdir. Fix: run zktune lint \S+zoo.cfg/)
})

test('a misspelt key is not renamed to one that the file has', () => {
  expect(startNotes(planWith('maxClientCnxns=60\nmaxClientCnxnsPerHost=0')).join()).toContain(
    'already sets maxClientCnxns',
  )
})

test.each([
  ['forceSync=no', false],
  ['skipACL=yes', false],
  ['snapCount=10k', false],
  ['jute.maxbuffer=4000000', true],
])('the test servers hide the error of %s: %s', (line, isHidden) => {
  expect((planWith(line).gaps ?? []).some(({ kind }) => kind === 'hidden-error')).toBe(isHidden)
})

test('recommend --print-config shows the connection limit and the pins with which the trials run', async () => {
  const config = written({ 'zoo.cfg': 'dataDir=/srv/zk\nclientPort=2181\nmaxClientCnxns=2\n' })
  const { stdout } = await zktune('recommend', config, '--set', 'snapCount=5000', '--print-config')
  expect(stdout).toMatch(/^maxClientCnxns +40 +recommend$/m)
  expect(stdout).toMatch(/^snapCount +5000 +--pin$/m)
  expect(stdout).toContain('maxClientCnxns is 40 instead of 2')
})

describe('the release of Java', () => {
  /** Plans with a `java` that only prints its version. */
  function planOn(installed: string, javaHome: string, flags = '-Xmx1g') {
    const java = written({ 'bin/java': ['#!/bin/sh', `echo 'openjdk version "${installed}"' >&2`] })
    chmodSync(java, 0o755)
    vi.stubEnv('JAVA_HOME', dirname(dirname(java)))
    onTestFinished(() => void vi.unstubAllEnvs())
    const script = [`JAVA_HOME=${javaHome}`, `SERVER_JVMFLAGS="${flags}"`]
    return planFor('bench', { engine: 'apache', config: written({ 'zoo.cfg': ZOO_CFG, 'zookeeper-env.sh': script }) })
  }

  test.for([
    ['17.0.9', '/opt/jdk1.8.0_392', '-Xmx1g', 'Parallel'],
    ['17.0.9', '/usr/jdk64/jdk1.8.0_112', '-Xmx1g', 'Parallel'],
    ['17.0.9', '/opt/jdk1.8.0_392', '-XX:+UseG1GC', 'G1'],
    ['1.8.0_392', '/usr/lib/jvm/java-17', '-Xmx1g', 'G1'],
  ] as const)('on Java %s, the servers of %s with %s get the collector %s', ([installed, home, flags, collector]) => {
    expect(planOn(installed, home, flags).apache?.jvm?.['jvm.collector']).toBe(collector)
  })

  test('is reported only if the test servers use another one', () => {
    expect(gapWarnings(planOn('17.0.9', '/opt/jdk1.8.0_392')).join()).toContain(
      'your servers run Java 8, but the test servers run Java 17',
    )
    expect(gapWarnings(planOn('1.8.0_472', '/opt/jdk1.8.0_392')).join()).not.toContain('run Java')
  })
})

test('says that Kerberos logins are not measured, even if clients need not log in', () => {
  const plan = planWith(
    'authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider\nkerberos.removeHostFromPrincipal=true',
  )
  expect(gapWarnings(plan).join()).toContain('Kerberos logins are not measured')
})

test('accepts one voter with observers only if the file disables standalone mode', () => {
  const members = 'initLimit=10\nsyncLimit=5\nserver.1=a:2888:3888\nserver.2=b:2888:3888:observer'
  expect(planWith(`${members}\nstandaloneEnabled=false`)).toMatchObject({ voters: 1, observers: 1 })
  expect(() => planWith(members)).toThrow('only one voter')
})

describe('--log-dir in a comparison', () => {
  const logDir = tmpdir()
  const armsOf = (...names: readonly string[]) => readArms(names, { logDir }, [])

  test.for([
    ['durable', 'split-log-device', [null, logDir]],
    ['durable', 'batched-sync', [logDir, logDir]],
    ['split-log-device', 'split-log-device', [logDir, logDir]],
  ] as const)('of %s and %s moves the logs to %j', ([one, other, folders]) => {
    expect(armsOf(one, other).map(({ plan }) => plan.logParent)).toEqual(folders)
  })

  test('shows the device of each side, and warns if it is the same one', () => {
    const arms = readArms(['durable', 'split-log-device'], { logDir, dataDir: logDir }, [])
    expect(differingArms(arms)[0]?.differences).toMatchObject([
      {
        baseline: { value: expect.stringMatching(/^same folder as the data, on \S/) as string },
        arm: { value: expect.stringContaining(`${logDir}, on `) as string },
        effect: expect.stringContaining('Both logs are on the same device') as string,
      },
    ])
  })
})
