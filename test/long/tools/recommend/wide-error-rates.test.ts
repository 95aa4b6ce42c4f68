import { expect, test } from 'vitest'
import { PLANTED, wideSearchRates } from '../../../tools/recommend/race/wide-error-rates.ts'

test.each(Object.keys(PLANTED))(
  'a wide search writes %s in most runs, and rarely a line without an effect',
  async (key) => {
    const { planted, idle } = await wideSearchRates(key, 60)
    console.log(`${key}: written in ${planted} of the runs, another line in ${idle}`)
    expect(planted).toBeGreaterThanOrEqual(0.8)
    expect(idle).toBeLessThanOrEqual(0.05)
  },
)
