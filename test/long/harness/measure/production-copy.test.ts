import { expect, test } from 'vitest'
import type { RunPlan } from '../../../../src/plan/model/plan.ts'
import { plainShape } from '../../../../src/plan/workload/workload-shape.ts'
import type { BenchResult } from '../../../../src/harness/measure/result/bench-result.ts'
import { runBench } from '../../../../src/harness/measure/run/run-bench.ts'
import { copyFacts } from '../../../../src/tools/production/copy-facts.ts'
import { CACHES, planFrom, REGISTRY, TABLES } from '../../../plan/load/recorded-programs.ts'

const SHORT = { engine: 'apache', duration: '1500ms', warmup: '300ms' }

function run(plan: RunPlan): Promise<BenchResult> {
  return runBench(plan, { readFacts: copyFacts, probesDisks: false })
}

test.each([
  ['multis at full speed', TABLES, { closed: true }],
  ['a registry at full speed', REGISTRY, { closed: true }],
  ['caches at their rate', CACHES, {}],
] as const)('the copy of %s matches, and its tree keeps its size', async (_, figures, flags) => {
  const { copy, phases, boots } = await run(planFrom(figures, { ...SHORT, ...flags }))
  expect(copy?.verdict, JSON.stringify(copy)).toBe('matches')
  expect(phases[0]?.errors).toEqual({})
  expect((boots[0]?.znodes?.after ?? 0) / figures.znodes).toBeCloseTo(1, 1)
  if (!('closed' in flags)) expect(copy?.speed).toBeCloseTo(1, 1)
})

test('the check fails with the load of 0.2.0, which has only get and set', async () => {
  const plan = planFrom(TABLES, SHORT)
  const workload = { ...plan.workload, mix: { get: 50, set: 50 }, shape: plainShape(300) }
  const { copy } = await run({ ...plan, workload })
  const differing = Object.entries(copy?.figures ?? {}).filter(([, { verdict }]) => verdict === 'differs')
  expect(copy?.verdict).toBe('differs')
  expect(differing.map(([name]) => name)).toEqual([
    'logBytesPerSecond',
    'sentBytesPerSecond',
    'notificationsPerSecond',
    'changesPerWrite',
  ])
})
