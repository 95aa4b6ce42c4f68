import { expect, onTestFinished, test, vi } from 'vitest'
import { SuspensionWatch } from '../../../src/base/io/suspension-watch.ts'

test('reports the sleep of a laptop, but no correction of the clock', () => {
  const clock = vi.spyOn(Date, 'now').mockReturnValue(0)
  onTestFinished(() => clock.mockRestore())
  const minutes: number[] = []
  using watch = new SuspensionWatch((ms) => minutes.push(Math.round(ms / 60_000)))
  for (const nowMs of [4_000, 3_000, 3_000 + 110 * 60_000]) {
    clock.mockReturnValue(nowMs)
    watch.look()
  }
  expect(minutes).toEqual([110])
})
