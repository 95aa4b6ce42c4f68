import { expect, test } from 'vitest'
import type { BenchResult } from '../../../../src/harness/measure/result/bench-result.ts'
import { zktune } from '../../../cli/zktune.ts'
import { slowInputs } from '../../../tools/recommend/known/slow-inputs.ts'

async function copyOf({ from }: { from: string }): Promise<BenchResult> {
  const { stdout, stderr } = await zktune('bench', '--from', from, '--duration', '2s', '--warmup', '500ms', '--json')
  expect(stdout, stderr).not.toBe('')
  return JSON.parse(stdout) as BenchResult
}

test('real servers get the leader, the delays and the clients of production', async () => {
  const { breakdown } = await copyOf(slowInputs({ roundTripMs: 40 }, { 1: { syncMs: 60 }, 3: { writesPerSecond: 0 } }))
  const [first, , third] = breakdown?.servers ?? []
  expect(third).toMatchObject({ role: 'leader', write: null })
  expect(first?.log?.syncMs).toBeGreaterThan(55)
  expect(breakdown?.write?.meanMs).toBeGreaterThan(75)
})

test('the check names the stage in which the copy is faster', async () => {
  const { copy } = await copyOf(slowInputs({ batchMs: 900 }))
  expect(copy?.stages).toMatchObject({ verdict: 'faster', stage: 'logWait' })
})
