/** Each caller of the experiment with its whole rule, on seeded noise instead of servers. */
import { describe, expect, test } from 'vitest'
import type { Prng } from '../../../../src/base/kernel/prng.ts'
import type { RunPlan } from '../../../../src/plan/model/plan.ts'
import { judgeMetrics } from '../../../../src/tools/compare/compare-judge.ts'
import { curveShape } from '../../../../src/tools/compare/sweep/curve-shape.ts'
import { layoutOf } from '../../../../src/tools/compare/sweep/point-pairs.ts'
import { roundsOf, sweepResultOf } from '../../../../src/tools/compare/sweep/sweep-points.ts'
import type { Configuration } from '../../../../src/tools/recommend/space/configuration-space.ts'
import type { TrialRequest } from '../../../../src/tools/recommend/trials/logged-trial.ts'
import { normal } from '../../../base/stats/simulated-boots.ts'
import { arm, request } from '../../../harness/trial/simulated-trial.ts'
import { armsOf } from '../../../tools/compare/simulated-machine.ts'
import { exactRace } from '../../../tools/recommend/race/exact-race.ts'
import {
  arms,
  comparison,
  differs,
  expectSound,
  OPS,
  tally,
  type Run,
} from '../../../tools/experiment/noisy-comparisons.ts'
import { steppedTrials } from '../../../tools/experiment/stepped-comparison.ts'

const CLOSED = armsOf(['open', 'open'], { closed: true })[0]?.plan

describe('compare', () => {
  test.each([
    ['decided', 0.046, 0],
    ['decided', 0.12, 0],
    ['decided', 0.046, 0.1],
    ['gate', 0.12, 0],
  ] as const)('equal sides: %s, noise %f, stalls %f', async (kind, noise, stalls) =>
    expectSound(await tally(1_500, comparison(kind, noise, stalls))),
  )

  test.each([
    [0.12, 0, 0.4],
    [0.046, 0.1, 0.33],
  ])('with noise %f and stalls %f, it finds a loss of a tenth in %f of the runs', async (noise, stalls, least) => {
    expect((await tally(600, comparison('decided', noise, stalls, 0.9))).verdicts).toBeGreaterThanOrEqual(least)
  })

  test.each([
    [1.08, 0.2],
    [1.08, 0.6],
    [1.18, 0.2],
  ])(
    'a side with a lead of %f that keeps %f of it in a fifth of its trials is never better after a stall',
    async (lead, kept) => {
      const asked = request(arms, { length: { kind: 'decided', pairs: 10 } })
      const { verdicts } = await tally(500, (prng) => {
        const trials = steppedTrials(asked, () => ({ plan }) => {
          const factor = plan.profiles.storage === 'other' ? lead * (prng.float() < 0.2 ? kept : 1) : 1
          return { [OPS]: 20_000 * factor * Math.exp(0.033 * normal(prng)), factor }
        })
        const hasStalled = trials.some((trial) => trial.block > 0 && (trial.metrics['factor'] ?? 1) < 1)
        return { hasVerdict: hasStalled && judgeMetrics(asked, trials)[0]?.[0]?.verdict === 'better', intervals: [] }
      })
      expect(verdicts).toBe(0)
    },
  )
})

test.each([
  [5, 1, 3],
  [4, 3, 2],
  [2, 4, 3],
])('a sweep of %i by %i equal points, in %i rounds', async (columns, lines, pairs) => {
  const axes = [columns, lines]
    .filter((size) => size > 1)
    .map((length, at) => ({ key: `k${at}`, values: Array.from({ length }, (_, value) => `${value}`) }))
  const sweep = { kind: 'curve', axes, flags: {} } as const
  const labels = Array.from({ length: columns * lines }, (_, at) => String.fromCharCode(65 + at))
  const ends = [0, lines - 1].map((line) => labels.filter((_, at) => at % lines === line))
  const curves = lines === 1 ? [labels] : [...ends, labels.slice(0, lines), labels.slice(-lines)]
  const run = (prng: Prng, seed: number): Run => {
    const points = labels.map((label) => arm(label, label, { ...CLOSED, seed }))
    const asked = request(points, { sweep, length: { kind: 'pairs', pairs } })
    const trials = steppedTrials(asked, () => {
      // Points that share their slices share the speed of the machine.
      const speed = 0.11 * normal(prng)
      return () => ({ [OPS]: Math.exp(speed + 0.066 * normal(prng)) })
    })
    expect(trials[0]?.sliceMs).toBeDefined()
    const [first, ...others] = sweepResultOf(sweep, asked, trials).points.flatMap(({ figures }) => figures)
    return {
      hasVerdict: curves.some(
        (curve) =>
          curveShape(roundsOf(OPS, trials), curve, 'throughput', true, layoutOf(sweep, points, false)).kind !== 'flat',
      ),
      intervals: others.map(({ low, high }) => ({
        low: low && low / (first?.value ?? NaN),
        high: high && high / (first?.value ?? NaN),
      })),
    }
  }
  expectSound(await tally(1_000, run))
})

test('the race of recommend, with equal sides that keep their own JVMs', async () => {
  const setupOf = ({ configuration }: TrialRequest) => {
    const apache = { zookeeperHome: null, heapBytes: Number(configuration.get('heap')) }
    return { plan: { ...arm('A', '').plan, apache } satisfies RunPlan, costs: [] }
  }
  const run = async (prng: Prng): Promise<Run> => {
    const bias = 0.03 * normal(prng)
    const rateOf = (values: Configuration) =>
      Math.exp((values.get('heap') === '2' ? bias : 0) + (0.046 / Math.SQRT2) * normal(prng))
    const { race, changeOf } = exactRace(new Map([['heap', '1']]), rateOf, 80, { kind: 'warm-jvms' as const, setupOf })
    const { effects } = await race.judge(changeOf('heap', '2'))
    return { hasVerdict: effects.some(differs), intervals: effects }
  }
  expectSound(await tally(1_500, run))
})
