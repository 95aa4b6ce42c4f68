import { expect, test } from 'vitest'
import { firstServers, serverDisks } from '../../src/plan/model/plan-layout.ts'
import type { RunPlan } from '../../src/plan/model/plan.ts'
import { zktune } from '../cli/zktune.ts'
import { slowInputs } from '../tools/recommend/known/slow-inputs.ts'

async function planFor({ from }: { from: string }, ...words: string[]): Promise<RunPlan> {
  const { stdout, stderr } = await zktune('bench', '--from', from, '--print-config', '--json', ...words)
  expect(stdout, stderr).not.toBe('')
  return JSON.parse(stdout) as RunPlan
}

test('each test server has the disk, the distance and the clients of its original', async () => {
  const plan = await planFor(
    slowInputs({}, { 1: { roundTripMs: 40.5, writesPerSecond: 150 }, 2: { syncMs: 9 }, 3: { writesPerSecond: 0 } }),
  )
  expect(serverDisks(plan).map((disk) => disk?.syncMs)).toEqual([0.4, 9, 0.4])
  expect(plan.links.filter(({ b }) => b === 3)).toMatchObject([{ a: 1, delayMs: 20 }])
  const sessions = firstServers(plan).slice(0, 16)
  expect([0, 1, 2].map((index) => sessions.filter((each) => each === index).length)).toEqual([12, 4, 0])
})

test('waits for a CPU become neither a disk nor a distance', async () => {
  const plan = await planFor(slowInputs({ threadMs: 4, roundTripMs: 15, syncMs: 5 }))
  expect([plan.links, serverDisks(plan)]).toEqual([[], [null, null, null]])
})

test.each([
  ['--profile', 'cloud-ssd'],
  ['--servers', '5'],
])('%s %s makes all servers alike', async (...words) => {
  expect((await planFor(slowInputs({ roundTripMs: 20 }), ...words)).layout).toBeUndefined()
})

test.each([
  ['at random times', { logQueueMs: 7 }, 1],
  ['after each answer', { logQueueMs: 13 }, 6],
  ['several at once', { logQueueMs: 13, sessionQueue: 4 }, undefined],
])('writes that come %s do so in the copy', async (_, delays, requestsInRow) => {
  const { workload } = await planFor(slowInputs({ syncMs: 15, ...delays }))
  expect(workload.shape.detail?.requestsInRow).toBe(requestsInRow)
})
