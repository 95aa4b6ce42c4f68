import { expect, test } from 'vitest'
import { plainForm } from './world/form.ts'
import type { SimServer } from './world/sim-server.ts'
import { World } from './world/world.ts'

/** A server without data joins a busy ensemble, and each write to its disk takes 100 ms. */
function newFollower(seed: number) {
  const world = new World({ seed, replicas: 3, faults: [], form: plainForm(3) })
  const [first, second, follower] = world.servers as [SimServer, SimServer, SimServer]
  const { scheduler } = follower.process
  const runFor = (ms: number): void => scheduler.runUntil(scheduler.nowMs + ms)
  for (const server of [first, second]) server.format()
  for (const { process } of [first, second, ...world.clients]) process.restart()
  for (let ms = 0; ms < 20_000 && first.appliedSlot < 100; ms++) runFor(1)
  const earlierSlots = first.appliedSlot
  follower.disk.conditions = { ...follower.disk.conditions, writeMs: [100, 100] }
  follower.process.restart()
  for (let ms = 0; ms < 5_000 && !follower.isServing; ms++) runFor(1)
  expect([follower.isServing, earlierSlots > 10]).toEqual([true, true])
  return { follower, earlierSlots, runFor }
}

test.each([1, 2, 3])('a new follower serves only when its disk has the history, seed %i', (seed) => {
  const { follower, earlierSlots } = newFollower(seed)
  expect(follower.storedSlot).toBeGreaterThanOrEqual(earlierSlots)
})

test.each([1, 2, 3])('the folder of a stopped follower has all that it served, seed %i', (seed) => {
  const { follower, runFor } = newFollower(seed)
  runFor(150)
  const served = follower.appliedSlot
  expect(follower.storedSlot).toBeLessThan(served)
  follower.stop()
  runFor(1_000)
  expect(follower.process.isUp).toBe(false)
  expect(follower.storedSlot).toBeGreaterThanOrEqual(served)
})
