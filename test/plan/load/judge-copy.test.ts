import { expect, test } from 'vitest'
import { doubtsOf, leadingCopy, type CopyCheck } from '../../../src/plan/workload/load/copy-check.ts'
import { judgeCopy } from '../../../src/plan/workload/load/judge-copy.ts'
import { copyCaveat, copyLine } from '../../../src/report/bench/copy-text.ts'
import { planFrom, recordOf, TABLES, type SomeFigures } from './recorded-programs.ts'

function check(copy: SomeFigures, production: SomeFigures = {}): CopyCheck {
  const own = { ...TABLES, ...copy }
  const recorded = { ...TABLES, ...production }
  const requests = 10 * ((own.readsPerSecond ?? 0) + (own.writesPerSecond ?? 0))
  const measured = { facts: recordOf(own), seconds: 10, loadSeconds: 10, requests, cpuSeconds: 1 }
  return judgeCopy(planFrom(recorded), recordOf(recorded), measured)
}

test('an equal copy matches, whatever its latency', () => {
  const equal = check({ readLatencyMs: 50 }, { readLatencyMs: 1 })
  expect([equal.verdict, copyLine(equal)]).toEqual([
    'matches',
    'matches production within 20 % in load and data; latency was not compared',
  ])
  expect(equal.figures.cpuUsPerRequest).toMatchObject({ copy: 500, verdict: null })
  expect(copyCaveat(equal, ['all.p99', 'heap.live'])).toBeNull()
})

test('allows for another rate, and names it', () => {
  const rates = { readsPerSecond: 300, writesPerSecond: 300, notificationsPerSecond: 300 }
  const faster = check({ ...rates, sentBytesPerSecond: 3 * TABLES.sentBytesPerSecond })
  expect(copyLine(faster)).toMatch(/^matches .* at 3(\.0)? times its rate;/)
})

test('only the metrics that depend on a different part have a doubt', () => {
  const smaller = check({ transactionBytes: 456 })
  expect(smaller.verdict).toBe('differs')
  expect(copyLine(smaller)).toMatch(/^differs from production in log bytes/)
  expect(copyCaveat(smaller, ['disk.space'])).toMatch(/; try --from with a data folder$/)
  expect(doubtsOf(smaller, 'snapshot.size')).toEqual([])
})

test('a value that either side lacks is no match', () => {
  const unknown = check({}, { sentBytesPerSecond: undefined })
  const unchecked = check({ transactionBytes: undefined })
  expect([unknown.verdict, unchecked.verdict]).toEqual(['incomplete', 'incomplete'])
  expect(copyCaveat(unknown, ['all.p99', 'heap.live'])).toMatch(/^speed may differ .* zktune record$/)
  expect(unchecked.figures.logBytesPerSecond).toMatchObject({ verdict: 'unchecked', helps: '--engine apache' })
})

test('a write that is too rare for the run is unchecked', () => {
  const { figures } = check({ writesPerSecond: 0 }, { writesPerSecond: 0.05 })
  expect(figures.writesPerSecond).toMatchObject({ verdict: 'unchecked', helps: 'a longer --duration' })
})

test('the worse of two trials stands for both, and one of three does not decide', () => {
  const good = check({})
  const bad = check({ notificationsPerSecond: 0 })
  expect([leadingCopy([bad, good]), leadingCopy([good, bad, undefined, good])]).toEqual([bad, good])
})

test('asks for a data folder if counters can miss a fifth of the log', () => {
  const caveatFor = (value: number): string | null => {
    const transactionBytes = { value, basis: 'estimated', source: 'mntr.txt', period: null } as const
    const facts = { ...recordOf({ ...TABLES, changesPerWrite: 1 }), transactionBytes }
    const measured = { facts, seconds: 1, loadSeconds: 1, requests: 200, cpuSeconds: null }
    return copyCaveat(judgeCopy(planFrom(TABLES), facts, measured), ['disk.space'])
  }
  expect([caveatFor(150), caveatFor(2_000)]).toEqual([expect.stringContaining('a data folder'), null])
})

test('spreads many watches as production does, also if nearly all of its clients are busy', () => {
  const { state } = planFrom({ ...TABLES, connections: 18, watches: 90_000, watchedPaths: 5_000 })
  expect(state).toMatchObject({ idleSessions: 18, watchedPaths: 5_000 })
})
