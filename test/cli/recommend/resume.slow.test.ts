import { createHash } from 'node:crypto'
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import * as assets from '../../../src/library/call/page-assets.ts'
import * as realTrials from '../../../src/tools/recommend/trials/ensemble-trials.ts'
import * as rehearsal from '../../../src/tools/recommend/run/rehearse-recommendation.ts'
import * as measurements from '../../../src/tools/recommend/trials/final-measurements.ts'
import type { RecommendDocument } from '../../../src/report/recommend/published/published-result.ts'
import { readRecord } from '../../../src/tools/recommend/trials/trial-log.ts'
import { zktune } from '../zktune.ts'

/** A search that zktune 0.1.0 began, with its starting file; FOLDER stands for the working directory. */
const JOURNAL = fileURLToPath(new URL('journals/0.1.0.ndjson', import.meta.url))
const START = fileURLToPath(new URL('journals/0.1.0.cfg', import.meta.url))

let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'resume-test-'))
  cpSync(START, join(folder, 'zoo.cfg'))
  mkdirSync(join(folder, 'adv'))
  writeFileSync(join(folder, 'adv', 'journal.ndjson'), readFileSync(JOURNAL, 'utf8').replaceAll('FOLDER', folder))
})
afterEach(() => {
  vi.restoreAllMocks()
  rmSync(folder, { recursive: true })
})

test('a search of zktune 0.1.0 is resumed with its ensemble, log folder, fixes, warm-up and search space', async () => {
  const { code, stdout, stderr } = await zktune('recommend', '--resume', join(folder, 'adv'), '--print-config')
  expect([code, stderr]).toEqual([0, ''])
  expect(stdout).toMatch(/\nvoters +3 +profile small-cluster\n/)
  expect(stdout).toMatch(/\nlog +same folder as the data /)
  expect(stdout).toMatch(/\nwarm-up +0\.5 s /)
  expect(stdout).toMatch(/\nmaxBatchSize +0x /)
  const { configuration } = JSON.parse(readFileSync(JOURNAL, 'utf8').split('\n')[1] ?? '') as { configuration: object }
  const searched = stdout.split('\nSearched: ')[1]?.split('\n\n')[1]?.split('\n').slice(2) ?? []
  expect(searched.map((line) => line.split(' ')[0])).toEqual(Object.keys(configuration))
})

test('a new search of the same file has one server and a separate log folder', async () => {
  const { stdout } = await zktune('recommend', '--config', join(folder, 'zoo.cfg'), '--print-config')
  expect(stdout).toMatch(/\nvoters +1 /)
  expect(stdout).toMatch(/\nlog +own folder/)
})

test('a search on Apache ZooKeeper is resumed without the JVM options and the longer warm-up of new searches', async () => {
  const journal = join(folder, 'adv', 'journal.ndjson')
  writeFileSync(journal, readFileSync(journal, 'utf8').replace('"flags":{', '"flags":{"engine":"apache",'))
  const resumed = await zktune('recommend', '--resume', join(folder, 'adv'), '--print-config')
  expect(resumed.stdout).toMatch(/\nengine +apache /)
  expect(resumed.stdout).toMatch(/\nwarm-up +0\.5 s /)
  expect(resumed.stdout.split('\nNot searched')[0]).not.toContain('jvm.')
  const flags = ['--config', join(folder, 'zoo.cfg'), '--engine', 'apache', '--print-config']
  const { stdout } = await zktune('recommend', ...flags)
  expect(stdout).toMatch(/\nwarm-up +until the servers are[^]*?2\.0\s+to\s+60\.0\s+s/)
  const asked = await zktune('recommend', ...flags, '--knobs', 'jvm.collector')
  expect(asked.stdout.split('\nNot searched')[0]).toMatch(/\njvm\.collector +\w+ +\w+, Parallel\n/)
})

/** Puts the files of a search into the folder, as the release with this version of the journal has written them. */
function finishedSearch(version: number) {
  const [journal = '', result = ''] = ['ndjson', 'json'].map((ending) =>
    readFileSync(new URL(`journals/finished-v${version}.${ending}`, import.meta.url), 'utf8').replaceAll(
      'FOLDER',
      folder,
    ),
  )
  if (version >= 3)
    cpSync(
      new URL(`journals/v${version >= 10 ? version : Math.min(version, 4)}.cfg`, import.meta.url),
      join(folder, 'zoo.cfg'),
    )
  writeFileSync(join(folder, 'adv', 'journal.ndjson'), journal)
  writeFileSync(join(folder, 'adv', 'result.json'), result)
  // The script of the report page exists only after a build.
  vi.spyOn(assets, 'pageAssets').mockReturnValue({ script: '', style: '', scriptHash: '', styleHash: '' })
  return { journal, result: JSON.parse(result) as RecommendDocument }
}

test.each([1, 2, 3, 4, 5, 6, 7, 8])(
  'a finished search with a journal of version %d keeps its result without a trial',
  async (version) => {
    const { journal, result } = finishedSearch(version)
    const { verdict, changes, recommended, trials, spentTrials } = result
    const derived = result.derived.map(({ key, from }) => ({ key, from }))
    const shown = await zktune('report', join(folder, 'adv'))
    expect(shown.stdout, shown.stderr).toMatch(
      version < 3 ? /autopurge.purgeInterval/ : /(make|change|remove|set)\s[^]*throughput[^]*maxBatchSize/i,
    )
    for (const round of ['first', 'second']) {
      const { code, stdout, stderr } = await zktune('recommend', '--resume', join(folder, 'adv'), '--json')
      expect(code, stderr).toBe(0)
      expect(JSON.parse(stdout), round).toMatchObject({ verdict, changes, recommended, trials, spentTrials, derived })
    }
    expect(readFileSync(join(folder, 'adv', 'journal.ndjson'), 'utf8')).toBe(journal)
  },
)

test('an offer of zktune 0.2.0 is accepted without a trial', async () => {
  const { journal } = finishedSearch(4)
  const { code, stderr } = await zktune('recommend', '--resume', join(folder, 'adv'), '--accept', 'purge')
  expect(code, stderr).toBe(0)
  expect(readFileSync(join(folder, 'adv', 'zoo.cfg'), 'latin1')).toMatch(
    /^maxBatchSize=0$[^]*^autopurge.purgeInterval=24$/m,
  )
  expect(readFileSync(join(folder, 'adv', 'journal.ndjson'), 'utf8')).toBe(journal)
})

test.each([1, 2, 3, 4, 5, 6, 7, 8])(
  'an interrupted search with a journal of version %d goes on with all its trials',
  async (version) => {
    const lines = finishedSearch(version)
      .journal.split('\n')
      .slice(0, version < 8 ? 8 : 9)
    const file = join(folder, 'adv', 'journal.ndjson')
    // The result stays, as it does when a search with a larger budget is interrupted.
    writeFileSync(file, `${lines.join('\n')}\n`)
    const outcome = { kind: 'measured', metrics: { 'all.opsPerSecond': 1_000 }, steady: true } as const
    const run = vi.fn(() => Promise.resolve({ outcome, startedAt: new Date().toISOString(), tookMs: 1_000 }))
    vi.spyOn(realTrials, 'ensembleTrials').mockReturnValue(run)
    const none = { kind: 'not-measured', why: 'it is a test' } as const
    vi.spyOn(measurements, 'runFinalMeasurements').mockResolvedValue({ recovery: none, losses: none, knee: none })
    const first = await zktune('recommend', '--resume', join(folder, 'adv'), '--json')
    expect(first.code, first.stderr).toBe(0)
    const startsIn = (all: string[]) => all.flatMap((line) => readRecord(JSON.parse(line))?.startedAt ?? [])
    expect(startsIn(readFileSync(file, 'utf8').trim().split('\n'))).toEqual(expect.arrayContaining(startsIn(lines)))
    const again = await zktune('recommend', '--resume', join(folder, 'adv'), '--json')
    expect(again.stdout).toBe(first.stdout)
    expect(run).toHaveBeenCalledTimes((JSON.parse(first.stdout) as RecommendDocument).trials - 7)
  },
)

test.each(['0.1.0', 'finished-v2'])('the search %s did not apply -D options, and is resumed without', async (name) => {
  const saved = readFileSync(new URL(`journals/${name}.ndjson`, import.meta.url), 'utf8')
  writeFileSync(join(folder, 'adv', 'journal.ndjson'), saved.replaceAll('FOLDER', folder))
  writeFileSync(join(folder, 'java.env'), 'JVMFLAGS=-Djute.maxbuffer=5000000\n')
  const { code, stdout, stderr } = await zktune('recommend', '--resume', join(folder, 'adv'), '--print-config')
  expect(code, stderr).toBe(0)
  expect(stdout).not.toContain('5000000')
  expect(stdout).toMatch(/does not apply these JVM\s+options:\s+-Djute\.maxbuffer/)
})

test('a search that applied other -D options is not resumed', async () => {
  const journal = join(folder, 'adv', 'journal.ndjson')
  const saved = readFileSync(new URL('journals/finished-v2.ndjson', import.meta.url), 'utf8')
  const hash = createHash('sha256').update('[["jute.maxbuffer","5000000"]]').digest('hex')
  writeFileSync(journal, saved.replaceAll('FOLDER', folder).replace('"flags":', `"optionsHash":"${hash}","flags":`))
  const resumed = async (bytes: number): ReturnType<typeof zktune> => {
    writeFileSync(join(folder, 'java.env'), `JVMFLAGS=-Djute.maxbuffer=${bytes}\n`)
    return await zktune('recommend', '--resume', join(folder, 'adv'), '--print-config')
  }
  expect((await resumed(5_000_000)).stdout).toContain('"value": "5000000"')
  expect((await resumed(6_000_000)).stderr).toMatch(/java\.env:\s+the\s+file\s+has\s+changed/)
})

test('a resumed search does not recommend the fix of an earlier release that moves the data', async () => {
  const text = readFileSync(START, 'latin1').replace('/var/lib/zookeeper', '/var/lib/zookeeper # snapshots')
  const fixes = [{ rule: 'comment-in-value', key: 'dataDir', line: 4, from: '', to: '/var/lib/zookeeper', why: '' }]
  const saved = finishedSearch(2)
    .journal.replace(/(?<="configHash":")\w+/, createHash('sha256').update(text).digest('hex'))
    .replace('"fixes":[]', `"fixes":${JSON.stringify(fixes)}`)
  writeFileSync(join(folder, 'zoo.cfg'), text)
  writeFileSync(join(folder, 'adv', 'journal.ndjson'), saved)
  const { code, stderr } = await zktune('recommend', '--resume', join(folder, 'adv'))
  expect(code, stderr).toBe(0)
  expect(readFileSync(join(folder, 'adv', 'zoo.cfg'), 'latin1')).toContain('dataDir=/var/lib/zookeeper # snapshots\n')
}, 60_000)

test.each([
  [1, 'schemaVersion', { schemaVersion: 999 }],
  [1, 'flags.budget', { flags: { budget: 20 } }],
  [1, 'host.cores', { host: {} }],
  [2, 'configuration', { configuration: null }],
  [2, 'outcome.metrics', { outcome: { kind: 'measured' } }],
  [2, 'outcome.value', { kind: 'measurement', name: 'knee', outcome: { kind: 'measured', value: 5 } }],
])('names line %d of a journal and its damaged field %s', async (line, field, damage) => {
  const journal = join(folder, 'adv', 'journal.ndjson')
  const lines = readFileSync(journal, 'utf8').split('\n')
  lines[line - 1] = JSON.stringify({ ...(JSON.parse(lines[line - 1] ?? '') as object), ...damage })
  writeFileSync(journal, lines.join('\n'))
  const { stderr } = await zktune('recommend', '--resume', join(folder, 'adv'))
  expect(stderr.replaceAll(/\s+/g, ' ')).toMatch(
    new RegExp(`journal.ndjson:${line}: .* the field "${field}" is missing`),
  )
})

async function resumed(...words: string[]) {
  vi.spyOn(rehearsal, 'rehearseRecommendation').mockImplementation((found) => Promise.resolve(found))
  const { code, stdout, stderr } = await zktune('recommend', '--resume', join(folder, 'adv'), ...words)
  expect(code, stderr).toBe(0)
  return { screen: stdout.replaceAll(/\s+/g, ' '), file: readFileSync(join(folder, 'adv', 'zoo.cfg'), 'latin1') }
}

/** Release 0.9.0 has written this journal on real servers. It offers three lines with a gain of 73 %. */
test('a search that has offered nio.numWorkerThreads=0 writes that line only under its own name', async () => {
  const { journal } = finishedSearch(11)
  const first = await resumed()
  expect(first.screen).toMatch(/no-nio-workers .*stays unread/)
  expect(first.screen).not.toContain('--accept no-nio-workers')
  const { file, screen } = await resumed('--accept', 'recommended,no-worker-pools')
  expect(file.match(/^\w+\.\w+(Threads|Size)=.*/gm)).toEqual([
    'commitProcessor.numWorkerThreads=0',
    'commitProcessor.maxCommitBatchSize=10',
  ])
  expect(screen).toContain('the gain without that line is unknown')
  expect(file).not.toContain('%')
  const all = await resumed('--accept', 'no-nio-workers')
  expect(all.file).toMatch(/\+73 %[^]*^nio.numWorkerThreads=0/m)
  expect(all.screen).toContain('Warning: This result has nio.numWorkerThreads=0')
  expect(readFileSync(join(folder, 'adv', 'journal.ndjson'), 'utf8')).toBe(journal)
})

/** Release 0.8.0 has written this journal from invented trials, in which the read batch gains 30 %. */
describe('a search that has made the read batch', () => {
  test('writes it only with consent to that offer', async () => {
    const { journal } = finishedSearch(10)
    expect((await zktune('report', join(folder, 'adv'))).stdout).toMatch(
      /Warning: This result has\s+commitProcessor.maxReadBatchSize/,
    )
    const { screen, file } = await resumed('--accept', 'recommended,search-result,no-worker-pools')
    expect(screen).toMatch(/commit-batches[: ].*misses an acknowledged write/)
    expect(file.match(/^.*numWorkerThreads=0$/gm)).toEqual(['commitProcessor.numWorkerThreads=0'])
    expect(file + (await resumed()).file).not.toContain('maxReadBatchSize')
    expect((await resumed('--accept', 'commit-batches')).file).toContain('maxReadBatchSize=10')
    expect(readFileSync(join(folder, 'adv', 'journal.ndjson'), 'utf8')).toBe(journal)
  })

  test('goes on without it after an interruption, and keeps its trials', async () => {
    const lines = finishedSearch(10).journal.split('\n').slice(0, 12)
    writeFileSync(join(folder, 'adv', 'journal.ndjson'), `${lines.join('\n')}\n`)
    const outcome = { kind: 'measured', metrics: { 'all.opsPerSecond': 10_000 }, steady: true } as const
    vi.spyOn(realTrials, 'ensembleTrials').mockReturnValue(() =>
      Promise.resolve({ outcome, startedAt: new Date().toISOString(), tookMs: 1_000 }),
    )
    const none = { kind: 'not-measured', why: 'it is a test' } as const
    vi.spyOn(measurements, 'runFinalMeasurements').mockResolvedValue({ recovery: none, losses: none, knee: none })
    expect((await resumed()).file).not.toContain('maxReadBatchSize')
    const kept = readFileSync(join(folder, 'adv', 'journal.ndjson'), 'utf8')
    for (const line of lines.slice(1)) expect(kept).toContain(readRecord(JSON.parse(line))?.startedAt)
  })
})

/** Release 0.10.0 has written these journals on real servers. */
describe('a search with a journal of version 12', () => {
  test('keeps its result without a trial', async () => {
    const { journal, result } = finishedSearch(12)
    const { stdout, stderr } = await zktune('recommend', '--resume', join(folder, 'adv'), '--json')
    const { verdict, changes, trials } = result
    expect(JSON.parse(stdout), stderr).toMatchObject({ verdict, changes, trials })
    expect(readFileSync(join(folder, 'adv', 'journal.ndjson'), 'utf8')).toBe(journal)
  })

  test('goes on after an interruption, and keeps its trials', async () => {
    const saved = (name: string): string => readFileSync(new URL(`journals/${name}`, import.meta.url), 'utf8')
    writeFileSync(join(folder, 'zoo.cfg'), `${saved('v11.cfg')}maxBatchSize=1\n`)
    const lines = saved('interrupted-v12.ndjson').replaceAll('FOLDER', folder).trim().split('\n')
    const file = join(folder, 'adv', 'journal.ndjson')
    writeFileSync(file, `${lines.join('\n')}\n`)
    const outcome = { kind: 'measured', metrics: { 'all.opsPerSecond': 10_000 }, steady: true } as const
    vi.spyOn(realTrials, 'ensembleTrials').mockReturnValue(() =>
      Promise.resolve({ outcome, startedAt: new Date().toISOString(), tookMs: 1_000 }),
    )
    const none = { kind: 'not-measured', why: 'it is a test' } as const
    vi.spyOn(measurements, 'runFinalMeasurements').mockResolvedValue({ recovery: none, losses: none, knee: none })
    await resumed()
    const startsIn = (all: string[]) => all.flatMap((line) => readRecord(JSON.parse(line))?.startedAt ?? [])
    expect(startsIn(lines)).toHaveLength(5)
    expect(startsIn(readFileSync(file, 'utf8').trim().split('\n'))).toEqual(expect.arrayContaining(startsIn(lines)))
  })
})
