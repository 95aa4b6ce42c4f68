import { expect, test } from 'vitest'
import type { RunPlan } from '../../../src/config/profile/plan.ts'
import { judgeMetrics } from '../../../src/tools/compare/compare-judge.ts'
import { sweepResultOf } from '../../../src/tools/compare/sweep/sweep-points.ts'
import { recordOf } from '../../../src/tools/compare/trial-record.ts'
import { arm, measured, THROUGHPUT } from '../../harness/trial/simulated-trial.ts'

const ARMS = [arm('A', 'old'), arm('B', 'new')]
const STEADY = [0.06, 0.08, 0.06, 0.08, 0.06, 0.08]

/** @param logs of B over A, by pair @param full the sides whose load generator is the limit */
function trialsOf(logs: readonly number[], full = '') {
  const bottleneck = { cause: 'load-generator', setting: null, evidence: '', phase: null } as const
  return logs.flatMap((log, at) =>
    ARMS.map((side, index) => ({
      ...recordOf(at + 1, side, measured({ [THROUGHPUT.name]: Math.exp(index * log) }), null),
      ...(full.includes(side.label) && { bottleneck }),
    })),
  )
}

function judged(logs: readonly number[], changes = {}, full = '') {
  const figure = judgeMetrics(
    { arms: ARMS, metrics: [THROUGHPUT], minEffect: 0.05, ...changes },
    trialsOf(logs, full),
  )[0]?.[0]
  return { ...figure, half: Math.log((figure?.interval?.high ?? 0) / (figure?.ratio ?? 1)) }
}

test('a steady 7 % between two sets of JVMs can be chance', () => {
  expect([judged(STEADY).verdict, judged(STEADY, { inOtherJvms: ['B'] }).verdict]).toEqual(['better', 'inconclusive'])
})

test('the pairs of running ensembles are correlated, which widens the interval', () => {
  const arms = ARMS.map(({ label }) => arm(label, label, { remote: {} as RunPlan['remote'] }))
  expect(judged(STEADY, { arms }).half / judged(STEADY).half).toBeCloseTo(Math.sqrt(1.3 / 0.7))
})

test.each([
  [-0.07, '', 'no-difference'],
  [-0.07, 'A', 'inconclusive'],
  [-0.07, 'B', 'inconclusive'],
  [0.2, 'B', 'better'],
  [0.2, 'AB', 'inconclusive'],
  [-0.3, 'A', 'worse'],
  [-0.3, 'B', 'inconclusive'],
])('a shift of %f with a full load generator for "%s" is %s', (shift, full, verdict) => {
  expect(
    judged(
      STEADY.map((log) => log + shift),
      {},
      full,
    ).verdict,
  ).toBe(verdict)
})

test('one stalled trial does not hide a difference, and does not count as equality', () => {
  expect(judged([...STEADY, -0.3])).toMatchObject({ verdict: 'better', pairs: 7, stalledPairs: 1 })
  expect(judged([...STEADY.map((log) => log - 0.07), -0.4]).verdict).toBe('inconclusive')
})

test('the pairs that remain after a stall claim no precision by chance', () => {
  const figure = judged([0.83, 0.638, 0.636, 0.629, 0.63, 0.64].map(Math.log))
  expect(figure).toMatchObject({ verdict: 'worse', stalledPairs: 1 })
  expect(figure.half).toBeGreaterThan(0.03)
})

test('a side that stalls often keeps all its pairs', () => {
  expect(judged([...STEADY, -0.3, -0.3, -0.3]).stalledPairs).toBeUndefined()
})

test('the interval of a multiple has the noise of both points, and the first point has none', () => {
  const sweep = { kind: 'curve', axes: [{ key: 'servers', values: ['3', '5'] }], flags: {} } as const
  const { points } = sweepResultOf(sweep, { arms: ARMS, metrics: [THROUGHPUT] }, trialsOf([0.1, 0.2, 0.3]), true)
  expect(points[0]?.figures).toMatchObject([{ value: 1, low: null, high: null }])
  // Student's 97.5 % point for two degrees of freedom is 4.303.
  expect(Math.log(points[1]?.figures[0]?.high ?? 0)).toBeCloseTo(0.2 + (4.303 * 0.1) / Math.sqrt(3), 3)
})
