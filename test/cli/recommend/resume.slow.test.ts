import { createHash } from 'node:crypto'
import { appendFileSync, cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import * as assets from '../../../src/library/call/page-assets.ts'
import * as realTrials from '../../../src/tools/recommend/trials/ensemble-trials.ts'
import * as rehearsal from '../../../src/tools/recommend/run/rehearse-recommendation.ts'
import type { RecommendDocument } from '../../../src/report/recommend/published/published-result.ts'
import { zktuneInFull as zktune } from '../zktune.ts'
import { damageAt } from '../../../src/cli/runs/damaged-result.ts'
import { JOURNAL_VERSION } from '../../../src/library/recommend/recommend-session.ts'
import type { SavedTrials } from '../../../src/report/recommend/published/upgrade/version-1.ts'
import { faultsOf } from '../schema/published-schema.ts'
import { temporaryFolder } from '../../support/temporary-folder.ts'
import { simulatePairs } from './simulated-pairs.ts'

/** A search that zktune 0.1.0 began, with its starting file; FOLDER stands for the working directory. */
const JOURNAL = fileURLToPath(new URL('journals/0.1.0.ndjson', import.meta.url))
const START = fileURLToPath(new URL('journals/0.1.0.cfg', import.meta.url))

let folder: string
beforeEach(() => {
  folder = temporaryFolder('resume-test')
  cpSync(START, join(folder, 'zoo.cfg'))
  mkdirSync(join(folder, 'adv'))
  writeFileSync(join(folder, 'adv', 'journal.ndjson'), readFileSync(JOURNAL, 'utf8').replaceAll('FOLDER', folder))
  // The script of the report page exists only after a build.
  vi.spyOn(assets, 'pageAssets').mockReturnValue({ script: '', style: '', scriptHash: '', styleHash: '' })
})
afterEach(() => {
  vi.restoreAllMocks()
})

const VERSIONS = ['v1', 'v2', 'v3', 'v4', 'v5', 'v6', 'v7', 'v8', 'v10', 'v11', 'v12', 'v13', '0.11.0', 'v14', 'v15']
const STARTS: Readonly<Record<string, string>> = {
  v1: '0.1.0',
  v2: '0.1.0',
  v3: 'v3',
  v10: 'v10',
  v11: 'v11',
  v12: 'v12',
}

const journalFile = (): string => join(folder, 'adv', 'journal.ndjson')
const fileIn = (name: string): string => readFileSync(join(folder, 'adv', name), 'latin1')

function stored(name: string): string {
  return readFileSync(new URL(`journals/${name}`, import.meta.url), 'utf8').replaceAll('FOLDER', folder)
}

function entriesIn(journal: string): readonly Record<string, unknown>[] {
  return journal
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as Record<string, unknown>)
}

/** Puts the files of a search into the folder, as the release with this version of the journal has written them. */
function finishedSearch(version: string) {
  const journal = stored(`finished-${version}.ndjson`)
  const result = stored(`finished-${version}.json`)
  writeFileSync(join(folder, 'zoo.cfg'), stored(`${STARTS[version] ?? 'v4'}.cfg`))
  writeFileSync(journalFile(), journal)
  writeFileSync(join(folder, 'adv', 'result.json'), result)
  return { journal, result: JSON.parse(result) as SavedTrials }
}

/** Resumes the search on servers that have the same speed with all settings. */
async function resumed(...words: string[]) {
  const outcome = { kind: 'measured', metrics: { 'all.opsPerSecond': 1_000 }, steady: true } as const
  const run = vi.fn(() => Promise.resolve({ outcome, startedAt: new Date().toISOString(), tookMs: 1_000 }))
  simulatePairs()
  vi.spyOn(realTrials, 'ensembleTrials').mockReturnValue(run)
  vi.spyOn(rehearsal, 'rehearseRecommendation').mockImplementation((found) => Promise.resolve(found))
  const { code, stdout, stderr } = await zktune('recommend', '--resume', join(folder, 'adv'), ...words)
  expect(code, stderr).toBe(0)
  const json = JSON.parse(fileIn('result.json')) as RecommendDocument
  return { screen: `${stderr} ${stdout}`.replaceAll(/\s+/g, ' '), json, ran: run.mock.calls.length }
}

describe.each(VERSIONS)('a finished search of %s', (version) => {
  test('is reported as it was decided, and with all its fields', async () => {
    const { schemaVersion, outlook, ...fields } = finishedSearch(version).result
    const shown = await zktune('report', join(folder, 'adv'), '--verbose')
    const page = await zktune('report', join(folder, 'adv'), '--markdown')
    expect(page.stdout, page.stderr).toContain(`- ${fields.trials} trials`)
    expect(shown.stdout + page.stdout).not.toMatch(/NaN|undefined/)
    for (const { key } of fields.differences ?? fields.derived) expect(page.stdout).toContain(key)
    const json = JSON.parse((await zktune('report', join(folder, 'adv'), '--json')).stdout) as RecommendDocument
    expect([schemaVersion, json.schemaVersion]).toEqual([['v14', 'v15'].includes(version) ? 2 : 1, 2])
    expect(json).toMatchObject(fields)
    expect(json.outlookWithAccept ?? json.outlook).toMatchObject(fields.outlookWithAccept ?? outlook ?? {})
    // Release 0.2.0 saved its offers of sizes without their evidence.
    expect(damageAt(join(folder, 'adv'))?.what ?? '').toMatch(version === 'v4' ? /"quick\.offers/ : /^$/)
  })

  test('keeps its trials in the journal and the report, and new trials decide', async () => {
    const saved = entriesIn(finishedSearch(version).journal)
    const trials = saved.filter(({ kind }) => kind === 'trial')
    const first = await resumed()
    expect(first.screen).toContain('Its trials stay in the journal and the report, but new trials decide.')
    expect(fileIn('RECOMMENDATION.md')).toContain(
      `The report also lists ${trials.length} trials of an earlier release.`,
    )
    expect([first.json.verdict.kind, first.json.trials]).toEqual(['already-fine', first.ran])
    expect(first.ran).toBeGreaterThan(0)
    expect(faultsOf(first.json, 'RecommendDocument')).toEqual([])
    expect(first.json.earlierTrials?.map(({ metrics }) => metrics)).toEqual(
      trials.map((trial) => (trial['outcome'] as { metrics: object | null }).metrics ?? {}),
    )
    expect(fileIn('RECOMMENDATION.md')).toMatch(/Trials of an earlier release[^]*\| 1 \| .* ops\/s/)
    const kept = entriesIn(readFileSync(journalFile(), 'utf8'))
    for (const entry of saved) {
      const { kind, startedAt, outcome } = entry
      const upgraded =
        kind === 'trial' ? { kind: 'earlier-trial', startedAt, outcome } : { kind: 'earlier-entry', entry }
      expect(kept).toContainEqual(expect.objectContaining(upgraded))
    }
    expect(await resumed()).toMatchObject({ ran: 0, json: first.json })
  })
})

test('new servers of 0.13.0 are reported with their table, and resume with the lines for speed', async () => {
  finishedSearch('new-v14')
  const { stdout } = await zktune('report', join(folder, 'adv'))
  expect(stdout).toMatch(/^recommended +12\.6 ms\* .* 0\.913 ms +survives 1 failure$/m)
  const { json } = await resumed()
  expect(json.designTable?.alternatives).toHaveLength(2)
  expect(fileIn('zoo.cfg')).toMatch(/^commitProcessor\.numWorkerThreads=0$/m)
  expect(entriesIn(readFileSync(journalFile(), 'utf8')).map(({ kind }) => kind)).toContain('earlier-entry')
})

test.each([
  ['0.1.0.ndjson', '0.1.0.cfg', '', 2],
  ['interrupted-v12.ndjson', 'v11.cfg', 'maxBatchSize=1\n', 5],
])('the interrupted search %s keeps its trials, also with a larger budget', async (name, start, line, count) => {
  writeFileSync(join(folder, 'zoo.cfg'), stored(start) + line)
  writeFileSync(journalFile(), stored(name))
  const first = await resumed()
  const larger = await resumed('--budget', '40')
  expect([first.json.earlierTrials?.length, larger.json.earlierTrials?.length]).toEqual([count, count])
  expect(larger.ran).toBeLessThan(larger.json.trials)
})

test('the earlier result keeps its report until the new trials have ended', async () => {
  finishedSearch('v4')
  const before = await zktune('report', join(folder, 'adv'), '--verbose')
  await resumed()
  writeFileSync(join(folder, 'adv', 'result.json'), stored('finished-v4.json'))
  expect((await zktune('report', join(folder, 'adv'), '--verbose')).stdout).toBe(before.stdout)
})

test('a search of zktune 0.1.0 gets the plan of a new search, and --print-config changes no file', async () => {
  const { stdout } = await zktune('recommend', '--resume', join(folder, 'adv'), '--print-config')
  expect(stdout).toMatch(/\nvoters +1 [^]*\nlog +own folder[^]*\nwarm-up +0\.5 s /)
  expect(readFileSync(journalFile(), 'utf8')).toBe(stored('0.1.0.ndjson'))
})

test('a new search on Apache ZooKeeper warms up until the servers are steady, and can vary the collector', async () => {
  const flags = ['--config', join(folder, 'zoo.cfg'), '--engine', 'apache', '--print-config']
  const { stdout } = await zktune('recommend', ...flags)
  expect(stdout).toMatch(/\nwarm-up +until the servers are[^]*?2\.0\s+to\s+60\.0\s+s/)
  const asked = await zktune('recommend', ...flags, '--knobs', 'jvm.collector')
  expect(asked.stdout.split('\nNot searched')[0]).toMatch(/\njvm\.collector +\w+ +\w+, Parallel\n/)
})

test('an offer of zktune 0.2.0 can be accepted', async () => {
  finishedSearch('v4')
  expect((await resumed('--accept', 'purge')).screen).toContain('Only new trials decided this advice.')
  expect(fileIn('zoo.cfg')).toMatch(/^autopurge.purgeInterval=1$/m)
})

test('files of a release that kept no record of them move to kept/', async () => {
  finishedSearch('v1')
  const names = ['kubernetes/pravega.yaml', 'plan/stage-9/zoo.cfg']
  for (const name of names) {
    mkdirSync(join(folder, 'adv', name, '..'), { recursive: true })
    writeFileSync(join(folder, 'adv', name), name)
  }
  await resumed()
  for (const name of names)
    expect([existsSync(join(folder, 'adv', name)), fileIn(`kept/${name}`)]).toEqual([false, name])
})

test.each([
  ['v10', 'commit-batches', 'commitProcessor.maxReadBatchSize'],
  ['v11', 'no-nio-workers', 'nio.numWorkerThreads'],
])('a search of %s that has accepted %s does not write the harmful line again', async (version, name, key) => {
  writeFileSync(journalFile(), finishedSearch(version).journal.replace('"flags":{', `"flags":{"accept":["${name}"],`))
  expect((await resumed()).screen).toContain(`--accept ${name} has no effect`)
  expect(fileIn('zoo.cfg')).not.toContain(key)
})

test('the report of a result with a harmful line warns of it', async () => {
  finishedSearch('v10')
  expect((await zktune('report', join(folder, 'adv'))).stdout).toMatch(
    /Warning: This result has\s+commitProcessor.maxReadBatchSize/,
  )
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

test.each([
  [1, 'schemaVersion', { schemaVersion: 999 }],
  [1, 'flags.budget', { flags: { budget: 20 } }],
  [1, 'host.cores', { schemaVersion: JOURNAL_VERSION, host: {} }],
  [2, 'configuration', { configuration: null }],
  [2, 'outcome.metrics', { outcome: { kind: 'measured' } }],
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

test('names the line of a damaged measurement', async () => {
  await resumed()
  const damaged = { kind: 'measurement', name: 'calibration', outcome: { kind: 'measured', value: 5 } }
  const line = entriesIn(readFileSync(journalFile(), 'utf8')).length + 1
  appendFileSync(journalFile(), `${JSON.stringify(damaged)}\n`)
  const { stderr } = await zktune('recommend', '--resume', join(folder, 'adv'))
  expect(stderr.replaceAll(/\s+/g, ' ')).toMatch(new RegExp(`journal.ndjson:${line}: .* "outcome.value" is missing`))
})
