import { describe, expect, test } from 'vitest'
import { RealDisk } from '../../../src/base/io/real-disk.ts'
import { Secret } from '../../../src/base/kernel/secret.ts'
import { ALL_KNOWN } from '../../../src/config/catalogue/knowledge.ts'
import type { Figures, Production } from '../../../src/config/production/production.ts'
import { ProfileLibrary } from '../../../src/plan/profiles/library.ts'
import { COPY_PARTS, type CopyCheck } from '../../../src/plan/workload/load/copy-check.ts'
import { planOf } from '../../../src/plan/assembly/plan-of.ts'
import { measuredCost } from '../../../src/harness/measure/costs/cost-metrics.ts'
import { IN_SERVER } from '../../../src/harness/measure/result/metric.ts'
import { terminalText } from '../../../src/report/document/terminal.ts'
import { TIME_OVER } from '../../../src/tools/recommend/facts/budget.ts'
import { fittingChanges } from '../../../src/tools/recommend/candidates/fitting-changes.ts'
import { listedChanges } from '../../../src/tools/recommend/decision/proposal.ts'
import type { RehearsedChanges } from '../../../src/tools/recommend/decision/recommendation.ts'
import { searchSpaceOf } from '../../../src/tools/recommend/space/search-space.ts'
import type { TrialCheck, TrialOutcome } from '../../../src/tools/recommend/trials/logged-trial.ts'
import { describedRecommendation } from '../../report/recommend/recommendation-example.ts'
import { recommended, shortScreenText } from './recommended.ts'
import { DEFAULT_SPACE_OPTIONS } from './space/default-options.ts'
import { shippedProfiles } from '../../plan/shipped-profiles.ts'
import { temporaryFolder } from '../../support/temporary-folder.ts'
import { questionText, reasonText } from '../../../src/report/recommend/proposal-text.ts'

const parent = temporaryFolder('positions-test')

const SERVERS = [1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888\n`).join('')
const FILE = `tickTime=2000\ninitLimit=30\nsyncLimit=5\nautopurge.purgeInterval=1\n${SERVERS}`
const QUIET = {
  znodes: 2_000,
  dataBytes: 4e5,
  watches: 10,
  connections: 9,
  writesPerSecond: 5,
  transactionBytes: 300,
  sessionTimeoutMs: 30_000,
}
const BUSY = { ...QUIET, znodes: 300_000, dataBytes: 9e7, writesPerSecond: 800 }
const SHORT_SESSIONS = { ...QUIET, sessionTimeoutMs: 6_000, longestPauseMs: 200, longestSyncMs: 300 }
const PASSED = { verdict: 'passed', reason: '', notRehearsed: [], longestOutageMs: 0 } as const
const DAYS = 14 * 86_400

interface World {
  readonly figures: typeof QUIET & Partial<Figures>
  readonly seconds?: number
  readonly replayMs?: number
  readonly otherShare?: number
  readonly syncMs?: number
  readonly budgetMs?: number
  /** Replaces figures of the trials with the recommended changes. */
  readonly together?: Record<string, number>
  /** The trials with the recommended changes fail after this many. */
  readonly failsAfter?: number
  readonly accepted?: string[]
  readonly rehearsal?: RehearsedChanges
  readonly folder?: string
  /** The budget ends in this test of the recommended changes. */
  readonly endsIn?: string
  /** The trials run on the built-in engine, and the file has no purge. */
  readonly isBuiltin?: boolean
}

/** Servers whose costs follow `snapCount` and `syncLimit`, and which gain from a `flushDelay`. */
function outcomeIn({ figures, replayMs = 0.005, together, otherShare }: World, check?: TrialCheck): TrialOutcome {
  const {
    snapCount = '100000',
    syncLimit = '5',
    flushDelay = '0',
  } = check?.known?.settings ?? check?.alternative?.settings ?? {}
  const snapshot = figures.dataBytes + 76 * figures.znodes
  const transactions = 0.39 * Number(snapCount)
  const costs = [
    measuredCost('snapshot.size', snapshot),
    measuredCost(
      'disk.writtenPerDay',
      86_400 * figures.writesPerSecond * (300 + snapshot / (0.75 * Number(snapCount))),
    ),
    measuredCost('wait.hang', 1_000 + Math.max(2_000 * Number(syncLimit), (2 / 3) * figures.sessionTimeoutMs)),
    measuredCost('expired.crash', 0),
    measuredCost('meanWait.hang', 5_000),
    measuredCost('disk.space', 2 ** 31),
    {
      ...measuredCost('restart.withData', 2_000 + transactions * replayMs),
      log: { transactions, msPerTransaction: replayMs },
    },
    measuredCost('wait.crash', 3_000),
  ]
  const metrics = {
    'all.opsPerSecond': flushDelay === '0' ? 10_000 : 15_000,
    [IN_SERVER.write]: 4_000,
    'stage.rest': 4_000,
    ...Object.fromEntries(costs.map(({ metric, value }) => [metric, value ?? 0])),
    ...(check?.known?.name === 'recommended' ? together : {}),
  }
  const parts = Object.fromEntries(
    COPY_PARTS.map((part) => [part, { production: 1, copy: 1, verdict: 'matches', helps: null }]),
  )
  const time = { production: null, copy: null, verdict: null, helps: null }
  const copy = {
    verdict: 'matches',
    speed: 1,
    figures: { ...parts, readLatencyMs: time, writeLatencyMs: time, cpuUsPerRequest: time },
  } as CopyCheck
  return { kind: 'measured', metrics, costs, copy, steady: true, ...(otherShare !== undefined && { otherShare }) }
}

async function adviceFor(world: World) {
  const { figures, seconds = 2, accepted = [], rehearsal = PASSED, folder = temporaryFolder('run', parent) } = world
  const fact = { basis: 'measured', source: 'zk1:2181', period: { kind: 'interval', seconds, end: null } }
  const facts = Object.entries({ ...figures, ...(world.isBuiltin && { java: '17.0.9' }) }).map(
    ([name, value]) => [name, { ...fact, value }] as const,
  )
  const production: Production = { inputs: ['zk1:2181'], growth: 1, ...Object.fromEntries(facts) }
  const text = world.isBuiltin === true ? FILE.replace(/autopurge.*\n/, '') : FILE
  const server = { file: 'zoo.cfg', knowledge: ALL_KNOWN, text: new Secret(text) }
  const flags = { engine: world.isBuiltin === true ? 'builtin' : 'apache' }
  const library = new ProfileLibrary(shippedProfiles())
  const plan = planOf({ library, profiles: [], config: server, flags, freshSeed: 1, production })
  const candidates = fittingChanges(plan, {
    host: { cores: 2, memoryBytes: 2 ** 34 },
    release: { major: 3, minor: 9 },
    server,
    knobs: null,
    pinned: [],
    syncMs: world.syncMs ?? 0.1,
  })
  const space = searchSpaceOf(plan, { ...DEFAULT_SPACE_OPTIONS, knobs: [] }, 2)
  const budget = { kind: 'time', ms: world.budgetMs ?? 3_600_000 } as const
  const task = {
    plan,
    space,
    server,
    production,
    candidates,
    isRaceOnly: true,
    accepted,
    budget,
    isForProduction: true,
  }
  let { failsAfter = Infinity } = world
  const tried = new Set<string | null | undefined>()
  const { recommendation, ran, sliced } = await recommended(
    new RealDisk(),
    folder,
    (...[, , , check]) => {
      tried.add(check?.known?.name)
      if (check?.known?.name === 'recommended' && failsAfter-- <= 0)
        return { kind: 'failed', why: 'refused', what: 'server 2 ended', metrics: null }
      if (check?.known?.name === 'recommended' && check.known.test === world.endsIn)
        return { kind: 'stopped', what: TIME_OVER, metrics: {}, share: 0 }
      return outcomeIn(world, check)
    },
    task,
    () => Promise.resolve(rehearsal),
  )
  const document = describedRecommendation(recommendation, null, { folder: 'advice', config: null })
  return {
    recommendation,
    ran,
    sliced,
    tried,
    folder,
    screen: terminalText(document, { hasColour: false, hasUnicode: false, columns: 80 }),
    written: Object.fromEntries(listedChanges(recommendation).map(({ key, to }) => [key, Number(to)])),
    on: (name: string) => recommendation.proposals.find((each) => each.name === name),
  }
}

test('says to keep the configuration of a quiet ensemble, and spends no trial on syncLimit', async () => {
  const { screen, on, tried } = await adviceFor({ figures: QUIET })
  expect(screen).toMatch(/^Keep your configuration: your load uses 0\.05 % of the peak/)
  expect(screen).not.toMatch(/is fine|[Nn]o change (to \S+ )?is recommended/)
  expect(on('faster-failover')).toMatchObject({ position: 'not-worth-it', decision: 'offered' })
  expect(tried).toEqual(new Set([null]))
})

test('takes a change that is not worth it by its name, but not as a recommended one', async () => {
  expect((await adviceFor({ figures: QUIET, accepted: ['recommended'] })).written).toEqual({})
  expect((await adviceFor({ figures: QUIET, accepted: ['faster-failover'] })).written).toEqual({ syncLimit: 2 })
})

test('measures the speed in slices, and the costs of all changes together without', async () => {
  const figures = { ...BUSY, readsPerSecond: 5_000 }
  const { sliced, tried } = await adviceFor({ figures, accepted: ['group-commit', 'fewer-snapshots'], syncMs: 5 })
  expect(tried).toContain('recommended')
  expect(sliced.some((check) => check?.alternative?.settings?.['flushDelay'] === '3')).toBe(true)
  expect(sliced.filter((check) => check?.known?.name === 'recommended')).toEqual([])
})

describe('snapCount', () => {
  test('goes into the files, with one figure in headline, table and predictions', async () => {
    const { screen, written, recommendation, on } = await adviceFor({ figures: BUSY, replayMs: 0.006 })
    expect(written).toEqual({ snapCount: 500_000, snapshotSizeFactor: -1 })
    expect(screen).toMatch(/^(Remove|Set) [^:]+ zoo.cfg.*: that\slowers\sthe\sbytes\swritten\sper\sday\sby\s67\s%/)
    expect(screen).toMatch(/^bytes written per day +116 GiB +39 GiB/m)
    expect(screen).toMatch(/^restart time .* cost/m)
    expect(recommendation.predictions).toEqual(recommendation.outlook?.figures)
    expect(on('compressed-snapshots')).toBeUndefined()
  })

  test.each([
    ['latency', /^throughput in use +\S+ % +\S+ %/m],
    ['full', /^throughput in use .*not measured/m],
  ])('says that a latency without a verdict may be noise, without time for the test %s', async (endsIn, row) => {
    const figures = { ...BUSY, readsPerSecond: 200 }
    const { screen } = await adviceFor({ figures, together: { [IN_SERVER.write]: 4_400 }, endsIn })
    expect(screen).toMatch(/^write latency +4\.0 ms +4\.4 ms +may be noise$/m)
    expect(screen).toMatch(row)
  })

  test('waits for consent if its log needs more space on a volume of unknown size', async () => {
    const { on, written } = await adviceFor({ figures: BUSY, together: { 'disk.space': 2 ** 33 } })
    expect([on('fewer-snapshots')?.position, written]).toEqual(['recommended', {}])
    expect(reasonText(on('fewer-snapshots') ?? expect.unreachable())).toContain('space for 8 GiB')
  })

  test('is only an offer if other programs have disturbed the restart, and names them', async () => {
    const { screen, written } = await adviceFor({ figures: BUSY, otherShare: 0.4 })
    expect(written).toEqual({})
    expect(screen.replaceAll(/\s+/g, ' ')).toContain('a restart, other programs used 40 % of the cores. Run again')
  })

  test('needs consent where the replay is slow', async () => {
    const world = { figures: BUSY, replayMs: 0.05 }
    // The election takes 2 s longer, which clients notice.
    expect((await adviceFor(world)).written).toEqual({})
    expect((await adviceFor({ ...world, accepted: ['recommended'] })).written).toEqual({
      snapCount: 500_000,
      snapshotSizeFactor: -1,
    })
  })

  test('shows a longer replay as a cost, also if it is a small part of the restart', async () => {
    expect((await adviceFor({ figures: BUSY, replayMs: 0.002 })).screen).toMatch(/^restart time .* cost/m)
  })

  test.each<[string, Partial<World>, string]>([
    ['few writes', { figures: { ...BUSY, writesPerSecond: 30 } }, 'not-worth-it'],
    ['no gain in the trial', { together: { 'disk.writtenPerDay': 110 * 2 ** 30 } }, 'not-worth-it'],
    ['expired sessions in the trials', { together: { 'expired.crash': 50 } }, 'your-choice'],
    ['a failure in a later pair', { together: { 'wait.hang': 29_000 }, failsAfter: 1 }, 'your-choice'],
    ['no time for the rehearsal', { rehearsal: { ...PASSED, verdict: 'undecided', lackedTime: true } }, 'your-choice'],
    ['a failed rehearsal', { rehearsal: { ...PASSED, verdict: 'failed' } }, 'not-worth-it'],
  ])('stays with %s, also after a later --accept recommended', async (_, own, position) => {
    const { on, written, folder, recommendation } = await adviceFor({ figures: BUSY, ...own })
    expect([on('fewer-snapshots')?.position, written]).toEqual([position, {}])
    expect(recommendation.outlook?.figures.filter(({ effect }) => effect !== 'same')).toEqual([])
    const again = await adviceFor({ figures: own.figures ?? BUSY, folder, accepted: ['recommended'] })
    expect(again.written).toEqual({})
  })
})

test('trials on the built-in engine leave the disk to the formulas for Apache, and mark their own figures', async () => {
  const { screen, recommendation } = await adviceFor({ figures: BUSY, isBuiltin: true })
  expect(screen).toMatch(/^disk space +fills up +\S+ GiB +calculated$/m)
  expect(screen).toMatch(/^throughput in use .*built-in engine$/m)
  const measured = recommendation.outlook?.figures.filter(({ basis }) => basis === 'measured') ?? []
  expect(measured.map(({ metric }) => metric)).toContain('restart.withData')
  expect(measured.filter(({ metric, isOfBuiltin }) => isOfBuiltin !== true || metric.startsWith('disk'))).toEqual([])
})

test('does not scale the latency that a saved record of production has', async () => {
  const { screen, recommendation } = await adviceFor({ figures: { ...BUSY, writeLatencyMs: 12 } })
  expect(screen).not.toMatch(/write latency +12 ms /)
  expect(recommendation.outlook?.figures.filter(({ sources }) => sources.today === 'production')).toEqual([])
})

describe('a lower syncLimit', () => {
  test('has an open question after one reading, which names the stall that causes an election', async () => {
    const { on, written } = await adviceFor({ figures: SHORT_SESSIONS, accepted: ['recommended'] })
    expect([on('faster-failover')?.position, written]).toEqual(['your-choice', {}])
    expect(questionText(on('faster-failover') ?? expect.unreachable())).toContain('shorter than 3 s')
  })

  test('is recommended after two weeks of short pauses, and waits for consent', async () => {
    const world = { figures: SHORT_SESSIONS, seconds: DAYS }
    const { screen, written, folder, recommendation } = await adviceFor(world)
    expect(screen).toMatch(/Not written without --accept[^]*in a hang +11\S* s +5\S* s[^]*Next: .*--accept recommended/)
    expect(written).toEqual({})
    expect(recommendation.predictions).toContainEqual(
      expect.objectContaining({ metric: 'wait.hang', promised: 11_000 }),
    )
    const accepted = await adviceFor({ ...world, folder, accepted: ['recommended'] })
    expect([accepted.written, accepted.ran.trials]).toEqual([{ syncLimit: 2 }, 0])
  })
})

test.each([
  [600, {}],
  [DAYS, { 'jvm.heapMiB': 768 }],
])('with a live heap that was observed for %d s, the recommended changes are %j', async (seconds, changes) => {
  const figures = { ...QUIET, heapBytes: 2 ** 33, liveHeapBytes: 1e8 }
  expect((await adviceFor({ figures, seconds, accepted: ['recommended'] })).written).toEqual(changes)
})

test('does not recommend a smaller heap with which a trial has failed', async () => {
  const figures = { ...QUIET, heapBytes: 2 ** 33, liveHeapBytes: 1e8 }
  const { on, written, screen } = await adviceFor({ figures, seconds: DAYS, accepted: ['recommended'], failsAfter: 0 })
  expect(on('smaller-heap')?.failure).toContain('server 2 ended')
  expect(written).toEqual({})
  expect(screen).toContain('smaller-heap: Untested: a trial failed')
})

test('has each change with its reason in 35 lines of 80 columns when nearly everything needs one', async () => {
  const crowd = { connections: 9_000, openFilesLimit: 1_024, watches: 6e6, watchedPaths: 1e4, heapBytes: 2 ** 28 }
  const figures = { ...SHORT_SESSIONS, ...crowd, znodes: 4e6, dataBytes: 2e9, writesPerSecond: 800 }
  const { recommendation, screen: whole } = await adviceFor({ figures })
  const screen = shortScreenText(recommendation)
  const lines = screen.trimEnd().split('\n')
  expect(lines.length).toBeLessThanOrEqual(35)
  expect(lines.filter((line) => line.length > 80 && !line.includes('zktune '))).toEqual([])
  expect(screen).toMatch(/initLimit=\d+ \(was \d+\): \w/)
  for (const word of ['snapCount=', 'faster-failover', 'more-connections']) expect(whole).toContain(word)
})
