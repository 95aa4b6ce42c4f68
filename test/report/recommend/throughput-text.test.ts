import { expect, test } from 'vitest'
import { atLevel } from '../../../src/plan/workload/full-load.ts'
import { isCapacity, throughputText } from '../../../src/report/recommend/throughput-text.ts'
import { recommendationWith } from './recommendation-example.ts'

test.each([
  [{ calibrationEnd: 'plateau' }, true, '9,000 ops/s'],
  [{}, false, '9,000 ops/s'],
  [{ calibrationEnd: 'bound' }, false, 'at least 9,000 ops/s'],
  [{ calibrationEnd: 'plateau', isGeneratorFull: true }, false, 'at least 9,000 ops/s'],
] as const)('calls a throughput a capacity only after a plateau: %j', (load, isPlateau, text) => {
  const example = recommendationWith()
  const plan = atLevel(example.plan, { inFlight: 64, generators: 1 })
  expect([isCapacity({ ...load, plan }), throughputText(9_000, { ...load, plan })]).toEqual([isPlateau, text])
})
