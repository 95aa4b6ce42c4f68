/** False verdicts on the recordings with new servers for each pair. */
import { expect, test } from 'vitest'
import { RECORDINGS, THROUGHPUT } from '../../../../bench/judge/recordings.ts'
import { meanWrong, ofTrials, simulate, type Scenario } from '../../../../bench/judge/simulation.ts'

const alone = ofTrials({ [THROUGHPUT]: RECORDINGS.get('apache')?.[THROUGHPUT] ?? [] })
const FRESH = { engine: 'apache', freshJvm: true, metric: [THROUGHPUT] } as const

test.each<Omit<Scenario, 'noise'>>([
  { flags: FRESH },
  { flags: FRESH, loudness: 2 },
  { flags: FRESH, sides: ['open', 'open', 'open'] },
  { flags: { failOn: 'worse' } },
  { flags: { pairs: '3' } },
])('the same holds with new servers for each pair: %j', async (scenario) => {
  const scenarios = [...RECORDINGS.values()].flatMap((recording) => {
    const metric = Object.keys(recording).filter((name) => name.startsWith('all.'))
    return metric.length === 0 ? [] : { ...scenario, flags: { ...scenario.flags, metric }, noise: ofTrials(recording) }
  })
  expect(await meanWrong(scenarios, 40)).toBeLessThanOrEqual(0.02)
})

test('the bound holds for a look after each of 30 pairs', async () => {
  const flags = { metric: [THROUGHPUT], pairs: '30', failOn: 'worse' }
  expect((await simulate({ noise: alone, flags }, 200)).wrong).toBeLessThanOrEqual(0.02)
})
