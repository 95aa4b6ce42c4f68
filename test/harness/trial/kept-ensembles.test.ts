import { expect, test } from 'vitest'
import type { RunPlan } from '../../../src/plan/model/plan.ts'
import { plannedSetting } from '../../../src/plan/model/planned-setting.ts'
import type { Ensemble } from '../../../src/harness/ensemble/ensemble.ts'
import { KeptEnsembles, serversKeyOf, sparesServers } from '../../../src/harness/trial/kept-ensembles.ts'
import type { Trial, TrialOptions, TrialRunner } from '../../../src/harness/trial/trial.ts'
import { RESULT } from '../../report/bench/bench-example.ts'
import { failed, measured } from './simulated-trial.ts'

const { plan } = RESULT
const OPTIONS = { signal: new AbortController().signal } as TrialOptions

/** Ensembles without processes, which only count their starts and stops. */
function counting() {
  const events: string[] = []
  const kept = new KeptEnsembles(() => {
    const number = events.filter((event) => event.startsWith('start')).length + 1
    events.push(`start ${number}`)
    return Promise.resolve({
      kind: 'apache',
      stop: () => Promise.resolve(events.push(`stop ${number}`)),
    } as unknown as Ensemble)
  })
  const trialWith =
    (trial: Trial): TrialRunner =>
    async (own, { opens }) => {
      const ensemble = await opens?.(own, {})
      events.push(ensemble?.jvms?.areWarm === true ? 'warm' : 'cold')
      await ensemble?.stop()
      return trial
    }
  return {
    kept,
    events,
    run: (name: string, trial: Trial = measured({})) => kept.run(name, plan, OPTIONS, trialWith(trial)),
  }
}

test('each configuration starts its servers once, and they stop at the end', async () => {
  const { kept, events, run } = counting()
  for (const name of ['a', 'b', 'b', 'a']) await run(name)
  await kept.keepOnly(['a'])
  await kept[Symbol.asyncDispose]()
  expect(events).toEqual(['start 1', 'cold', 'start 2', 'cold', 'warm', 'warm', 'stop 2', 'stop 1'])
})

test('the trial after a failed one gets new servers', async () => {
  const { events, run } = counting()
  await run('a', failed('crashed', 'out of memory'))
  await run('a')
  expect(events).toEqual(['start 1', 'cold', 'stop 1', 'start 2', 'cold'])
})

test('plans share their servers if they differ only in the load, or in the step that set a value', () => {
  const withCount = (value: string, step: string): RunPlan => ({
    ...plan,
    settings: [plannedSetting('snapCount', value, { kind: 'step', name: step })],
  })
  const key = serversKeyOf(withCount('5000', 'trial 1'))
  expect(serversKeyOf({ ...withCount('5000', 'trial 2'), load: { kind: 'closed' }, durationMs: 1 })).toBe(key)
  expect(serversKeyOf(withCount('6000', 'trial 1'))).not.toBe(key)
  expect(serversKeyOf({ ...withCount('5000', 'trial 1'), voters: 5 })).not.toBe(key)
})

test('a fault, a restart and the peak of the memory need new servers', () => {
  const costs = ['cycle.p99', 'heap.live', 'wait.crash', 'restart.withData', 'memory.peak'] as const
  expect(costs.map((name) => sparesServers([name]))).toEqual([true, true, false, false, false])
})
