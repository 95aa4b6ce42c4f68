import { describe, expect, test } from 'vitest'

import { trialsIn } from '../../../../src/tools/recommend/trials/saved-rounds.ts'
import type { LoggedTrial } from '../../../../src/tools/recommend/trials/logged-trial.ts'
import { changedKeys } from '../../../../src/tools/recommend/space/configuration-space.ts'
import { normal } from '../../../../src/tools/recommend/search/coded-space.ts'
import { outcomeOf, tuned } from '../../../tools/recommend/synthetic.ts'

const HARMLESS = 'preAllocSize=32768\ntickTime=2000\nadmin.enableServer=false\n'

describe('runTuning', () => {
  test('reverts harmful settings of the starting file and keeps harmless ones', async () => {
    const others: string[] = []
    for (let seed = 1; seed <= 20; seed++) {
      const { rows, recommended } = await tuned(`maxBatchSize=20\nsnapCount=500\n${HARMLESS}`, {
        trials: 50,
        seed,
      })
      // A snapCount above its default is an offer.
      const gains = rows.filter(({ outcome }) => outcome === 'gain')
      const kept = gains.flatMap(({ candidate }) => Object.keys(candidate.settings))
      const harmful = ['maxBatchSize', 'snapCount']
      expect(kept).toEqual(expect.arrayContaining(harmful))
      others.push(...kept.filter((key) => !harmful.includes(key)))
      expect(Number(recommended.get('maxBatchSize'))).toBeGreaterThan(200)
      // (500/20)^0.35 × (60000/500)^0.2 = 8.04
      expect(
        gains
          .flatMap(({ effects }) => effects.slice(0, 1))
          .reduce((ratio, { before, after }) => (ratio * after) / before, 1),
      ).toBeGreaterThan(5)
    }
    // Noise may confirm a change without effect in 5 % of the runs.
    expect(others.length).toBeLessThanOrEqual(1)
  })

  test('changes no harmless value in a bundle when the budget is short', async () => {
    const { recommended } = await tuned(`maxBatchSize=20\n${HARMLESS}`, { trials: 20, triesDefaults: true })
    expect(Object.fromEntries(recommended)).toMatchObject({ maxBatchSize: '1000', preAllocSize: '32768' })
  })

  test('prefers the default when the model cannot distinguish it from the chosen value', async () => {
    // All batch sizes from 500 are equally good.
    const kept: LoggedTrial[] = []
    const text = `maxBatchSize=20\nsnapCount=500\n${HARMLESS}`
    const { recommended } = await tuned(text, { trials: 50, seed: 3, kept })
    expect(recommended.get('maxBatchSize')).toBe('1000')
    const searched = kept.filter(({ purpose }) => purpose === 'search')
    expect(searched.map(({ configuration }) => configuration.get('maxBatchSize'))).not.toContain('1000')
  })

  test.each([
    [{ cause: 'snapshots', setting: null }, 'snapCount'],
    [{ cause: 'setting', setting: 'maxBatchSize' }, 'maxBatchSize'],
  ] as const)('first tries the knob for the bottleneck %j', async (bottleneck, key) => {
    const kept: LoggedTrial[] = []
    const outcome: typeof outcomeOf = (...given) => ({ ...outcomeOf(...given), bottleneck })
    await tuned(`maxBatchSize=20\nsnapCount=500\n${HARMLESS}`, { trials: 8, outcome, kept })
    const [start = new Map(), first = new Map()] = kept.map(({ configuration }) => configuration)
    expect(changedKeys(start, first)).toEqual([key])
  })

  test('uses full-length trials when most of a trial is start and warm-up', async () => {
    const kept: LoggedTrial[] = []
    await tuned(`maxBatchSize=20\n${HARMLESS}`, { trials: 30, fixedCost: 0.85, kept })
    expect(kept.filter(({ fraction }) => fraction < 1)).toEqual([])
  })

  test('gives the search half of the trials, also after further long warm-ups', async () => {
    const kept: LoggedTrial[] = []
    const options = {
      budgetMs: 600_000,
      firstTrialsMs: [60_000, 60_000, 55_000, 45_000],
      fixedCost: 0.85,
      triesDefaults: true,
      kept,
    }
    await tuned(`maxBatchSize=20\n${HARMLESS}`, options)
    // 546 s are for trials, and 180 s of them go into warm-ups: 36 trials fit.
    expect(kept.filter(({ purpose }) => purpose === 'search' || purpose === 'given').length).toBeGreaterThanOrEqual(18)
  })

  test('removes a delay that is caused by two settings together', async () => {
    const outcome: typeof outcomeOf = (configuration, prng) => {
      const number = (key: string): number => Number(configuration.get(key))
      const delay = Math.min(number('flushDelay'), number('maxWriteQueuePollTime'))
      const seen = Math.exp(9 - 0.01 * delay + 0.04 * normal(prng))
      return { kind: 'measured', metrics: { 'all.opsPerSecond': seen }, steady: true }
    }
    const text = `flushDelay=300\nmaxWriteQueuePollTime=300\n${HARMLESS}`
    const { verdict, recommended } = await tuned(text, { outcome, trials: 36 })
    expect(verdict.kind).toBe('better')
    const left = ['flushDelay', 'maxWriteQueuePollTime'].map((key) => Number(recommended.get(key)))
    expect(Math.min(...left)).toBeLessThan(30)
  })

  test('reports that a good file needs no change', async () => {
    const { verdict, recommended, start } = await tuned(HARMLESS, { trials: 24 })
    expect(verdict.kind).toBe('already-fine')
    expect(recommended).toEqual(start)
  })

  test('reports the reason when no configuration works, and recommends nothing', async () => {
    const outcome = () => ({ kind: 'failed', why: 'did-not-boot', what: 'no Java', metrics: null }) as const
    const { verdict, made } = await tuned(HARMLESS, { trials: 12, outcome })
    expect([verdict, made]).toEqual([{ kind: 'nothing-works', what: 'no Java' }, {}])
  })

  test.each([20, 28, 44])('runs at most %d trials when that is the budget, and confirms the result', async (trials) => {
    const { records, verdict } = await tuned(`maxBatchSize=20\nsnapCount=500\n${HARMLESS}`, {
      trials,
      triesDefaults: true,
    })
    expect(records.length).toBeLessThanOrEqual(trials)
    // A gain by a factor needs three pairs.
    expect(records.filter(({ purpose }) => purpose === 'validation').length).toBeGreaterThanOrEqual(6)
    expect(verdict.kind).toBe('better')
  })

  test('ends within a budget of time', async () => {
    for (const minutes of [4, 10]) {
      const { records, verdict } = await tuned(`maxBatchSize=20\n${HARMLESS}`, {
        budgetMs: minutes * 60_000,
        triesDefaults: true,
      })
      expect(records.reduce((sum, { tookMs }) => sum + tookMs, 0)).toBeLessThanOrEqual(minutes * 60_000)
      expect(verdict.kind).toBe('better')
    }
  })

  test.each([1, 4, 7])(
    'confirms a change for each of four harmful settings, and offers that of the limit: seed %i',
    async (seed) => {
      const outcome: typeof outcomeOf = (configuration, prng, fraction) => {
        const { metrics } = outcomeOf(configuration, prng, fraction)
        const factor = Math.min(1, Number(configuration.get('globalOutstandingLimit')) / 200) ** 0.4
        return {
          kind: 'measured',
          metrics: { 'all.opsPerSecond': factor * (metrics?.['all.opsPerSecond'] ?? 0) },
          steady: true,
        }
      }
      const text = 'flushDelay=100\nglobalOutstandingLimit=10\nmaxBatchSize=1\nsnapCount=200\n'
      const { recommended, rows } = await tuned(text, { seed, trials: 60, outcome, triesDefaults: true })
      expect(rows.find(({ candidate }) => 'globalOutstandingLimit' in candidate.settings)).toMatchObject({
        outcome: 'gain',
        candidate: { needsConsent: true },
      })
      expect(Object.fromEntries(recommended)).toMatchObject({
        flushDelay: '0',
        globalOutstandingLimit: '10',
        maxBatchSize: '1000',
        snapCount: '100000',
      })
    },
  )

  test('keeps a working start when the budget ends after its trial', async () => {
    const { verdict, records } = await tuned(HARMLESS, { budgetMs: 90_000, firstTrialsMs: [85_000] })
    expect([verdict.kind, records.length]).toEqual(['already-fine', 1])
  })

  test('gives a single change the effect that the confirmation measured', async () => {
    const { verdict, rows } = await tuned(`maxBatchSize=20\n${HARMLESS}`, { trials: 20 })
    const { before = NaN, after = NaN, low, high } = rows.find(({ outcome }) => outcome === 'gain')?.effects[0] ?? {}
    expect(verdict).toMatchObject({ kind: 'better', gain: { ratio: after / before, low, high } })
  })
})

describe('a resumed tuning', () => {
  test('runs the same trials and returns the same result as an uninterrupted one', async () => {
    const text = `maxBatchSize=20\n${HARMLESS}`
    const whole = await tuned(text, { trials: 16 })
    // Trial 1 runs alone, and the last trial is the second of its pair. No pair spans a break, so the first of that pair runs again.
    for (const [dieIn, repeated] of [
      [1, 0],
      [9, 0],
      [whole.records.length - 1, 0],
      [whole.records.length, 1],
    ] as const) {
      const kept: LoggedTrial[] = []
      const journal: object[] = []
      await expect(tuned(text, { trials: 16, kept, journal, dieIn })).rejects.toThrow('killed')
      expect(kept).toHaveLength(dieIn - 1)
      const more: LoggedTrial[] = []
      const resumed = await tuned(text, { trials: 16, journal, kept: more })
      expect(more).toHaveLength(whole.records.length - dieIn + 1 + repeated)
      expect(resumed).toEqual(whole)
    }
  })

  test('measures the trials that the journal of another tuning lacks, and then lists only its own', async () => {
    const journal: object[] = []
    const kept: LoggedTrial[] = []
    await tuned('maxBatchSize=20\n', { trials: 12, journal })
    const { records } = await tuned('maxBatchSize=20\n', { trials: 12, journal, kept, seed: 2 })
    expect(kept.length).toBeGreaterThan(0)
    expect(trialsIn(journal)).toEqual(records)
  })
})

test('runTuning never recommends a configuration that broke a constraint, even when it is the fastest', async () => {
  const outcome: typeof outcomeOf = (configuration, prng, fraction) => {
    const seen = outcomeOf(configuration, prng, fraction)
    if (seen.metrics === null || Number(configuration.get('flushDelay')) === 0) return seen
    const metrics = { 'all.opsPerSecond': 2 * (seen.metrics['all.opsPerSecond'] ?? 0) }
    return { kind: 'failed', why: 'broke-constraint', what: 'set.p99<20ms', metrics }
  }
  const { recommended } = await tuned('maxBatchSize=20\n', { outcome, trials: 24 })
  expect(recommended.get('flushDelay')).toBe('0')
})
