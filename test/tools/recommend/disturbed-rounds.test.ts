import { expect, test } from 'vitest'
import { Disturbed } from '../../../src/base/kernel/disturbance.ts'
import { Prng } from '../../../src/base/kernel/prng.ts'
import { DisturbanceLog } from '../../../src/harness/measure/machine/disturbance-log.ts'
import { spareEntries, trialsIn } from '../../../src/tools/recommend/trials/saved-rounds.ts'
import { type RunTrial, TrialLog } from '../../../src/tools/recommend/trials/trial-log.ts'
import { runPairs } from '../../../src/tools/recommend/race/pairs/trial-pairs.ts'
import { roundsOf } from './journal-in-memory.ts'

/** Two pairs. @param script the speed of the machine in each new trial, or its error @returns the speeds in each pair */
async function pairsOf(journal: object[], script: (number | Disturbed)[], sides = ['1', '2']): Promise<unknown> {
  const run: RunTrial = () => {
    const speed = script.shift() ?? new Error('one trial too many')
    if (typeof speed !== 'number') return Promise.reject(speed)
    return Promise.resolve({
      outcome: { kind: 'measured', metrics: { speed }, steady: true },
      startedAt: '',
      tookMs: 1,
    })
  }
  const servers = { kind: 'new' as const, setupOf: () => null, disturbances: new DisturbanceLog() }
  const log = new TrialLog({
    rounds: roundsOf(journal),
    run: Object.assign(run, { servers }),
  })
  const { blocks } = await runPairs(log, {
    sides,
    order: new Prng(1),
    requestOf: (side) => ({ purpose: 'validation', fraction: 1, configuration: new Map([['maxBatchSize', side]]) }),
    nextSides: (soFar) => (soFar.blocks.length < 2 ? sides : []),
  })
  expect(log.all).toHaveLength(4)
  return blocks.map((block) => sides.map((side) => block.get(side)?.outcome.metrics?.['speed']).join(':'))
}

test('repeats both trials of a pair after a suspension, and the journal gives the repeated ones', async () => {
  const journal: object[] = []
  const suspension = new Disturbed({ kind: 'suspension', durationMs: 5_000 })
  expect(await pairsOf(journal, [40, 40, 40, suspension, 250, 250])).toEqual(['40:40', '250:250'])
  expect(await pairsOf(journal, [])).toEqual(['40:40', '250:250'])
})

test('repeats the unfinished pair of a resumed search', async () => {
  const journal: object[] = []
  await expect(pairsOf(journal, [40, 40, 40, new Disturbed({ kind: 'closed-terminal' })])).rejects.toThrow('terminal')
  expect(await pairsOf(journal, [250, 250])).toEqual(['40:40', '250:250'])
  expect(await pairsOf(journal, [])).toEqual(['40:40', '250:250'])
})

test('another budget takes whole pairs, and never joins trials that ran beside other sides', async () => {
  const first: object[] = []
  await pairsOf(first, [10, 10, 20, 20], ['1', '2'])
  await pairsOf(first, [30, 30, 40, 40], ['1', '3'])
  const renewed = [...spareEntries(first)]
  expect(trialsIn(renewed)).toEqual([])
  expect(await pairsOf(renewed, [50, 50, 60, 60], ['2', '3'])).toEqual(['50:50', '60:60'])
  expect(await pairsOf(renewed, [], ['2', '1'])).toEqual(['10:10', '20:20'])
  expect(trialsIn(renewed).map(({ outcome }) => outcome.metrics?.['speed'])).toEqual([10, 10, 20, 20])
})
