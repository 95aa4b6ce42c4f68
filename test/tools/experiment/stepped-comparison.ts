import type { Metrics } from '../../../src/harness/trial/trial.ts'
import type { Arm } from '../../../src/tools/compare/arm.ts'
import { pairsLimit } from '../../../src/tools/compare/compare-length.ts'
import type { TrialRecord } from '../../../src/tools/compare/compare-result.ts'
import { experimentOf, nextLook } from '../../../src/tools/compare/compare-rule.ts'
import type { CompareRequest } from '../../../src/tools/compare/compare-task.ts'
import { recordOf, withoutLatency } from '../../../src/tools/compare/trial-record.ts'
import { measured } from '../../harness/trial/simulated-trial.ts'

/** Steps through the real experiment of a comparison. @param groupOf called for each group of trials that run at the same time */
export function steppedTrials(request: CompareRequest, groupOf: () => (arm: Arm) => Metrics): readonly TrialRecord[] {
  const trials: TrialRecord[] = []
  const experiment = experimentOf(request, {
    machine: { platform: 'linux', cores: 2, memoryBytes: 2 ** 34 },
    servers: 'new',
    rule: ({ blocks, method }) =>
      nextLook(request, { trials, method, blocks: blocks.length, pairsMax: pairsLimit(request.length) }),
  })
  const results = new Map()
  for (let step = experiment.step(); step.kind !== 'end'; step = experiment.step(new Map(results))) {
    results.clear()
    if (step.kind !== 'trials') continue
    const metricsOf = groupOf()
    for (const arm of step.sides) {
      const trial = measured(metricsOf(arm))
      const record = recordOf(step.block, arm, trial, experiment.method.sliceMs)
      trials.push(experiment.method.hasLatency ? record : withoutLatency(record))
      results.set(arm, { trial })
    }
  }
  return trials
}
