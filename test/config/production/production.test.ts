import { expect, test } from 'vitest'
import { clientCount, meanValueBytes } from '../../../src/config/production/derived-figures.ts'
import { grown } from '../../../src/config/production/growth.ts'
import { mergedFacts } from '../../../src/config/production/merge.ts'
import { stated, UNKNOWN_PRODUCTION, type Fact } from '../../../src/config/production/production.ts'

function fact(value: number, basis: Fact['basis'] = 'measured'): Fact {
  return { value, basis, source: 'mntr.txt', period: null }
}

test('a stated value wins over a measured one, and that over an estimated one, in any order', () => {
  const parts = [
    { znodes: stated(5, '--tree'), liveHeapBytes: fact(900, 'estimated') },
    { znodes: fact(70), liveHeapBytes: fact(30) },
  ]
  for (const order of [parts, parts.toReversed()]) {
    expect(mergedFacts(order)).toEqual({ znodes: stated(5, '--tree'), liveHeapBytes: fact(30) })
  }
})

test('several readings give the highest demand and the lowest limit', () => {
  const merged = mergedFacts([
    { watches: fact(30), heapBytes: fact(100) },
    { watches: fact(50), heapBytes: fact(200) },
    { watches: fact(40) },
  ])
  expect(merged).toEqual({ watches: fact(50), heapBytes: fact(100) })
})

test('growth multiplies data, clients and rates, and leaves machines and unknown values', () => {
  const today = { ...UNKNOWN_PRODUCTION, znodes: fact(101), writesPerSecond: fact(0.5), cores: fact(4) }
  expect(grown(today, 2.5)).toEqual({
    inputs: [],
    growth: 2.5,
    znodes: fact(253, 'estimated'),
    writesPerSecond: fact(1.25, 'estimated'),
    cores: fact(4),
  })
})

test('the mean value is the data without the paths', () => {
  expect(meanValueBytes({ znodes: fact(10), dataBytes: fact(1_200), pathBytes: fact(200) })).toBe(100)
  expect(meanValueBytes({ znodes: fact(10), dataBytes: fact(120) })).toBe(0)
  expect(meanValueBytes({ znodes: fact(10) })).toBeNull()
})

test('clients are global and local sessions, and at least the connections', () => {
  expect(clientCount({ sessions: fact(3), localSessions: fact(4), connections: fact(5) })).toBe(7)
  expect(clientCount({ sessions: fact(3), connections: fact(5) })).toBe(5)
  expect(clientCount({})).toBeNull()
})
