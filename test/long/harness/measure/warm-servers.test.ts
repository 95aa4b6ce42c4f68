import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { compilationMs } from '../../../../src/harness/ensemble/apache/jvm-counters.ts'
import type { BenchResult } from '../../../../src/harness/measure/bench-result.ts'
import { runBench } from '../../../../src/harness/measure/run-bench.ts'
import { WarmEnsemble } from '../../../../src/harness/trial/warm-ensemble.ts'
import { overlaidPlan } from '../../../../src/config/profile/plan-overlay.ts'
import { ProfileLibrary } from '../../../../src/config/profile/library.ts'
import { planOf } from '../../../../src/config/profile/plan-of.ts'
import { shippedProfiles } from '../../../config/profile/shipped-profiles.ts'

/** The Apache ZooKeeper of Debian. */
const HOME = '/usr/share/zookeeper'
const JVM = { 'jvm.collector': 'Serial', 'jvm.gcThreads': '1' } as const

const folder = mkdtempSync(join(tmpdir(), 'warm-servers-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

test('runs that differ only in live settings share warm Apache servers', async () => {
  const flags = { engine: 'apache', zookeeperHome: HOME, dataDir: folder, closed: true, duration: '500ms' }
  const profiles = ['standalone', 'write-heavy'].map((profile) => ({ flag: '--profile' as const, profile }))
  const library = ProfileLibrary.read(shippedProfiles())
  const given = planOf({ library, profiles, config: null, flags, freshSeed: 1 })
  const apache = given.apache === null ? null : { ...given.apache, jvm: JVM }
  const plan = { ...given, apache, warmupMs: 500, warmupLimitMs: 1_500 }
  let pid: number | null = null
  {
    await using servers = new WarmEnsemble()
    const run = async (settings: Readonly<Record<string, string>>, isFresh = false): Promise<BenchResult> =>
      await runBench(overlaidPlan(plan, settings, 'test'), {
        probesDisks: false,
        opens: (own, options) => servers.open(own, options, isFresh),
      })
    const pidOf = ({ boots }: BenchResult): number | null => boots[0]?.servers[0]?.pid ?? null

    const first = await run({})
    pid = pidOf(first)
    expect(compilationMs(pid ?? 0)).toBeGreaterThan(0)
    expect(first.boots[0]?.warmup).toMatchObject({ isSteady: false })
    const compiled = compilationMs(pid ?? 0) ?? 0

    // One sync for each write instead of one for many.
    const slow = await run({ maxBatchSize: '1', flushDelay: '3' })
    expect(pidOf(slow)).toBe(pid)
    const syncsOf = ({ boots }: BenchResult): number => boots[0]?.servers[0]?.syncsPerOperation ?? NaN
    expect(syncsOf(slow)).toBeGreaterThan(2 * syncsOf(first))
    // The thousand znodes of the first run are gone.
    expect(slow.boots[0]?.znodes?.before).toBeLessThan(1_900)
    expect(compilationMs(pid ?? 0)).toBeGreaterThan(compiled)

    const other = await run({ snapCount: '5000' })
    expect(pidOf(other)).not.toBe(pid)
    pid = pidOf(other)
  }
  expect(compilationMs(pid ?? 0)).toBeNull()
  expect(readdirSync(folder)).toEqual([])
})

test('Apache servers get the query for their counters during the warm-up, not only after it', async () => {
  const flags = { engine: 'apache', zookeeperHome: HOME, closed: true, warmup: '2s', duration: '500ms' }
  const profiles = [{ flag: '--profile' as const, profile: 'standalone' }]
  const plan = planOf({ library: ProfileLibrary.read(shippedProfiles()), profiles, config: null, flags, freshSeed: 1 })
  await using servers = new WarmEnsemble()
  await runBench(plan, { probesDisks: false, opens: (own, options) => servers.open(own, options) })
  await using same = await servers.open(plan, {})
  const queries = (await same.logs()).get(1)?.match(/Processing mntr command/g) ?? []
  // One before the measurement, and one after it.
  expect(queries.length).toBeGreaterThan(2)
}, 60_000)
