import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { exitCodeOf } from '../../../src/cli/compare/compare-command.ts'
import { openRequestsOf } from '../../../src/plan/workload/full-load.ts'
import type { RunPlan } from '../../../src/plan/model/plan.ts'
import { parseThreshold } from '../../../src/harness/measure/result/threshold.ts'
import { answerOf } from '../../../src/report/compare/compare-answer.ts'
import { atCommonLoad } from '../../../src/tools/experiment/common-load.ts'
import { THROUGHPUT } from '../../harness/trial/simulated-trial.ts'
import { armsOf, simulate } from './simulated-machine.ts'
import { folderWith } from '../doctor/diagnosis-of.ts'

const ENSEMBLE = `tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/srv/zk\nclientPort=2181\n${[1, 2, 3].map((id) => `server.${id}=zk${id}:2888:3888\n`).join('')}`
const SIDES = ['durable', 'batched-sync']
const behave = ({ profiles }: RunPlan) => ({ plateau: profiles.storage === 'durable' ? 64 : 256 })

test('both sides get the load that the later plateau needs, and a saved plan keeps it', async () => {
  const { calls, text, result } = await simulate(SIDES, { behave })
  expect(new Set(calls.slice(2).map(({ plan }) => openRequestsOf(plan)))).toEqual(new Set([4_096]))
  expect(text).toContain('the capacity, measured with 4,096 requests in flight')
  const again = await simulate(SIDES, { changes: { arms: result.arms } })
  expect(new Set(again.calls.map(({ plan }) => openRequestsOf(plan)))).toEqual(new Set([4_096]))
})

test.each([
  { sessions: '16' },
  { inFlight: '16' },
  { closed: true },
  { rate: '100' },
  { requests: '1000' },
  { generators: '1' },
  { workload: 'kafka-like' },
  { workload: 'locks' },
  { workload: 'fill' },
] as const)('%o states the load', (flags) => {
  expect(armsOf(SIDES, flags).map(({ plan }) => plan.fullLoad)).toEqual([undefined, undefined])
})

test('a throughput far below that of the calibration is called no capacity', async () => {
  const { text } = await simulate(SIDES, { behave: () => ({ plateau: 64, calibratedFactor: 1.4 }) })
  expect(text).toContain(
    'measured with 1,024 requests in flight. A limit that acts only at a higher load would not show.',
  )
})

describe('files that differ in a limit', () => {
  const filesWith = (...lines: readonly string[]): readonly string[] =>
    ['', ...lines].map((line) => join(folderWith({ 'zoo.cfg': `${ENSEMBLE}${line}\n` }), 'zoo.cfg'))
  const behave = () => ({ plateau: 16 })

  test('get a load that reaches it, although both calibrations end below it', async () => {
    const { calls, text } = await simulate(filesWith('globalOutstandingLimit=10000'), { behave })
    expect(Math.min(...calls.slice(2).map(({ plan }) => openRequestsOf(plan)))).toBeGreaterThan(3 * 500)
    expect(text).not.toContain('did not reach')
  })

  test.each([
    [
      'globalOutstandingLimit=10000',
      { inFlight: '16' },
      /limit globalOutstandingLimit, .* had 256 .* Fix: --in-flight 141\./,
    ],
    ['request_throttle_max_requests=50000', {}, /did not reach the limit request_throttle_max_requests/],
    ['maxBatchSize=5000', {}, /did not reach the limit maxBatchSize/],
  ])('say so if the load does not reach %s', async (line, flags, warning) => {
    expect((await simulate(filesWith(line), { behave, flags })).text).toMatch(warning)
  })
})

test('a stated load is called no capacity', async () => {
  const { text } = await simulate(SIDES, { flags: { sessions: '4' }, behave })
  expect(text).toContain('measured with 64 requests in flight')
  expect(text).not.toContain('capacity')
})

test.each([
  ['1KiB', 40_000, 4_096],
  ['100KiB', 40_000, 256],
  ['1KiB', 600, 1_024],
])('values of %s at %i ops/s bear %i open requests', (size, opsPerSecond, open) => {
  const loads = armsOf(SIDES, { size }).map(({ plan }) =>
    openRequestsOf(atCommonLoad(plan, { inFlight: 256, generators: 1 }, opsPerSecond)),
  )
  expect(loads).toEqual([open, open])
})

test('three, five and seven servers get sessions that all divide nearly evenly', () => {
  expect(armsOf(['small-cluster', 'medium-cluster', 'large-cluster'])[0]?.plan.workload).toMatchObject({
    sessions: 20,
  })
})

test.each([2, 8, 16])('on %i cores, a full load generator makes no sides equal', async (cores) => {
  const changes = { metrics: [THROUGHPUT], minEffect: 0.2, length: { kind: 'gate', pairs: 10 } } as const
  expect((await simulate(SIDES, { cores, changes })).result.comparisons[0]?.verdict).toBe('no-difference')
  const { result, text } = await simulate(SIDES, { cores, changes, behave: () => ({ cause: 'load-generator' }) })
  expect(exitCodeOf(result, ['worse', 'inconclusive'])).not.toBe(0)
  expect(text).toMatch(
    /^The load generator was the bottleneck for durable and batched-sync, so the throughputs cannot be compared\. Fix/,
  )
})

test('an undecided gate begins with the loss that it cannot rule out', async () => {
  const { result } = await simulate(SIDES, { changes: { metrics: [THROUGHPUT], length: { kind: 'pairs', pairs: 3 } } })
  const answers = result.comparisons.map((each) =>
    answerOf(
      { ...result, design: { ...result.design, failOn: ['worse'] } },
      { ...each, figures: each.figures.map((figure) => ({ ...figure, low: 0.83 })) },
    ),
  )
  expect(answers[0]).toMatch(/^Undecided: 3 pairs cannot rule out that batched-sync has up to 17 % lower throughput\./)
})

test('a threshold never judges throttled servers', async () => {
  const { calls } = await simulate(['small-cluster', 'medium-cluster'], {
    changes: { thresholds: [parseThreshold('throughput>100')] },
  })
  expect(calls.flatMap(({ options }) => options.pacing?.cpuShare ?? [])).toEqual([])
})

test('throttled sides get one load, which the slowest answers within a slice', async () => {
  const { calls } = await simulate(['small-cluster', 'medium-cluster'], { behave: () => ({ plateau: 1_024 }) })
  expect(new Set(calls.slice(2).map(({ plan }) => openRequestsOf(plan)))).toEqual(new Set([960]))
})
