import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { RealDisk } from '../../../src/base/io/real-disk.ts'
import { publishedTrials } from '../../../src/report/recommend/published/publish.ts'
import { outlookOf } from '../../../src/tools/recommend/outlook.ts'
import { normal } from '../../../src/tools/recommend/search/coded-space.ts'
import { changedKeys, ConfigurationSpace } from '../../../src/tools/recommend/space/configuration-space.ts'
import { fittingCandidates, screeningChanges } from '../../../src/tools/recommend/space/first-tries.ts'
import { searchSpaceOf } from '../../../src/tools/recommend/space/search-space.ts'
import type { LoggedTrial } from '../../../src/tools/recommend/trial-log.ts'
import { faultsOf } from '../../cli/schema/published-schema.ts'
import { ruled } from '../../report/recommend/recommendation-example.ts'
import { recommended, screenText } from './recommended.ts'
import { DEFAULT_SPACE_OPTIONS } from './space/default-options.ts'
import { planWith, tuned, type outcomeOf } from './synthetic.ts'

const PLAN = planWith('')
const KNOBS = searchSpaceOf(PLAN, DEFAULT_SPACE_OPTIONS, 2)
const screening = { changes: screeningChanges(PLAN), fraction: 0.25, trialsMax: 24, isOnBuiltin: true }
const SCREENED = { isGuided: true, trials: 80, screening }
const LIMIT = 'globalOutstandingLimit=5000'

/** @param factors of the throughput, by line of zoo.cfg @param noise of a full trial, as a logarithm */
function servers(factors: Readonly<Record<string, number>>, noise = 0.005): typeof outcomeOf {
  return (configuration, prng, fraction) => {
    const exact = [...configuration].reduce((all, entry) => all * (factors[entry.join('=')] ?? 1), 10_000)
    const rate = exact * Math.exp((noise * normal(prng)) / Math.sqrt(fraction))
    return { kind: 'measured', steady: true, metrics: { 'all.opsPerSecond': rate, 'write.p50': 1e8 / rate } }
  }
}

async function shareWithChange(outcome: typeof outcomeOf, runs: number, text = ''): Promise<number> {
  const space = new ConfigurationSpace(searchSpaceOf(planWith(text), DEFAULT_SPACE_OPTIONS, 2))
  let count = 0
  for (let seed = 1; seed <= runs; seed++) {
    const result = await tuned('', { ...SCREENED, space, outcome, seed })
    if (changedKeys(result.start, result.recommended).length > 0) count++
  }
  return count / runs
}

async function adviceOn(outcome: typeof outcomeOf, accepted: readonly string[] = []) {
  const folder = mkdtempSync(join(tmpdir(), 'zktune-screening-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const budget = { kind: 'trials', count: 80 } as const
  const task = { plan: PLAN, space: KNOBS, isGuided: true, screening: screening.changes, budget, accepted }
  const { recommendation } = await recommended(new RealDisk(), folder, outcome, task)
  return { recommendation, screen: screenText(recommendation), result: publishedTrials(recommendation) }
}

test.each([0.03, 0.15])(
  'keeps a change without effect in at most 5 percent of the runs, with noise of %f',
  async (noise) => {
    expect(await shareWithChange(servers({}, noise), 200)).toBeLessThanOrEqual(0.05)
    expect(await shareWithChange(servers({}, noise), 200, 'maxBatchSize=20\nsnapCount=5000\n')).toBeLessThanOrEqual(
      0.05,
    )
  },
)

test('finds a gain of 30 % in nine of ten runs', async () => {
  expect(await shareWithChange(servers({ [LIMIT]: 1.3 }, 0.03), 50)).toBeGreaterThanOrEqual(0.9)
})

test('gives further pairs only to a change that may gain 10 %', async () => {
  const { guided } = await tuned('', { ...SCREENED, outcome: servers({ [LIMIT]: 1.1 }) })
  expect(guided?.screened).toHaveLength(5)
  expect(guided?.screened?.filter(({ pairs }) => pairs > 2)).toMatchObject([
    { settings: { globalOutstandingLimit: '5000' } },
  ])
})

test('rejects a winner that new pairs do not confirm', async () => {
  const outcome: typeof outcomeOf = (...trial) => servers(trial[2] < 1 ? { [LIMIT]: 2 } : {})(...trial)
  const { verdict, guided } = await tuned('', { ...SCREENED, outcome })
  expect(verdict.kind).toBe('already-fine')
  expect(guided?.screened?.map((row) => row.outcome)).toContain('rejected')
})

test.each([
  [true, ['maxBatchSize']],
  [false, ['maxBatchSize', 'globalOutstandingLimit']],
])('adds no offer to a repair; built-in engine: %s', async (isOnBuiltin, keys) => {
  const outcome = servers({ [LIMIT]: 1.5, 'maxBatchSize=20': 0.3 })
  const result = await tuned('maxBatchSize=20\n', { ...SCREENED, screening: { ...screening, isOnBuiltin }, outcome })
  expect(changedKeys(result.start, result.recommended)).toEqual(keys)
})

test('gives a likely gain more than ten pairs while the budget lasts', async () => {
  let count = 0
  const outcome: typeof outcomeOf = (...trial) => {
    const isStart = trial[0].get('maxBatchSize') === '20'
    return servers({ 'maxBatchSize=20': isStart && count++ % 2 === 0 ? 0.5 : 1.03 }, 0)(...trial)
  }
  const { verdict, records } = await tuned('maxBatchSize=20\n', { ...SCREENED, outcome })
  expect(verdict.kind).toBe('better')
  expect(records.filter(({ purpose }) => purpose === 'validation').length).toBeGreaterThan(20)
})

test('repairs a harmful setting whose first trial was lucky', async () => {
  let count = 0
  const outcome: typeof outcomeOf = (...trial) => servers({ 'maxBatchSize=20': count++ === 0 ? 0.96 : 0.7 })(...trial)
  const { changes } = await tuned('maxBatchSize=20\nsnapCount=5000\n', { ...SCREENED, outcome })
  expect(changes).toMatchObject([{ key: 'maxBatchSize', to: '1000', kind: 'kept' }])
})

test('spends no pairs of a small budget on a default with a slight lead', async () => {
  const outcome = servers({ 'maxBatchSize=20': 0.3, 'snapCount=5000': 0.95 })
  const { records } = await tuned('maxBatchSize=20\nsnapCount=5000\n', { ...SCREENED, trials: 20, outcome })
  expect(records.filter(({ purpose }) => purpose === 'given')).toHaveLength(3)
})

test('a small budget keeps three pairs for a clear gain, after the trials at ordinary load', async () => {
  const slight = ['snapCount=5000', 'preAllocSize=1024', 'globalOutstandingLimit=500']
  const outcome = servers({ 'maxBatchSize=20': 0.1, ...Object.fromEntries(slight.map((line) => [line, 0.8])) })
  const transfer = { plan: { ...PLAN, load: { kind: 'closed' } }, alternatives: [], endsWithFailover: true } as const
  const result = await tuned(['maxBatchSize=20', ...slight].join('\n'), { ...SCREENED, trials: 20, outcome, transfer })
  expect(result.verdict.kind).toBe('better')
  expect(result.records.filter(({ purpose }) => purpose === 'validation').length).toBeGreaterThanOrEqual(6)
})

test('is unfinished if the budget has no room for it', async () => {
  expect((await tuned('', { ...SCREENED, trials: 10 })).guided).toMatchObject({ isFinished: false, screened: [] })
})

test('resumes within a block with the same result', async () => {
  const kept: LoggedTrial[] = []
  await expect(tuned('', { ...SCREENED, kept, dieIn: 10 })).rejects.toThrow('killed')
  expect(await tuned('', { ...SCREENED, known: kept })).toEqual(await tuned('', SCREENED))
})

test('tries the change for the bottleneck first, and replaces no value of the user', () => {
  const space = new ConfigurationSpace(searchSpaceOf(planWith('snapCount=3000000\n'), DEFAULT_SPACE_OPTIONS, 2))
  const changes = fittingCandidates(screening.changes, { cause: 'setting', setting: 'maxBatchSize' }, space)
  expect(changes[0]).toEqual({ maxBatchSize: '5000' })
  expect(changes.filter((change) => 'snapCount' in change)).toEqual([])
})

test('shows each change, the excluded gain and the speed of the files', async () => {
  const { screen, result } = await adviceOn(servers({ [LIMIT]: 1.064, 'flushDelay=3': 0.5 }, 0))
  expect(screen).toContain('flushDelay=3 -50 % (-50 % to -50 %) +100 % no')
  expect(screen).toContain('none gained over 7 %. The latency is at full load.')
  expect(screen).toContain('256 open requests: 10,000 ops/s, write p50 10.0 ms')
  expect(faultsOf(JSON.parse(JSON.stringify(result)), 'RecommendDocument')).toEqual([])
})

test.each([
  ['clientPort', '2181', 'Result at full load'],
  ['4lw.commands.whitelist', 'srvr', 'Result at full load'],
  ['forceSync', 'yes', 'Before the changes, at full load'],
])('shows a measured speed beside an untested %s', async (key, to, words) => {
  const changed = { ...(await adviceOn(servers({}, 0))).recommendation, proposals: [ruled(key, to, 'a repair')] }
  const outlook = outlookOf(changed, null)
  const predictions = outlook.figures.filter(({ isUntested }) => isUntested !== true)
  expect(screenText({ ...changed, outlook, predictions })).toContain(`${words} with 256 open requests: 10,000 ops/s`)
})

test('says that strong noise can hide a gain', async () => {
  expect((await adviceOn(servers({}, 0.15))).screen).toMatch(/the noise can hide one of up to \d+ %/)
})

test('offers a gain of the built-in engine, with the command that checks it on Apache', async () => {
  const outcome = servers({ [LIMIT]: 1.5 })
  const { screen, result } = await adviceOn(outcome)
  expect(result.recommended).toEqual(result.start)
  expect(screen).toMatch(/% offer .* zktune compare .*--engine apache .*--sweep globalOutstandingLimit=5000/)
  expect((await adviceOn(outcome, ['search-result'])).result.recommended).toMatchObject({
    globalOutstandingLimit: '5000',
  })
})

test('shows the confirmed gain of a winner, not its lucky first one', async () => {
  const { screen } = await adviceOn((...trial) => servers({ [LIMIT]: trial[2] < 1 ? 2 : 1.25 }, 0)(...trial))
  expect(screen).toContain(`${LIMIT} +25 % (+25 % to +25 %) -20 % offer`)
})
