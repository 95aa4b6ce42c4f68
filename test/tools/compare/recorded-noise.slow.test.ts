import { mean } from 'simple-statistics'
import { expect, test } from 'vitest'
import { CHOSEN, constantsOf, HELD_OUT, RECORDINGS, THROUGHPUT } from '../../../bench/judge/recordings.ts'
import { meanWrong, ofEnsembles, ofTrials, sidesOf, simulate, type Scenario } from '../../../bench/judge/simulation.ts'
import { exitCodeOf } from '../../../src/cli/compare/compare-command.ts'
import { RECORDED_NOISE } from '../../../src/tools/experiment/recorded-noise.ts'
import { GAIN_LENGTH } from '../../../src/tools/recommend/design/measure-gain.ts'

const alone = ofTrials({ [THROUGHPUT]: RECORDINGS.get('apache')?.[THROUGHPUT] ?? [] })
const ALL = [...CHOSEN.values(), ...HELD_OUT.values()]
const BY_TREE = {
  small: ALL.filter(({ flags }) => flags.tree === undefined),
  large: ALL.filter(({ flags }) => flags.tree !== undefined),
}
const FRESH = { engine: 'apache', freshJvm: true, metric: [THROUGHPUT] } as const

test('each constant of the noise is that of its recording', () => {
  expect(RECORDED_NOISE).toEqual(Object.fromEntries([...CHOSEN].map(([name, own]) => [name, constantsOf(own)])))
})

test.for(
  (['small', 'large'] as const).flatMap((tree) =>
    [2, 6].flatMap((count) => [1, 2].map((loudness) => ({ tree, count, loudness }))),
  ),
)(
  'at most 2 of 100 comparisons of $count equal sides with a $tree tree find a difference, at $loudness times the recorded noise',
  async ({ tree, count, loudness }) => {
    const scenarios = BY_TREE[tree].map((own) => ({
      ...sidesOf(own, count),
      noise: ofEnsembles(own),
      loudness,
    }))
    expect(await meanWrong(scenarios, 120 / count)).toBeLessThanOrEqual(0.02)
  },
)

test('at twice the noise, recommend confirms most gains of 70 %, and at most 2 of 100 that do not exist', async () => {
  const scenarios = BY_TREE.small
    .filter(({ sides }) => new Set(sides).size === 1)
    .map((own) => ({ ...sidesOf(own, 2), noise: ofEnsembles(own), loudness: 2, length: GAIN_LENGTH }))
  expect(await meanWrong(scenarios, 50)).toBeLessThanOrEqual(0.02)
  const found: number[] = []
  for (const each of scenarios) found.push((await simulate({ ...each, effects: { [THROUGHPUT]: 1.7 } }, 25)).found)
  expect(mean(found)).toBeGreaterThan(0.85)
})

test('the simulation counts wrong verdicts: servers that differ far more than recorded get them', async () => {
  const { wrong } = await simulate(
    {
      noise: (prng) => () => {
        const error = prng.float()
        return () => ({ [THROUGHPUT]: error })
      },
    },
    40,
  )
  expect(wrong).toBeGreaterThan(0.2)
})

test.each([
  { ratio: 0.1, pairs: 3.2 },
  { ratio: 1.5, pairs: 9 },
])('a ratio of $ratio is found in fewer than $pairs pairs on average', async ({ ratio, pairs }) => {
  const { found, meanPairs } = await simulate({ noise: alone, flags: FRESH, effects: { [THROUGHPUT]: ratio } }, 100)
  expect(found).toBeGreaterThan(0.9)
  expect(meanPairs).toBeLessThan(pairs)
})

test('a gate on a noisy p99 never passes a side that looks worse and may have doubled, and passes equal sides', async () => {
  const noise = ofTrials({ 'all.p99': RECORDINGS.get('apache')?.['all.p99'] ?? [] })
  const flags = { metric: ['p99'], failOn: 'worse' }
  const gates = async (scenario: Omit<Scenario, 'noise' | 'flags'>) =>
    (await simulate({ noise, flags, ...scenario }, 30)).results.map((result) => {
      const { ratio = null, high = null } = result.comparisons[0]?.figures[0] ?? {}
      return { code: exitCodeOf(result, ['worse']), mayHaveDoubled: (ratio ?? 1) > 1 && (high ?? 0) >= 2 }
    })
  const sides = ['durable', 'batched-sync']
  const doubled = await gates({ sides, effects: { 'all.p99': 2 }, loudness: 2 })
  expect(doubled.filter(({ code, mayHaveDoubled }) => code === 0 && mayHaveDoubled)).toEqual([])
  expect(doubled.map(({ code }) => code)).toContain(4)
  expect((await gates({ loudness: 2 })).filter(({ code }) => code !== 0)).toEqual([])
  expect((await gates({ sides })).filter(({ code }) => code !== 0).length).toBeLessThanOrEqual(1)
})
