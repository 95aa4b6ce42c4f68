/** Each printed command goes through a real shell and the real program, and must lead to the plan that it came from. */
import { execFileSync } from 'node:child_process'
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import fc from 'fast-check'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { commandLine } from '../../src/base/text/command-line.ts'
import { lineOf } from '../../src/cli/recommend/recommendation-folder.ts'
import { benchCommand } from '../../src/config/profile/command-flags.ts'
import type { Plan } from '../../src/config/profile/plan.ts'
import { TraceWriter } from '../../src/harness/load/trace/trace-writer.ts'
import { nextCommand } from '../../src/report/bench/bench-summary.ts'
import { repeatedComparison } from '../../src/report/compare/compare-command.ts'
import { checkCommand } from '../../src/report/recommend/check-command.ts'
import type { ComparedArm, CompareResult } from '../../src/tools/compare/compare-result.ts'
import { compareNotes } from '../../src/tools/compare/compare-notes.ts'
import { RESULT } from '../report/bench/bench-example.ts'
import { comparisonExample } from '../report/compare/compare-example.ts'
import { zktune } from './zktune.ts'

const ROOT = mkdtempSync(join(tmpdir(), 'printed-commands-'))
const FOLDERS = ['plain', 'two words', `it's "x"`, '$(echo a) `b` $HOME', 'a;b&c|d*\\e ü'].map((name) =>
  join(ROOT, name),
)

beforeAll(async () => {
  for (const folder of FOLDERS) {
    mkdirSync(folder)
    writeFileSync(join(folder, 'a.cfg'), 'dataDir=/data\nclientPort=2181\n')
    writeFileSync(join(folder, 'b.cfg'), 'dataDir=/data\nclientPort=2181\nsnapCount=5000\n')
    writeFileSync(join(folder, 'own.ini'), '[profile]\nconcern=cluster\ndescription=Own\nextends=medium-cluster\n')
    copyFileSync(new URL('../../profiles/workload/hbase-like.ini', import.meta.url), join(folder, 'hbase-like.ini'))
    await TraceWriter.create(join(folder, 'a.trace.gz')).end({
      ...{ from: '2026-11-22T20:45:12.031Z', seconds: 20, requests: 7_000, sessions: 3, znodes: 0, names: 'made-up' },
      workload: { 'mix.get': 80, 'mix.set': 20, rate: 350, sessions: 3, keys: 70 },
    })
  }
})
afterAll(() => rmSync(ROOT, { recursive: true }))

type Words = fc.Arbitrary<string[]>
const path = (name: string): fc.Arbitrary<string> => fc.constantFrom(...FOLDERS).map((folder) => join(folder, name))
const flag = (name: string, ...values: (string | fc.Arbitrary<string>)[]): Words =>
  fc.oneof(...values.map((each) => (typeof each === 'string' ? fc.constant(each) : each))).map((each) => [name, each])
const all = (...parts: Words[]): Words => fc.tuple(...parts).map((each) => each.flat())
const maybe = (...choices: Words[]): Words => fc.oneof(fc.constant<string[]>([]), fc.oneof(...choices))
const alone = (...words: string[]): Words => fc.constant(words)

const traffic = all(
  maybe(flag('--workload', 'mixed', 'write-heavy', path('hbase-like.ini')), flag('--profile', 'kafka-like')),
  maybe(flag('--sessions', '3')),
  maybe(flag('--size', '100', '90:1KiB, 10:2KiB..4KiB')),
)
const load = fc.oneof(
  all(traffic, maybe(flag('--rate', '5k'), flag('--arrivals', 'poisson'), alone('--closed'))),
  all(flag('--workload', 'hbase-like', path('hbase-like.ini')), flag('--speed', '1', '0.7', '100')),
  all(flag('--replay', path('a.trace.gz')), maybe(flag('--speed', '2.5'))),
)
const timing = all(maybe(flag('--duration', '1.5s', '1m')), maybe(flag('--warmup', '0', '250ms', 'steady')))
const servers = all(
  maybe(
    all(
      flag('--profile', 'small-cluster', 'wan-regional', path('own.ini')),
      maybe(flag('--link-delay', '0', '5ms'), flag('--link-loss', '0.1%')),
    ),
  ),
  maybe(flag('--profile', 'small-snapshots', 'tls-client', 'volatile')),
  maybe(flag('--profile', 'compressed-snapshots', 'digest-acl')),
  maybe(flag('--data-dir', path(''))),
  maybe(flag('--log-dir', path(''))),
  maybe(
    all(
      alone('--engine', 'apache'),
      maybe(flag('--heap', '1.5GiB', '100MB')),
      maybe(flag('--zookeeper-home', path(''))),
    ),
  ),
)
const remote = all(
  alone('--engine', 'remote', '--connect', '127.0.0.1:1,[::1]:2/app', '--allow-remote-writes'),
  maybe(flag('--tls-ca', path('ca.pem')), alone('--no-tls-verify-host'), flag('--sasl-file', path('user'))),
  maybe(flag('--chroot', '/$(a)')),
  maybe(flag('--admin-port', '9')),
)
const benchLoad = fc.oneof(
  load,
  flag('--find-rate', 'write.p99<20ms'),
  flag('--sweep', 'sessions=1,2', 'in-flight=1,8'),
  alone('--thorough'),
)
const bench = fc.oneof(
  all(alone('bench'), maybe(flag('--config', path('a.cfg'))), servers, benchLoad, timing, maybe(flag('--repeat', '3'))),
  all(alone('bench'), remote, traffic, timing),
  all(alone('bench', '--rate', '100', '--fault', 'kill-leader@2s', '--fault', 'pause-leader=1s@5s'), traffic),
)
const arm = fc.oneof(path('a.cfg'), path('b.cfg'), fc.constantFrom('durable', 'volatile', 'mtls-client'))

/** The arguments that `sh` passes to the program. */
function wordsOf(command: string): string[] {
  const output = execFileSync('sh', ['-c', `zktune() { printf '%s\\0' "$@"; }; ${command}`], { encoding: 'utf8' })
  return output.split('\0').slice(0, -1)
}

async function printed<T = Plan>(words: readonly string[]): Promise<T> {
  const { code, stdout, stderr } = await zktune(...words, '--print-config', '--json')
  expect([code, stderr], words.join(' ')).toEqual([0, ''])
  return JSON.parse(stdout) as T
}

/** Null for flags that do not fit together. */
async function accepted<T = Plan>(words: readonly string[]): Promise<T | null> {
  const { code, stdout } = await zktune(...words, '--print-config', '--json')
  return code === 0 ? (JSON.parse(stdout) as T) : null
}

const withoutOrigins = (plan: Plan): object => ({ ...plan, origins: null })

test('a shell reads every word of a command unchanged', () => {
  const word = fc.string({ unit: fc.constantFrom(...` '"\\$()\`*?~#=;&|<>{}!\n\taü`), maxLength: 8 })
  fc.assert(
    fc.property(fc.array(word, { maxLength: 20 }), word, (operands, value) => {
      expect(wordsOf(commandLine('zktune', operands, { '--x': value }))).toEqual([...operands, '--x', value])
    }),
    { numRuns: 30 },
  )
  expect(commandLine('zktune lint', ['-a.cfg', '-'], { '--a': false, '--b': ['1', '2'] })).toBe(
    'zktune lint ./-a.cfg - --b 1 --b 2',
  )
})

test('the command that repeats a run has the same plan, and the next command is accepted', async () => {
  const property = fc.asyncProperty(bench, async (words) => {
    const plan = await accepted(words)
    fc.pre(plan !== null)
    const again = await printed(wordsOf(benchCommand(plan, { '--seed': plan.seed })))
    expect(withoutOrigins(again)).toEqual(withoutOrigins(plan))
    if (plan.remote === null) await printed(wordsOf(nextCommand({ ...RESULT, plan })))
  })
  await fc.assert(property, { numRuns: 60, maxSkipsPerRun: 1 })
})

test('a run that an earlier release saved is repeated with its file and profiles', async () => {
  const [file, own] = [join(ROOT, 'two words/b.cfg'), join(ROOT, 'two words/own.ini')]
  for (const words of [
    ['--config', file],
    ['--profile', own, '--profile', 'volatile', '--workload', 'locks'],
  ]) {
    const { named, ...plan } = await printed(['bench', ...words])
    const again = await printed(wordsOf(benchCommand(plan, { '--seed': plan.seed })))
    expect(withoutOrigins(again)).toEqual(withoutOrigins({ ...plan, ...(named === undefined ? {} : { named }) }))
  }
})

test('the command that repeats a comparison has the same plans', async () => {
  const example = comparisonExample()
  const property = fc.asyncProperty(arm, arm, all(servers, load, timing), async (one, other, flags) => {
    const first = await accepted<{ arms: ComparedArm[] }>(['compare', one, other, ...flags, '--across-durability'])
    fc.pre(first !== null)
    const { arms } = first
    const isClosed = arms[0]?.plan.load.kind === 'closed'
    const result: CompareResult = {
      ...{ ...example, arms, seed: arms[0]?.plan.seed ?? 0 },
      comparisons: example.comparisons.map((each) => ({ ...each, figures: each.figures.slice(0, isClosed ? 1 : 3) })),
      notes: compareNotes(arms, [], [], { alpha: 0.05, pairs: 10 }),
    }
    const again = await printed<typeof first>(wordsOf(repeatedComparison(result)))
    expect(again.arms.map(({ plan }) => withoutOrigins(plan))).toEqual(arms.map(({ plan }) => withoutOrigins(plan)))
  })
  await fc.assert(property, { numRuns: 40, maxSkipsPerRun: 1 })
})

test('the check of a recommendation has the servers and the load of the search', async () => {
  const property = fc.asyncProperty(path('a.cfg'), path('b.cfg'), all(servers, load), async (start, best, flags) => {
    const plan = await accepted(['bench', '--config', start, ...flags])
    fc.pre(plan !== null && plan.engine === 'builtin')
    const { arms } = await printed<{ arms: ComparedArm[] }>(wordsOf(checkCommand(plan, start, best)))
    const { voters, links, clients, workload, logParent } = plan
    expect(arms.map(({ name }) => name)).toEqual([start, best])
    expect(arms[0]?.plan).toMatchObject({ engine: 'apache', voters, links, clients, workload, logParent })
  })
  await fc.assert(property, { numRuns: 20, maxSkipsPerRun: 3 })
})

test('the command of a search has the same plan', async () => {
  for (const folder of FOLDERS) {
    const flags = { config: join(folder, 'a.cfg'), logDir: [folder], slo: ['all.p99<20ms'], budget: '30 trials' }
    const plan = await printed(wordsOf(lineOf(flags, 7)))
    expect(plan).toMatchObject({ seed: 7, logParent: folder, named: { config: flags.config } })
  }
})
