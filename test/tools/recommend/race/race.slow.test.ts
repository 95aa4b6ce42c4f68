import { describe, expect, test } from 'vitest'
import { outlookOf } from '../../../../src/tools/recommend/decision/outlook/outlook.ts'
import type { TrialRequest } from '../../../../src/tools/recommend/trials/logged-trial.ts'
import { faultsOf } from '../../../cli/schema/published-schema.ts'
import { ruled, NEXT } from '../../../report/recommend/recommendation-example.ts'
import { writtenFiles } from '../../../report/recommend/written-files.ts'
import { ManualDisk } from '../../../support/manual-disk.ts'
import { screenText } from '../recommended.ts'
import { APACHE, NO_WORKERS, raced, racing, type Effects } from './raced.ts'
import { nextSteps } from '../../../../src/report/recommend/screen/next-steps.ts'
import { terminalText } from '../../../../src/report/document/terminal.ts'
import type { RecommendDocument } from '../../../../src/report/recommend/published/published-result.ts'

const HARMLESS = ['preAllocSize=32768', 'globalOutstandingLimit=2000']
const FLUSHES = 'maxBatchSize=5000'
/** One known change without a question, and one with a question. */
const KNOWN = { cause: 'disk-syncs', effects: { [FLUSHES]: [1.3], [NO_WORKERS]: [1.6] }, noise: 0 } as const
const WORKER_LINES = ['commitProcessor.maxCommitBatchSize=10', NO_WORKERS]

describe('a value of the user', () => {
  test('that harms only the latency is removed, and the answer opens with that gain', async () => {
    const { made, screen, json } = await raced(['flushDelay=20', 'maxWriteQueuePollTime=9'], {
      effects: { 'flushDelay=20': [1, 0.2] },
      noise: 0,
    })
    expect(made).toEqual(['remove flushDelay', 'remove maxWriteQueuePollTime'])
    expect(screen).toMatch(
      /^Remove flushDelay and maxWriteQueuePollTime from zoo.cfg: a write takes 80 % less time on the test servers\..* write p50 at 200 ops\/s 15.0 ms 3.00 ms/,
    )
    expect(screen).toMatch(
      /change write at 200\/s throughput advice -+ remove flushDelay=20 -80 % (same|unclear) included/,
    )
    expect(screen).toContain(
      'remove flushDelay, remove maxWriteQueuePollTime: Measured: write p50 3.00 instead of 15.0 ms at 200 ops/s (-80 %, 95 % interval',
    )
    expect(json.verdict).toMatchObject({ kind: 'better', gain: { ratio: expect.closeTo(1) as unknown } })
    expect(faultsOf(JSON.parse(JSON.stringify(json)), 'RecommendDocument')).toEqual([])
  })

  test.each([1, 2, 3, 4, 5])('stays beside harmful ones if it is harmless, with seed %i', async (seed) => {
    const effects = { 'maxBatchSize=20': [0.3], 'snapCount=5000': [0.4] } as const
    const { made } = await raced([...Object.keys(effects), ...HARMLESS], { effects, noise: 0.04, seed })
    expect(made).toEqual(['remove maxBatchSize', 'remove snapCount', 'snapshotSizeFactor=-1'])
  })

  test('gets its row after few trials if it is harmless', async () => {
    const { screen, json } = await raced(HARMLESS, {})
    expect(screen).toMatch(/remove globalOutstandingLimit=2000 same (same|unclear) not recommended/)
    const tried = json.rows.flatMap(({ candidate, pairs }) => (pairs.length > 0 ? Object.keys(candidate.settings) : []))
    expect([json.ending.kind, [...new Set(tried)], json.trials <= 25]).toEqual([
      'fine',
      ['preAllocSize', 'globalOutstandingLimit'],
      true,
    ])
  })

  test('is removed although a helpful one hides its harm', async () => {
    const effects = { 'maxBatchSize=20': [0.5], 'flushDelay=2': [2] } as const
    const { made, screen } = await raced(Object.keys(effects), { effects })
    expect(made).toEqual(['remove maxBatchSize'])
    expect(screen).toMatch(/remove flushDelay=2 \w+ -50 % not recommended/)
  })

  test.each([
    ['a tighter one', 0.3, ['default-globaloutstandinglimit', 'default-maxbatchsize', 'outstanding-limit-extreme']],
    // The first offer has both lines. Lint recommends the removal of one of them without trials.
    ['an equal one', 0.1, ['default-maxbatchsize', 'outstanding-limit-extreme']],
  ])('is offered although %s of the limits hides its harm', async (_, factor, names) => {
    const limits = { 'globalOutstandingLimit=2': [0.1], 'maxBatchSize=2': [factor] } as const
    const effects = (_: unknown, lines: readonly string[]): Effects =>
      Object.fromEntries(
        Object.entries(limits)
          .filter(([line]) => lines.includes(line))
          .slice(0, 1),
      )
    const { made, offered } = await raced(Object.keys(limits), { effects })
    expect([made, offered]).toEqual([[], names])
    const accepted = await raced(Object.keys(limits), { effects }, { accept: offered })
    expect(accepted.made).toEqual(['remove globalOutstandingLimit', 'remove maxBatchSize'])
  })

  test('that no trial reaches is calculated, and gets no pairs', async () => {
    const { json, screen, page } = await raced(['snapCount=3000000', 'preAllocSize=131072'], {})
    expect(json.trials).toBe(2)
    expect(screen).toMatch(
      /^Set snapshotSizeFactor=-1: .*No change was tried.* remove snapCount=3000000 calculated not recommended/,
    )
    expect(page).toContain('a snapshot needs at least 1,500,000 writes, which no trial reaches')
  })

  test('never goes with a harmful one, also with the smallest budget', async () => {
    const effects = { 'maxBatchSize=100': [0.4], 'preAllocSize=32768': [1.2] } as const
    const own = ['snapCount=50000', 'globalOutstandingLimit=500', ...Object.keys(effects)]
    expect((await raced(own, { effects }, { budget: '20' })).made).toEqual(['remove maxBatchSize'])
  })

  test('is removed although its first trials were lucky', async () => {
    let count = 0
    const { made } = await raced(['maxBatchSize=20'], {
      effects: () => ({ 'maxBatchSize=20': [count++ < 3 ? 0.96 : 0.7] }),
    })
    expect(made).toEqual(['remove maxBatchSize'])
  })

  test.each([
    [5, 0.8, 'optional'],
    [1.15, 1, 'included'],
    [5, 0.5, 'optional'],
    [1.6, 0.8, 'optional'],
    [0.8, 5, 'included'],
    [0.5, 5, 'optional'],
  ])('whose default has x%d at full and x%d at ordinary load is: %s', async (full, ordinary, advice) => {
    const { screen, made } = await raced(['maxBatchSize=20'], { effects: { 'maxBatchSize=1000': [full, ordinary] } })
    expect(screen).toMatch(new RegExp(`remove maxBatchSize=20 .{9,16} ${advice}`))
    expect([made.length, screen.includes('Is the gain worth that cost?')]).toEqual(
      advice === 'included' ? [1, false] : [0, true],
    )
  })

  test('stays if trials fail without it', async () => {
    const { made, screen } = await raced(['maxBatchSize=20', 'snapCount=5000'], {
      effects: (_, lines) => (lines.includes('snapCount=5000') ? { 'maxBatchSize=20': [0.5] } : 'fails'),
    })
    expect(made).toEqual(['remove maxBatchSize'])
    expect(screen).toContain('remove snapCount=5000 - - not recommended remove snapCount=5000: a trial with it failed')
  })

  test('for threads loses its line after consent, and gets no number of the test machine', async () => {
    const effects = { 'commitProcessor.numWorkerThreads=256': [0.5] } as const
    const { made, offered } = await raced(Object.keys(effects), { effects }, APACHE)
    expect([made, offered[0]]).toEqual([[], 'default-commitprocessor.numworkerthreads'])
    const accepted = await raced(Object.keys(effects), { effects }, { ...APACHE, accept: offered.slice(0, 1) })
    expect(accepted.made).toEqual(['remove commitProcessor.numWorkerThreads'])
  })

  test('that the built-in engine ignores is named', async () => {
    expect((await raced(['nio.numWorkerThreads=256'], {})).screen).toContain(
      'remove nio.numWorkerThreads=256 needs Apache',
    )
  })
})

test('a repair gets its cost, and all other trials have it', async () => {
  const unsynced: string[] = []
  const { screen, made, json } = await raced(['forceSync=no', 'snapCount=50000'], {
    noise: 0,
    effects: ({ configuration }, lines) => {
      if (lines.includes('forceSync=no')) unsynced.push(configuration.get('snapCount') ?? '')
      return { 'forceSync=no': [1.25, 3] }
    },
  })
  expect(screen).toMatch(
    /remove forceSync=no \+200 % -20 % needs --accept .* today with --accept -+ throughput 12,500 ops\/s 10,000 ops\/s/,
  )
  expect([made, json.predictions, new Set(unsynced)]).toEqual([[], [], new Set(['50000'])])
})

describe('a known change', () => {
  test('is made, or offered if it has a question', async () => {
    const { made, offered, screen, json } = await raced([], KNOWN, APACHE)
    expect([made, offered]).toEqual([[FLUSHES], ['no-worker-pools']])
    expect(screen).toContain('no commit workers same +60 % optional maxBatchSize=5000 same +30 % included')
    expect(screen).toMatch(/Measured on 2 shared cores: .* Can your clients wait for it\?/)
    const { before = NaN, after = NaN } =
      json.rows.find(({ candidate }) => candidate.name === offered[0])?.effects[0] ?? {}
    expect(after / before).toBeCloseTo(1.6)
  })

  test('is confirmed by its first pairs', async () => {
    const { offered, json } = await raced([], { effects: KNOWN.effects }, APACHE)
    expect([offered, json.trials <= 15]).toEqual([['no-worker-pools'], true])
  })

  test('is found although one of its first three pairs is a loss', async () => {
    const first = [1.2, 0.75, 1.2]
    const effects = ({ check }: TrialRequest, lines: readonly string[]): Effects =>
      check?.load === 'objective' && lines.includes(NO_WORKERS) ? { [NO_WORKERS]: [first.shift() ?? 1.3] } : {}
    expect((await raced([], { effects }, APACHE)).offered).toEqual(['no-worker-pools'])
  })

  test('is found beside a harmful one', async () => {
    const effects = { [NO_WORKERS]: [1.3], 'learner.asyncSending=true': [0.74] } as const
    expect((await raced([], { effects, cause: 'round-trips' }, APACHE)).offered).toEqual(['no-worker-pools'])
  })

  test('is offered with a possible cost if one slow pair leaves the latency unclear', async () => {
    const first = [0.3]
    const effects = ({ check }: TrialRequest, lines: readonly string[]): Effects =>
      lines.includes(FLUSHES) ? { [FLUSHES]: [1.3, check?.load === 'ordinary' ? (first.shift() ?? 1) : 1] } : {}
    expect((await raced([], { ...KNOWN, effects }, APACHE)).screen).toMatch(
      /5000 unclear \+\d+ % optional .* The cost: perhaps write p50/,
    )
  })

  test('is made for a gain in latency alone', async () => {
    const { made, file } = await raced([], { ...KNOWN, effects: { [FLUSHES]: [1, 1.5] } }, APACHE)
    expect(made).toEqual([FLUSHES])
    expect(file).toContain('changed the write p50 by -33 %')
  })

  test('is measured together with a later change once it is accepted, and the prediction has both gains', async () => {
    const disk = new ManualDisk()
    await raced([], { ...KNOWN, disk }, APACHE)
    const { made, screen } = await raced([], { ...KNOWN, disk }, { ...APACHE, accept: ['no-worker-pools'] })
    expect(made).toEqual([...WORKER_LINES, FLUSHES].sort())
    expect(screen).toMatch(
      /^Make the 2 changes below to zoo.cfg: .* 108 % more requests.* throughput 10,000 ops\/s 20,800 ops/,
    )
  })

  test('gets no trial on the built-in engine, which says that first', async () => {
    const { json, screen, recommendation } = await raced([], {})
    expect(json.trials).toBe(2)
    expect(screen).toMatch(/^No change was tried.*These changes can speed up Apache ZooKeeper: no commit workers\./)
    const next = { ...NEXT, onApache: 'zktune recommend --engine apache', hasApache: false }
    const { first } = nextSteps(recommendation, { folder: 'advice', config: 'advice/zoo.cfg' }, null, next, null)
    expect(terminalText(first, { hasColour: false, hasUnicode: false, columns: 80 })).toContain(
      'Next: zktune install 3.9\nThen: zktune recommend --engine apache',
    )
  })

  test("runs only for its bottleneck, and also against the user's value", async () => {
    expect((await raced([], { effects: KNOWN.effects }, APACHE)).made).toEqual([])
    expect((await raced(['maxBatchSize=900'], KNOWN, APACHE)).made).toEqual([FLUSHES])
    const own = ['commitProcessor.maxCommitBatchSize=2']
    expect((await raced(own, { effects: KNOWN.effects }, { ...APACHE, accept: ['no-worker-pools'] })).made).toEqual(
      WORKER_LINES,
    )
  })

  test('replaces the default that has replaced a harmful value', async () => {
    const { made, screen } = await raced(
      ['maxBatchSize=2'],
      { ...KNOWN, effects: { 'maxBatchSize=2': [0.5], [FLUSHES]: [1.3] } },
      APACHE,
    )
    expect(made).toEqual([FLUSHES])
    expect(screen).toMatch(/^(Remove|Set) [^:]+ zoo.cfg: .* 160 % more requests.* throughput 5,000 ops\/s 13,000/)
  })

  test('has a report of at most 480 words above its appendix, with a dot for each pair', async () => {
    const { page, recommendation } = await raced([], { ...KNOWN, gcShare: 0.01 }, APACHE)
    const [first = ''] = page.split('<details>')
    expect(first.split(/[\s|]+/).filter((word) => !/^-+:?$/.test(word)).length).toBeLessThanOrEqual(480)
    expect(first).toMatch(
      /\+30 % \(95 % interval.*Change: `maxBatchSize=5000`.*Why: More writes share.*Cost: .*roll back.*only near full load.*## Conditions.*## Optional changes/s,
    )
    expect(page.match(/13,000/g)).toHaveLength(1)
    expect(writtenFiles(recommendation, null).get('report.html')).toContain('Pair 3: +30 %')
  })

  test('with a question is an offer beside the changes that are made', async () => {
    const effects = { 'commitProcessor.numWorkerThreads=0': [2], 'maxBatchSize=20': [0.5] } as const
    const { made, offered, json } = await raced(['maxBatchSize=20'], { effects }, { engine: 'apache' })
    expect(made).toContain('remove maxBatchSize')
    expect(offered).toEqual(['no-worker-pools'])
    const row = json.rows.find(({ candidate }) => candidate.name === 'no-worker-pools')
    expect([row?.outcome, row?.effects[0]?.verdict]).toEqual(['gain', 'better'])
  })
})

describe('the confirmation', () => {
  const ownRow = ({ rows }: RecommendDocument) => rows.find(({ candidate }) => candidate.source === 'own')
  const lucky = (later: number) => ({
    noise: 0,
    effects: ({ purpose }: TrialRequest): Effects => ({ 'maxBatchSize=1000': [purpose === 'validation' ? later : 2] }),
  })

  test('rejects a change whose gain was luck', async () => {
    const { made, json } = await raced(['maxBatchSize=20'], lucky(1))
    expect([made, ownRow(json)?.outcome]).toEqual([[], 'unconfirmed'])
    // The start, two pairs at each load, and the six pairs that a clear lead gets.
    expect(json.trials).toBeLessThanOrEqual(21)
  })

  test('rejects a gain in latency that only its first pairs have', async () => {
    let count = 0
    const effects = ({ check }: TrialRequest, lines: readonly string[]): Effects =>
      check?.load === 'ordinary' && lines.includes('maxBatchSize=1000') && count++ < 3
        ? { 'maxBatchSize=1000': [1, 1.5] }
        : {}
    expect((await raced(['maxBatchSize=20'], { effects, noise: 0 })).made).toEqual([])
  })

  test('turns to the throughput if the lead in latency was luck', async () => {
    const { made, json } = await raced(['maxBatchSize=20'], {
      effects: ({ number }) => ({ 'maxBatchSize=1000': [1.3, number < 10 ? 2.5 : 1] }),
    })
    expect([made, ownRow(json)?.effects[0]?.metric]).toEqual([['remove maxBatchSize'], 'all.opsPerSecond'])
  })

  test('opens the answer with its largest gain, although the selection chose another figure', async () => {
    const { screen } = await raced(['maxBatchSize=20'], {
      noise: 0,
      effects: ({ number }) => ({ 'maxBatchSize=20': [0.2, number < 10 ? 0.02 : 0.7] }),
    })
    expect(screen).toMatch(/^(Remove|Set) [^:]+ zoo.cfg: .* 400 % more requests.* throughput 2,000 ops\/s 10,000/)
  })

  test('of large gains leaves trials for the other values', async () => {
    const effects = { 'maxBatchSize=20': [0.1], 'snapCount=5000': [0.1] } as const
    const { made, screen } = await raced(
      [...Object.keys(effects), 'globalOutstandingLimit=2000'],
      { effects },
      { budget: '50' },
    )
    expect(made).toEqual(['remove maxBatchSize', 'remove snapCount', 'snapshotSizeFactor=-1'])
    expect(screen).toMatch(/globalOutstandingLimit=2000 \w+ \w+ not recommended/)
  })

  test('of two large gains fits a small budget', async () => {
    const effects = { 'maxBatchSize=20': [0.4], 'snapCount=5000': [0.4] } as const
    expect((await raced(Object.keys(effects), { effects, noise: 0.02 }, { budget: '35' })).made).toEqual([
      'remove maxBatchSize',
      'remove snapCount',
      'snapshotSizeFactor=-1',
    ])
  })

  test('gives the figure of the row', async () => {
    expect((await raced(['maxBatchSize=20'], lucky(1.25))).screen).toContain('same +25 % included')
  })

  test('gives a likely gain more than ten pairs', async () => {
    let count = 0
    const { json } = await raced(['maxBatchSize=20'], {
      effects: ({ purpose }, lines) => ({
        'maxBatchSize=20': [
          purpose === 'validation' && lines.includes('maxBatchSize=20') && count++ % 2 === 1 ? 1.03 : 0.5,
        ],
      }),
    })
    expect([json.verdict.kind, (ownRow(json)?.effects[0]?.pairs ?? 0) > 10]).toEqual(['better', true])
  })
})

describe('with noise', () => {
  test('the screen says which gain it can hide', async () => {
    const swings = [1.3, 0.7, 1]
    const effects = ({ purpose }: TrialRequest, lines: readonly string[]): Effects =>
      purpose === 'screening' && lines.includes('snapCount=50000') ? { 'snapCount=50000': [swings.shift() ?? 1] } : {}
    expect((await raced(['snapCount=50000'], { effects })).screen).toMatch(
      /The noise can hide a gain in throughput of up to \d+ %/,
    )
  })
})

test('the smallest budget confirms a clear gain, and names the candidates without a trial', async () => {
  const { made, json, screen } = await raced(
    ['maxBatchSize=2', ...HARMLESS],
    { effects: { 'maxBatchSize=2': [0.1] } },
    { budget: '20' },
  )
  expect([made, json.trials <= 20, json.ending?.unfinished]).toEqual([['remove maxBatchSize'], true, ['search']])
  expect(screen).toContain('remove globalOutstandingLimit=2000 - - not measured')
})

test('a file that fails goes to the wide search', async () => {
  const { json } = await raced(
    ['maxBatchSize=2'],
    { effects: (_, lines) => (lines.includes('maxBatchSize=2') ? 'fails' : {}) },
    { budget: '20' },
  )
  expect([json.verdict.kind, json.hasWideSearch]).toEqual(['start-fails', true])
})

test.each([4, 11])('a race that is killed in trial %i resumes with the same changes and figures', async (diesIn) => {
  const run = await racing(['maxBatchSize=20', ...HARMLESS])
  const servers = { effects: { 'maxBatchSize=20': [0.5] }, noise: 0 } as const
  const disk = new ManualDisk()
  await expect(run({ ...servers, disk, diesIn })).rejects.toThrow('killed')
  expect((await run({ ...servers, disk })).json.rows).toEqual((await run(servers)).json.rows)
})

test.each([
  ['clientPort', '2181', 'Today'],
  ['4lw.commands.whitelist', 'srvr', 'Today'],
  ['forceSync', 'yes', 'Before the changes'],
])('the screen has a measured speed beside an untested %s', async (key, to, lead) => {
  const changed = { ...(await raced([], { noise: 0 })).recommendation, proposals: [ruled(key, to, 'a repair')] }
  expect(screenText({ ...changed, outlook: outlookOf(changed, null) })).toContain(
    `${lead}, the test servers handle 10,000 ops/s with 256 requests in flight`,
  )
})

test('the files for containers have a release without data loss, and not the cores of the test machine', async () => {
  const { recommendation } = await raced([], {})
  const files = writtenFiles({ ...recommendation, host: { ...recommendation.host, cores: 64 } }, null)
  const texts = [...files]
    .flatMap(([name, text]) => (name.endsWith('.yaml') && name.includes('/') ? text : []))
    .join('')
  expect(texts.match(/(?<=image: zookeeper:|productVersion: "?)[\d.]+/g)?.filter((each) => each !== '3.9.7')).toEqual(
    [],
  )
  expect(texts).toMatch(/Choose cpu.max[^]*max: "2"/)
})
