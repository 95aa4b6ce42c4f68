/** The JVM, the limits and the unusual values of a deployment, in the commands that start no server. */
import { expect, test } from 'vitest'
import { commandOptions } from '../../src/plan/model/jvm-options.ts'
import { compose, written, ZOO_CFG } from '../files/folder.ts'
import { zktune } from './zktune.ts'
import { readArms } from '../../src/library/compare/arm-source.ts'
import type { Arm } from '../../src/tools/compare/arm.ts'
import { lintedSideOf } from '../../src/library/plan/linted-side.ts'
import type { LintedSide } from '../../src/advice/lint/added-findings.ts'
import { calculatedChange } from '../../src/tools/compare/calculated-change.ts'
import { readPlan } from '../../src/library/plan/planner.ts'

const cfg = (...lines: readonly string[]): string => written({ 'zoo.cfg': [...ZOO_CFG, ...lines] })
const withFlags = (flags: string): string => written({ 'zoo.cfg': ZOO_CFG, 'java.env': [`SERVER_JVMFLAGS="${flags}"`] })
const service = (image: string, fields = ''): string => written({ 'a.yml': compose(image, fields) })

async function said(...words: readonly string[]): Promise<string> {
  const { stdout, stderr } = await zktune(...words)
  return (stdout + stderr).replaceAll(/\s+/g, ' ')
}

test.each([
  ['-XX:MaxGCPauseMillis=50', '', /jvm\.MaxGCPauseMillis .* may pause longer/],
  ['-XX:+UseG1GC', '-XX:+UseZGC', /ZGC hardly pauses.*; G1 keeps .* new files, with -XX:\+UseZGC/],
  ['-XX:ActiveProcessorCount=8', '-XX:ActiveProcessorCount=2', /Fewer worker threads/],
  ['-Xms2g -Xmx2g', '-Xms1g -Xmx1g', /takes less memory.* 1 difference/],
  ['-Xss1m', '-Xss1024k -XX:MaxGCPauseMillis=200 -XX:+PrintGC', /No effective setting differs/],
])('diff describes the change from "%s" to "%s"', async (before, after, words) => {
  expect(await said('diff', withFlags(before), withFlags(after))).toMatch(words)
})

test('diff has a row for the CPU limit', async () => {
  const files = ['cpus: 0.375', 'cpu_quota: 7500, cpu_period: 50000'].map((limit) => service('zookeeper:3.9', limit))
  expect(await said('diff', ...files)).toMatch(
    /15 ms of CPU time in each 100 ms, instead of 37\.5 ms.* Set the CPU limit to 0\.15/,
  )
})

test('compare has a row for the default heaps of two images', () => {
  const files = [
    service('confluentinc/cp-zookeeper:7.5.0', 'environment: {ZOOKEEPER_CLIENT_PORT: 2181}'),
    service('bitnami/zookeeper:3.9', 'environment: {ALLOW_ANONYMOUS_LOGIN: "yes"}'),
  ]
  const [one, other] = readArms(files, {}, []) as readonly [Arm, Arm]
  const sides = [one, other].map(({ plan }) => lintedSideOf(plan)) as [LintedSide, LintedSide]
  const rows = calculatedChange(one, other, sides).rows.filter(({ key }) => key === 'jvm.heapMiB')
  expect(rows).toMatchObject([{ baseline: '512', arm: '1024' }])
})

test('a run names exactly the options that its command line lacks', () => {
  const config = withFlags('-Xms64m -Xmx128m -XX:+AlwaysPreTouch -XX:+ExitOnOutOfMemoryError -XX:+UseNUMA')
  const { apache, gaps } = readPlan({ config, engine: 'apache' })
  expect(commandOptions(apache?.heapBytes ?? null, apache?.jvm).join(' ')).toContain(
    '-Xmx131072k -Xms64m -XX:+AlwaysPreTouch',
  )
  expect(gaps).toMatchObject([{ kind: 'jvm-options', value: '-XX:+UseNUMA' }])
})

test('lint names a variable for the heap that the image does not read', async () => {
  const file = service('bitnami/zookeeper:3.9', 'environment: {SERVER_HEAP_SIZE: 256}')
  expect(await said('lint', file, '--verbose')).toMatch(/no variable SERVER_HEAP_SIZE .* 256 in ZOO_HEAP_SIZE/)
})

test('lint gives a standalone server no advice on initLimit', async () => {
  expect(await said('lint', cfg('initLimit=5', 'syncLimit=10'), '--verbose')).not.toContain('init-below-sync')
})

test.each([
  ['2181', true],
  ['127.0.0.1:2181', false],
])('a server line with ;%s beside a TLS port is a finding: %s', async (client, isFound) => {
  const members = [1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888;${client}`)
  const file = written({ 'zoo.cfg': ['dataDir=/srv/zktune-absent', 'secureClientPort=2281', ...members] })
  expect((await said('lint', file, '--verbose')).includes('plaintext-beside-secure')).toBe(isFound)
})

test('a run leaves out a value that only zktune refuses, and refuses one that stops Apache', () => {
  expect(readPlan({ config: cfg('cnxTimeout=0') }).gaps).toMatchObject([{ kind: 'stand-in', key: 'cnxTimeout' }])
  expect(() => readPlan({ config: cfg('tickTime=2s') })).toThrow(/tickTime/)
})

test.each([
  ['55,002 settings', () => Array.from({ length: 55_000 }, (_, index) => `key${index}=v`).join('\n')],
  ['900,009 characters', () => `snapCount=${'7'.repeat(900_000)}`],
])('refuses a file with %s in a short message', async (words, textOf) => {
  const text = await said('bench', cfg(textOf()), '--print-config')
  expect(text).toContain(words)
  expect(text.length).toBeLessThan(400)
})
