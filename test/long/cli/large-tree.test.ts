/** A comparison with a tree whose snapshots are large enough to delay requests, on the built-in engine. */
import { expect, test } from 'vitest'
import type { CompareResult } from '../../../src/tools/compare/compare-result.ts'
import { zktune } from '../../cli/zktune.ts'
import { written, ZOO_CFG } from '../../files/folder.ts'

const LOAD = ['--tree', '20000x1KiB', '--size', '200B', '--rate', '1000', '--warmup', '200ms']
const TIMEOUT_MS = 120_000

const cfg = (snapCount: number): string => written({ 'zoo.cfg': [...ZOO_CFG, `snapCount=${snapCount}`] })

test(
  'compare judges long cycles by their spikes, on servers that keep running',
  async () => {
    const { code, stdout } = await zktune('compare', cfg(20_000), cfg(200_000), ...LOAD, '--pairs', '2', '--json')
    expect(code).toBe(0)
    const { comparisons, trials, notes } = JSON.parse(stdout) as CompareResult
    expect(comparisons[0]?.figures[0]).toMatchObject({ metric: 'spike.perHour' })
    expect(comparisons[0]?.figures[0]?.ratio).toBeGreaterThan(0)
    expect(comparisons[0]?.figures[0]?.sharedSnapshots?.count).toBeGreaterThanOrEqual(4)
    const intervalOf = (label: string) => trials.find(({ arm }) => arm === label)?.cycle?.intervalMs ?? NaN
    expect(intervalOf('B') / intervalOf('A')).toBeCloseTo(10, -1)
    expect(trials.map(({ cycle }) => cycle?.isEstimate)).toEqual([true, true, true, true])
    expect(comparisons[0]?.figures.find(({ metric }) => metric === 'spike.height')?.value).toBeNull()
    expect(notes.map(({ text }) => text).join()).toContain('kept its servers running')
  },
  2 * TIMEOUT_MS,
)
