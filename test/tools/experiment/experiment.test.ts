import { expect, test } from 'vitest'
import { Prng } from '../../../src/base/kernel/prng.ts'
import { comparedMetric } from '../../../src/tools/compare/compared-metric.ts'
import { Experiment, type TrialResult } from '../../../src/tools/experiment/experiment.ts'
import type { MeasuredSigns } from '../../../src/tools/experiment/trial-signs.ts'
import { measured } from '../../harness/trial/simulated-trial.ts'
import { armsOf } from '../compare/simulated-machine.ts'
import { KNEE } from '../../../src/plan/model/phase-name.ts'
import { CAPACITY, resultWith } from '../../report/bench/bench-example.ts'

const QUIET: MeasuredSigns = {
  kind: 'measured',
  hasElection: false,
  hasBacklog: false,
  slowestMs: 1,
  hasReachedShare: true,
  isGeneratorFull: false,
}

function afterThreePairs(signsOf: (side: string, block: number) => Partial<MeasuredSigns>) {
  const experiment = new Experiment<string, TrialResult>({
    sides: ['a', 'b'],
    plans: armsOf(['open', 'open']).map(({ plan }) => plan),
    metrics: [comparedMetric('all.p50', '')],
    machine: { platform: 'linux', cores: 2, memoryBytes: 2 ** 34 },
    servers: 'new',
    order: new Prng(1),
    calibration: { nameOf: (side) => side },
    rule: ({ blocks }) => ({ sides: blocks.length < 3 ? ['a', 'b'] : [] }),
  })
  const light = { ...CAPACITY, name: KNEE, ratePerSecond: 4_000 }
  const trial = { ...measured({ 'all.opsPerSecond': 40_000 }), result: resultWith([CAPACITY, light]) }
  for (let step = experiment.step(); step.kind !== 'end';) {
    const { sides, block } = step.kind === 'trials' ? step : { sides: [], block: 0 }
    step = experiment.step(
      new Map(sides.map((side) => [side, { trial, signs: { ...QUIET, ...signsOf(side, block) } }])),
    )
  }
  return experiment
}

test('a full load generator belongs to the side that had it', () => {
  const experiment = afterThreePairs((side) => ({ isGeneratorFull: side === 'b' }))
  expect(experiment.conditionsOf('a', 'b').fullGenerators).toEqual({ baseline: false, other: true })
})

test('only the first pair can lower the rate, so all pairs that count have the same', () => {
  const marks = { p50: 'shared-cores', p99: 'shared-cores' } as const
  const [unmarked = 0, inFirst, inSecond] = [null, 1, 2].map(
    (marked) => afterThreePairs((_, block) => (block === marked ? { marks } : {})).method.rate?.perSecond,
  )
  expect(inFirst).toBeLessThan(unmarked)
  expect(inSecond).toBe(unmarked)
})
