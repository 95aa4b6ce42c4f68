import { expect, test } from 'vitest'

import { ZktuneError } from '../../../src/base/kernel/errors.ts'
import { parseThreshold } from '../../../src/harness/measure/result/threshold.ts'
import type { RecoveryResult } from '../../../src/harness/measure/run/recovery.ts'
import { SavedMeasurements, runFinalMeasurements } from '../../../src/tools/recommend/trials/final-measurements.ts'
import type { Measurements } from '../../../src/tools/recommend/trials/final-measurements.ts'
import type { CarriedLoad } from '../../../src/tools/recommend/trials/capacity.ts'
import { planWith } from './synthetic.ts'

const TREE = { znodes: 10, valueBytes: 100 }
const RECOVERY: RecoveryResult = { tree: TREE, returns: [] }
const PLAN = planWith('tickTime=2000\n')
function carried(lost: number): CarriedLoad {
  return { lost, slo: null, opsPerSecond: 9, writesPerSecond: 8, p99Ms: 7 }
}
const options = {
  hasTime: () => true,
  signal: new AbortController().signal,
  onProgress: () => undefined,
  onLeftBehind: () => undefined,
}

/** A journal in memory. */
class Lines {
  readonly entries: unknown[] = []
  append(entry: object): void {
    this.entries.push(JSON.parse(JSON.stringify(entry)))
  }
  get kept(): SavedMeasurements {
    return new SavedMeasurements(this, [...this.entries])
  }
}

const TASK = { plan: PLAN, tree: TREE, tolerate: null, constraints: [], cores: 32, pricesSecurity: false }

function counted(recovery: Measurements['recovery']): { measurements: Measurements; times: () => number } {
  let times = 0
  return {
    measurements: {
      losses: (_, { lost }) => Promise.resolve([carried(lost)]),
      saturation: () => Promise.resolve({ points: [], knee: null, law: { law: null, refused: 'why' } }),
      recovery: async (...given) => {
        times++
        return await recovery(...given)
      },
    },
    times: () => times,
  }
}

test('takes finished measurements from the journal when a tuning is resumed', async () => {
  const lines = new Lines()
  const { measurements, times } = counted(() => Promise.resolve(RECOVERY))
  const first = await runFinalMeasurements(TASK, lines.kept, measurements, options)
  const again = await runFinalMeasurements(TASK, lines.kept, measurements, options)
  expect(first.recovery).toEqual({ kind: 'measured', value: RECOVERY })
  expect(again).toEqual(first)
  expect(times()).toBe(1)
})

test('records the reason when a measurement fails', async () => {
  const failure = new ZktuneError('Timeout', { where: 'server 2', what: 'not serving after 9 ms', mend: 'Wait.' })
  const { measurements } = counted(() => Promise.reject(failure))
  const { recovery } = await runFinalMeasurements(TASK, new Lines().kept, measurements, options)
  expect(recovery).toEqual({ kind: 'not-measured', why: 'server 2: not serving after 9 ms' })
})

test('does not save an interrupted measurement', async () => {
  const lines = new Lines()
  const controller = new AbortController()
  const { measurements } = counted(() => {
    controller.abort(new Error('enough'))
    return Promise.reject(new ZktuneError('Interrupted', { where: 'here', what: 'interrupted', mend: 'Again.' }))
  })
  const interrupted = { ...options, signal: controller.signal }
  const work = runFinalMeasurements(TASK, lines.kept, measurements, interrupted)
  await expect(work).rejects.toThrow('interrupted')
  expect(lines.entries).toEqual([])
})

test('rejects on a bug instead of recording a failed measurement', async () => {
  const { measurements } = counted(() => Promise.reject(new TypeError('a bug')))
  const work = runFinalMeasurements(TASK, new Lines().kept, measurements, options)
  await expect(work).rejects.toThrow('a bug')
})

test('does not measure the recovery of ensembles with fewer than three voters', async () => {
  const { measurements, times } = counted(() => Promise.resolve(RECOVERY))
  const plan = { ...PLAN, voters: 1 }
  const { recovery } = await runFinalMeasurements({ ...TASK, plan }, new Lines().kept, measurements, options)
  expect(recovery.kind).toBe('not-measured')
  expect(times()).toBe(0)
})

test.each([
  [null, 5, 2],
  [1, 5, 1],
  [4, 5, 2],
  [0, 5, 0],
  [null, 1, 0],
])('with --tolerate %s and %d voters, %d servers are lost', async (tolerate, voters, lost) => {
  const { measurements } = counted(() => Promise.resolve(RECOVERY))
  const task = { ...TASK, plan: { ...PLAN, voters }, tolerate }
  const { losses } = await runFinalMeasurements(task, new Lines().kept, measurements, options)
  expect(losses).toEqual({ kind: 'measured', value: [carried(lost)] })
})

test('does not show the loss of servers on a machine with few cores', async () => {
  const { measurements } = counted(() => Promise.resolve(RECOVERY))
  const small = { ...TASK, cores: 2 }
  const { losses } = await runFinalMeasurements(small, new Lines().kept, measurements, options)
  expect(losses).toEqual({
    kind: 'not-measured',
    why: 'servers and clients share 2 cores, so fewer servers look faster',
  })
  const limited = { ...small, constraints: [parseThreshold('set.p99<20ms')] }
  const rate = await runFinalMeasurements(limited, new Lines().kept, measurements, options)
  expect(rate.losses).toEqual({ kind: 'measured', value: [carried(0)] })
})

test('starts no measurement after the end of a time budget', async () => {
  const { measurements, times } = counted(() => Promise.resolve(RECOVERY))
  const late = { ...options, hasTime: () => false }
  const { knee } = await runFinalMeasurements(TASK, new Lines().kept, measurements, late)
  expect(knee).toEqual({ kind: 'not-measured', why: 'the time budget was used up' })
  expect(times()).toBe(0)
})

test('ends a running measurement at the end of a time budget', async () => {
  const time = new AbortController()
  const recovery: Measurements['recovery'] = (_plan, _tree, { signal }) =>
    new Promise((_resolve, reject) => {
      signal.addEventListener('abort', () => reject(new Error('ended')))
      time.abort()
    })
  const measurements = { ...counted(recovery).measurements, recovery }
  const result = await runFinalMeasurements(TASK, new Lines().kept, measurements, { ...options, deadline: time.signal })
  const late = { kind: 'not-measured', why: 'the time budget was used up' }
  expect(result).toEqual({ recovery: late, losses: late, knee: late })
})

test('does not measure losses and concurrency for HTTP clients', async () => {
  const { measurements } = counted(() => Promise.resolve(RECOVERY))
  const { workload } = PLAN
  const plan = { ...PLAN, workload: { ...workload, shape: { ...workload.shape, via: 'gateway' as const } } }
  const { losses, knee } = await runFinalMeasurements({ ...TASK, plan }, new Lines().kept, measurements, options)
  expect([losses.kind, knee.kind]).toEqual(['not-measured', 'not-measured'])
})
