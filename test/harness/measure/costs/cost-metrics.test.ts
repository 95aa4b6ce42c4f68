import { describe, expect, test } from 'vitest'
import { stated, UNKNOWN_PRODUCTION } from '../../../../src/config/production/production.ts'
import type { RunPlan } from '../../../../src/plan/model/plan.ts'
import { LatencyHistogram } from '../../../../src/base/stats/latency-histogram.ts'
import {
  COSTS,
  CYCLE_COSTS,
  FORCED_TIMES,
  measuredCost,
  missingCost,
} from '../../../../src/harness/measure/costs/cost-metrics.ts'
import { latencyBetween } from '../../../../src/harness/measure/costs/forced-snapshot.ts'
import { diskCosts } from '../../../../src/harness/measure/costs/loaded-costs.ts'
import { checkCosts, costsForFlag, possibleCosts } from '../../../../src/harness/measure/costs/planned-costs.ts'
import { forFullState } from '../../../../src/harness/measure/costs/scaled-costs.ts'
import { gcPausesOf } from '../../../../src/harness/measure/run/gc-pauses.ts'
import { metricName, parseMetric } from '../../../../src/harness/measure/result/metric.ts'
import { judge, parseRateObjective, parseThreshold } from '../../../../src/harness/measure/result/threshold.ts'
import { RESULT } from '../../../report/bench/bench-example.ts'
import { settingFrom } from '../../../plan/saved-plan.ts'

const MIB = 2 ** 20
const AT_RATE: RunPlan = { ...RESULT.plan, load: { kind: 'open', ratePerSecond: 200, arrivals: 'poisson' } }

describe('names and thresholds', () => {
  test('every cost is found by its name, by its words, and in any letter case', () => {
    for (const { name, words } of COSTS) {
      for (const typed of [name, words, name.toUpperCase()]) expect(metricName(parseMetric(typed, 'test'))).toBe(name)
    }
  })

  test.each([
    ['live-heap < 1.5 GiB', 1_536 * MIB],
    ['memory<512m', 512 * MIB],
    ['disk.space<2GB', 2e9],
    ['outage.hang<8s', 8_000],
    ['snapshot.latency<8ms', 8_000],
    ['snapshot.perDay<24', 24],
    ['meanWait.hang<15s', 15_000],
    ['expired.crash<5%', 5],
    ['expired.hang==0', 0],
  ])('%s has the limit %d', (text, limit) => {
    expect(parseThreshold(text).limit).toBe(limit)
  })

  test.each([
    ['heap.live<512', 'heap.live<512MiB'],
    ['heap.live<5s', 'invalid unit'],
    ['outage.crash<5', 'outage.crash<5s'],
    ['expired.crash<0.5', 'expired.crash<0.5%'],
    ['heap.life<1g', 'Did you mean "heap.live"'],
  ])('refuses %s', (text, hint) => {
    expect(() => parseThreshold(text)).toThrow(hint)
  })

  test('a cost is no objective for a rate', () => {
    expect(() => parseRateObjective('heap.live<1g')).toThrow('--threshold')
  })

  test('judges the median of the runs, and fails when one run has no value', () => {
    const boots = [9, 1, 2].map((seconds, index) => ({
      costs: [
        measuredCost('outage.crash', 1_000 * seconds),
        index === 1 ? missingCost('outage.hang', 'no write') : measuredCost('outage.hang', 1),
      ],
    }))
    const thresholds = ['outage.crash<3s', 'outage.hang<3s', 'heap.live<1g'].map((text) => parseThreshold(text))
    expect(judge(thresholds, { ...RESULT, boots })).toMatchObject([
      { value: 2_000, isKept: true },
      { value: null, isKept: false, problem: 'no write' },
      { value: null, isKept: false },
    ])
  })
})

describe('what a plan can measure', () => {
  test('refuses figures per day without a rate, and outages without a quorum', () => {
    expect(possibleCosts(AT_RATE)).toHaveLength(COSTS.length - CYCLE_COSTS.length - FORCED_TIMES.length)
    expect(() => checkCosts(['disk.space'], { ...AT_RATE, load: { kind: 'closed' } })).toThrow('--rate')
    expect(() => checkCosts(['outage.hang'], { ...AT_RATE, voters: 2 })).toThrow('at least 3 voters')
    expect(possibleCosts({ ...AT_RATE, voters: 1 })).toContain('restart.withData')
  })

  test('--from asks for all costs but the CPU time, unless --no-costs is given', () => {
    const from = { ...AT_RATE, production: { ...UNKNOWN_PRODUCTION, inputs: ['mntr.txt'] } }
    expect(costsForFlag(undefined, from)).toEqual(possibleCosts(AT_RATE).filter((name) => name !== 'cpu.perRequest'))
    expect([costsForFlag(false, from), costsForFlag(undefined, AT_RATE)]).toEqual([[], []])
  })
})

describe('the use of the disk', () => {
  const growth = { transactionsPerOperation: 0.5, transactionBytes: 1_000 }
  const valuesOf = (plan: RunPlan, settings: Record<string, string>): readonly (number | null)[] => {
    const own = Object.entries(settings).map(([key, value]) => settingFrom(key, value))
    return diskCosts({ ...plan, engine: 'apache', settings: own }, growth, 25e6).map(({ value }) => value)
  }

  // 100 writes a second are 8,640,000 a day. A snapshot comes every 75,000, with 75 MB of log.
  test('adds the snapshots to the log, and keeps the retained ones and one purge interval', () => {
    const [writtenBytes, spaceBytes, snapshots] = valuesOf(AT_RATE, { 'autopurge.purgeInterval': '6' })
    expect(snapshots).toBeCloseTo(115.2)
    expect(writtenBytes).toBeCloseTo(8.64e9 + 115.2 * 25e6, 0)
    expect(spaceBytes).toBeCloseTo(3 * 100e6 + 11.52e9 / 4, 0)
  })

  test('has no space without a purge, and counts snapshots by the size of the log', () => {
    expect(valuesOf(AT_RATE, { snapSizeLimitInKb: '10000', preAllocSize: '0' })).toEqual([
      expect.any(Number),
      null,
      expect.closeTo(1_125),
    ])
  })

  // The limit is 128 to 256 MiB. A file grows beyond it when its data reaches 128 or 192 MiB.
  test('counts preallocated space against snapSizeLimitInKb', () => {
    const [, , snapshots] = valuesOf(AT_RATE, { snapSizeLimitInKb: '262144', snapCount: '1000000' })
    expect(snapshots).toBeCloseTo(8.64e9 / (160 * MIB))
  })

  test('takes the mean of a long period when the run repeats the busiest one', () => {
    const rate = (value: number) => stated(value, 'test')
    const production = {
      ...UNKNOWN_PRODUCTION,
      readsPerSecond: rate(150),
      writesPerSecond: rate(50),
      meanWritesPerSecond: rate(10),
    }
    expect(valuesOf({ ...AT_RATE, production }, {})[2]).toBeCloseTo(11.52)
    expect(valuesOf({ ...AT_RATE, production: { ...production, readsPerSecond: rate(50) } }, {})[2]).toBeCloseTo(115.2)
  })

  test('takes the recorded writes when the load is not the recorded one', () => {
    const production = { ...UNKNOWN_PRODUCTION, writesPerSecond: stated(10, '--average-writes') }
    expect(valuesOf({ ...AT_RATE, load: { kind: 'closed' }, production }, {})[2]).toBeCloseTo(11.52)
  })
})

test('extrapolates sizes to the full state, and marks times as lower bounds', () => {
  const tree = { znodes: 1e6, valueBytes: 100, pathBytes: 40, ephemerals: 0 }
  const standing = { idleSessions: 0, watches: 0, persistentWatches: 0, watchedPaths: 0 }
  const scale = { share: 0.25, limit: 'memory', full: { ...standing, tree: { ...tree, znodes: 4e6 } } }
  const plan = { ...AT_RATE, state: { ...standing, tree, scale } } as RunPlan
  const measured = [measuredCost('heap.live', 100), measuredCost('snapshot.size', 10), measuredCost('outage.crash', 7)]
  const [heap, ...others] = forFullState(plan, measured)
  expect(heap?.value).toBeGreaterThan(350)
  expect(others).toMatchObject([
    { value: 40, scaled: 'extrapolated' },
    { value: 7, scaled: 'lower-bound' },
  ])
})

test('the latency of a snapshot has its intervals and the one after it', () => {
  const intervals = [9_000, 10, 20, 500, 8_000].map((latencyUs, index) => {
    const latencies = new LatencyHistogram()
    latencies.record(latencyUs)
    return { index, operations: [{ kind: 'set', errors: {}, response: latencies.sparse(), service: null } as const] }
  })
  expect(latencyBetween([{ startMs: 1_000, intervalMs: 100, intervals }], 1_150, 1_290)).toBe(500)
})

test('a trial is too short to judge GC unless one server paused ten times in its measured phases', () => {
  const [boot] = RESULT.boots
  const phases =
    boot?.phases.slice(0, 1).map((phase) => ({ ...phase, startMs: 1_000, cutSeconds: 0, seconds: 2 })) ?? []
  const pauses = (count: number, server: number, atMs: number) =>
    Array.from({ length: count }, () => ({ kind: 'gc-pause', server, atMs, durationMs: 5, detail: '' }) as const)
  const events = [...pauses(9, 1, 2_000), ...pauses(9, 2, 2_000), ...pauses(9, 1, 500)]
  expect(gcPausesOf({ phases, events })).toEqual({ count: 9, longestMs: 5, seconds: 2, isTooShort: true })
  expect(gcPausesOf({ phases, events: [...events, ...pauses(1, 2, 2_900)] }).isTooShort).toBe(false)
})
