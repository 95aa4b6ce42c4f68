import { expect, test } from 'vitest'
import { GIB } from '../../../src/base/kernel/units.ts'
import type { Arm } from '../../../src/tools/compare/arm.ts'
import { judgeMetrics } from '../../../src/tools/compare/compare-judge.ts'
import type { TrialRecord } from '../../../src/tools/compare/compare-result.ts'
import { comparedMetric } from '../../../src/tools/compare/compared-metric.ts'
import { arm } from '../../harness/trial/simulated-trial.ts'

function withHeap(label: string, heapGib: number, znodes: number): Arm {
  const { plan, ...named } = arm(label, label)
  const tree = { znodes, pathBytes: 20, valueBytes: 200 }
  const apache = { heapBytes: heapGib * GIB, jvmOptions: [], version: '3.9.7' }
  return { ...named, plan: { ...plan, engine: 'apache', apache, state: { tree } } } as unknown as Arm
}

/** The larger heap has a fifth of the p99 in each of six pairs. */
function verdictWith(gcPauses: number, znodes: number): string | undefined {
  const trials = [1, 2, 3, 4, 5, 6].flatMap((block) => [
    { arm: 'A', block, kind: 'measured', gcPauses: 5, metrics: { 'all.p99': 100_000 + 500 * block } },
    { arm: 'B', block, kind: 'measured', gcPauses, metrics: { 'all.p99': 20_000 } },
  ]) as unknown as TrialRecord[]
  const arms = [withHeap('A', 2, znodes), withHeap('B', 16, znodes)]
  return judgeMetrics({ arms, metrics: [comparedMetric('all.p99', '')], minEffect: 0.05 }, trials)[0]?.[0]?.verdict
}

test('a larger heap for a large tree gets a verdict only from trials that contain its collections', () => {
  expect(verdictWith(0, 1_000_000)).toBe('inconclusive')
  expect(verdictWith(2, 1_000_000)).toBe('better')
  expect(verdictWith(0, 1_000)).toBe('better')
})
