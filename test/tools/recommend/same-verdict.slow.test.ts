import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { verdictOf } from '../../../src/report/recommend/published/upgrade/version-1-rows.ts'
import type { TrialRunner } from '../../../src/harness/trial/trial.ts'
import { comparedMetric } from '../../../src/tools/compare/compared-metric.ts'
import { runCompare } from '../../../src/tools/compare/run-compare.ts'
import { effectsIn } from '../../../src/tools/recommend/race/pair-figures.ts'
import { arm, measured, request, storage } from '../../harness/trial/simulated-trial.ts'

const load = { kind: 'open', ratePerSecond: 500, arrivals: 'constant' } as const
const ARMS = [arm('A', 'a', { ...storage('a'), load }), arm('B', 'b', { ...storage('b'), load })]

/** The verdicts of compare and of the race. */
async function verdicts(name: string, ratios: readonly number[]): Promise<readonly unknown[]> {
  const metric = comparedMetric(name, 'test')
  const left = [...ratios]
  const tryOnce: TrialRunner = ({ profiles }) =>
    Promise.resolve(measured({ [name]: profiles.storage === 'a' ? 1 : (left.shift() ?? 0) }))
  const length = { kind: 'pairs', pairs: ratios.length } as const
  const { comparisons } = await runCompare(request(ARMS, { metrics: [metric], length }), {}, tryOnce)
  const [known] = effectsIn(
    ratios.map((ratio) => ({ test: 'objective', without: { [name]: 1 }, withChange: { [name]: ratio } })),
    { name: 'objective', metrics: [name] },
  )
  return [comparisons[0]?.verdict, known?.verdict]
}

test.each([
  ['snapshot.size', [0.85, 0.851, 0.849], 'better'],
  ['all.opsPerSecond', [1.02, 1.01, 1.03, 1.02, 1.02, 1.01, 1.03, 1.02], 'no-difference'],
  ['all.opsPerSecond', [1.2, 1.18, 1.23, 1.19], 'better'],
])('%s with the ratios %j is %s everywhere', async (name, ratios, verdict) => {
  expect(await verdicts(name, ratios)).toEqual([verdict, verdict])
})

test('any pairs get one verdict', async () => {
  const names = fc.constantFrom('all.opsPerSecond', 'all.p99', 'snapshot.size', 'outage.hang')
  const noise = fc.array(fc.integer({ min: -6, max: 6 }), { minLength: 2, maxLength: 10 })
  await fc.assert(
    fc.property(names, fc.integer({ min: -30, max: 30 }), noise, async (name, effect, percents) => {
      const ratios = percents.map((each) => Math.exp((effect + each) / 100))
      expect(new Set(await verdicts(name, ratios)).size).toBe(1)
    }),
  )
})

test('an effect of an earlier release keeps the verdict of its interval', () => {
  const effect = { ratio: 1.03, low: 1.02, high: 1.04 }
  expect([verdictOf(effect), verdictOf({ ...effect, verdict: 'no-difference' })]).toEqual(['better', 'no-difference'])
  expect(verdictOf({ ratio: 0.97, low: 0.96, high: 0.98 })).toBe('worse')
})
