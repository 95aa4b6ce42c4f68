import fc from 'fast-check'
import { describe, expect, test } from 'vitest'

import {
  connectionLimit,
  measuredTimeouts,
  type MeasuredTimes,
} from '../../../src/tools/recommend/decision/measured-limits.ts'

const NOTHING: MeasuredTimes = { failoverMs: null }

function derived(text: string, facts: Partial<MeasuredTimes> = {}): Readonly<Record<string, string>> {
  const lines = text.split('\n').filter((line) => line !== '')
  const settings = lines.map((line) => ({ key: line.split('=')[0] ?? '', value: line.split('=')[1] ?? '' }))
  const found = measuredTimeouts({ settings }, { ...NOTHING, ...facts })
  return Object.fromEntries(found.map(({ key, to }) => [key, to]))
}

test('syncLimit is at least four times the slowest write', () => {
  const text = 'tickTime=2000\nsyncLimit=2\n'
  expect(derived(text, { stallMs: 900 })).toEqual({})
  expect(derived(text, { stallMs: 1_600 })).toEqual({ syncLimit: '4' })
  expect(derived('', { stallMs: 60_000 })).toEqual({})
})

describe('recovery times', () => {
  const returned = (lost: 'nothing' | 'data', syncMs: number) => {
    return { server: 2, lost, awayMs: 2_000, missedWrites: 9, startMs: 5_000, syncMs }
  }
  const recovery = (...returns: ReturnType<typeof returned>[]) => ({ tree: { znodes: 7_000, valueBytes: 64 }, returns })

  test('raise initLimit to three times the slowest sync of a server without data, and to at least 30 s', () => {
    const facts = { recovery: recovery(returned('data', 7_000), returned('data', 9_100), returned('nothing', 100)) }
    expect(derived(`tickTime=2000\ninitLimit=5\n`, facts)).toEqual({ initLimit: '15' })
    expect(derived(`tickTime=2000\ninitLimit=14\n`, facts)).toEqual({})
    expect(derived(`initLimit=5\n`, facts)).toEqual({ initLimit: '10' })
    expect(derived(`tickTime=2000\n`, facts)).toEqual({})
  })

  test('raise syncLimit to twice the slowest catch-up, or to four times the slowest write if that is longer', () => {
    const text = `tickTime=1000\nsyncLimit=2\n`
    const facts = { recovery: recovery(returned('data', 60_000), returned('nothing', 2_100)) }
    expect(derived(text, facts)).toEqual({ syncLimit: '5' })
    expect(derived(text, { ...facts, stallMs: 2_000 })).toEqual({ syncLimit: '8' })
  })

  test('never lower a setting', () => {
    fc.assert(
      fc.property(fc.nat(100_000), fc.nat(100_000), fc.integer({ min: 1, max: 60 }), (full, part, ticks) => {
        const text = `tickTime=2000\ninitLimit=${ticks}\nsyncLimit=${ticks}\n`
        const found = derived(text, { recovery: recovery(returned('data', full), returned('nothing', part)) })
        for (const to of Object.values(found)) expect(Number(to)).toBeGreaterThan(ticks)
        expect(2_000 * Number(found['initLimit'] ?? ticks)).toBeGreaterThanOrEqual(3 * full)
        expect(2_000 * Number(found['syncLimit'] ?? ticks)).toBeGreaterThanOrEqual(2 * part)
      }),
    )
  })
})

test('connectionLimit allows every client to connect twice from one address', () => {
  const server = { gaps: [], settings: [{ key: 'maxClientCnxns', value: '4' }] }
  expect(connectionLimit(server, 16).map(({ to }) => to)).toEqual(['40'])
  expect(connectionLimit({ gaps: [], settings: [] }, 30)).toEqual([])
  expect(connectionLimit({ gaps: [], settings: [{ key: 'maxClientCnxns', value: '0' }] }, 900)).toEqual([])
})
