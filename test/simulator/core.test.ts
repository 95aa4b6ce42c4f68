import { expect, test } from 'vitest'
import { CoreWorld } from './world/core-world.ts'

/** Seeds that found a bug in the past, with its description. */
const SEEDS_THAT_ONCE_FAILED = [
  [3, 1], // a leader whose log grew while it sent a snapshot never sent another one
  [3, 230_731_484], // with a phase-1 quorum of one, an unknown leader lost its disk and led its old ballot again
  [5, 44], // a voter that had lost its disk reported its snapshot to an older leader
] as const

const FRESH = [...Array(8).keys()].flatMap((seed) => [[3, 100 + seed] as const, [5, 200 + seed] as const])

for (const [replicas, seed] of [...SEEDS_THAT_ONCE_FAILED, ...FRESH]) {
  test(`${replicas} core replicas agree despite network faults, seed ${seed}`, () => {
    const world = new CoreWorld({ seed, replicas, stormMs: 2_000 })
    const result = world.run()
    expect(result.violations, `npm run sim -- --core --seed ${seed} --replicas ${replicas}`).toEqual([])
    expect(result.chosenCount).toBeGreaterThan(20)
  })
}

test('the same seed gives the same world', () => {
  const results = [7, 7].map((seed) => new CoreWorld({ seed, replicas: 3, stormMs: 1_000 }).run())
  expect(results[1]).toEqual(results[0])
})
