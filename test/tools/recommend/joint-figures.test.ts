import { expect, test } from 'vitest'
import { MIB } from '../../../src/config/sizing/memory.ts'
import { costFigures } from '../../../src/tools/recommend/joint/joint-figures.ts'

test.each([
  ['cpu.perRequest', 200, [300, 320], 310],
  ['cpu.perRequest', 200, [300], null],
  ['cpu.perRequest', 200, [300, 210], null],
  ['cpu.perRequest', 200, [100, 100], null],
  ['memory.peak', 600 * MIB, [900 * MIB], 900 * MIB],
  ['memory.peak', 200 * MIB, [300 * MIB], null],
  ['memory.peak', 2_000 * MIB, [2_200 * MIB], null],
  ['write.p50', 2_000, [4_000, 4_000], null],
])('%s of %d today and %j with the changes has the price %s', (metric, today, values, promised) => {
  const pairs = values.map((value) => ({ today: { [metric]: today }, changed: { [metric]: value } }))
  expect(costFigures(pairs, [])).toMatchObject(promised === null ? [] : [{ metric, today, promised, effect: 'worse' }])
})
