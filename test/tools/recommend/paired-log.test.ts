import { setTimeout as sleep } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { Prng } from '../../../src/base/kernel/prng.ts'
import { runPairs } from '../../../src/tools/recommend/race/pairs/trial-pairs.ts'
import { armsOf } from '../compare/simulated-machine.ts'
import { TrialLog, type RunTrial } from '../../../src/tools/recommend/trials/trial-log.ts'
import { roundsOf } from './journal-in-memory.ts'

const SIDES = ['slow', 'quick']
const [setup = null] = armsOf(['open', 'open'], { closed: true }).map(({ plan }) => ({ plan, costs: [] }))
const CALM = {
  kind: 'measured',
  hasElection: false,
  hasBacklog: false,
  slowestMs: 5,
  hasReachedShare: false,
  isGeneratorFull: false,
} as const

async function pairs(canSlice: boolean, known: readonly object[] = [], spoilt = {}, earlierUs = 0) {
  const journal = [...known]
  let together = 0
  const run: RunTrial = async ({ configuration }, shared) => {
    await shared?.turn?.meet()
    if (shared?.turn) together++
    await sleep(configuration.get('side') === 'slow' ? 5 : 0)
    const signs = { ...CALM, ...(shared?.turn && configuration.get('side') === 'slow' && spoilt) }
    return {
      signs,
      outcome: { kind: 'measured', metrics: { 'all.mean': earlierUs }, steady: true },
      startedAt: '',
      tookMs: 1,
    }
  }
  const log = new TrialLog({
    rounds: roundsOf(journal),
    run: Object.assign(run, { servers: { kind: 'new' as const, setupOf: () => setup } }),
  })
  if (earlierUs > 0) await log.trial({ purpose: 'given', fraction: 1, configuration: new Map([['side', 'slow']]) })
  await runPairs(log, {
    sides: SIDES,
    order: new Prng(1),
    maySlice: canSlice,
    nextSides: ({ blocks }) => (blocks.length < 4 ? SIDES : []),
    requestOf: (side) => ({ purpose: 'validation', fraction: 1, configuration: new Map([['side', side]]) }),
  })
  return { kept: journal.slice(known.length), together, all: log.all, counted: log.records.map(({ number }) => number) }
}

test('trials in slices get the same journal as trials one after the other', async () => {
  const sliced = await pairs(true)
  expect(sliced.together).toBe(8)
  expect(sliced.kept).toEqual((await pairs(false)).kept)
})

test('a search that has ended within its second pair repeats that pair in slices', async () => {
  const { kept, all } = await pairs(false)
  const resumed = await pairs(true, kept.slice(0, 1))
  expect([resumed.all, resumed.kept, resumed.together]).toEqual([all, kept.slice(1), 6])
})

test.each([
  [900, 0],
  [150, 8],
])('a side with a known latency of %i ms loses no pair to short slices', async (slowestMs, sliced) => {
  const { together, all, counted } = await pairs(true, [], { slowestMs }, 1_000 * slowestMs)
  expect([together, all.length, counted.length]).toEqual([sliced, 9, 9])
})

test.each([{ hasElection: true }, { hasBacklog: true }, { slowestMs: 900 }])(
  'a pair with %o is repeated on both sides without slices, also after a resume',
  async (spoilt) => {
    const { kept, together, counted } = await pairs(true, [], spoilt)
    expect([together, counted]).toEqual([2, [3, 4, 5, 6, 7, 8, 9, 10]])
    expect(await pairs(true, kept.slice(0, 2))).toMatchObject({ together: 0, counted })
  },
)
