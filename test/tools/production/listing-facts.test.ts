import { expect, test } from 'vitest'
import { MIB } from '../../../src/base/kernel/units.ts'
import { UNKNOWN_PRODUCTION } from '../../../src/config/production/production.ts'
import { readStatedFlags, withStatedValues } from '../../../src/config/production/stated-facts.ts'
import type { Problem } from '../../../src/base/kernel/problems.ts'
import { readListing } from '../../../src/tools/inputs/folder-listing.ts'
import { listingFacts, listingNotes } from '../../../src/tools/production/listing-facts.ts'
import { inputsOf, pasted } from '../doctor/diagnosis-of.ts'

const OWNER = '-rw-r--r--. 1 zk zk'
/** 60,000 writes apart. */
const NAMES = ['snapshot.300000010', 'snapshot.30000ea70']

function listingOf(lines: readonly string[]) {
  const listing = readListing('ls.txt', lines.join('\r\n'))
  if (listing === null) throw new Error('the lines are no listing')
  return listing
}

function valuesOf(lines: readonly string[]): Record<string, unknown> {
  return Object.fromEntries(Object.entries(listingFacts(listingOf(lines))).map(([name, { value }]) => [name, value]))
}

test.each([
  ['ls -l', '314572800 Sep  7 09:10', '314572800 Sep  7 09:20'],
  ['ls -lh', '300M Sep  7 09:10', '300M Sep  7 09:20'],
  ['BusyBox', '300.0M Sep  7 09:10', '300.0M Sep  7 09:20'],
  ['German', '300,0M  7. Mär 09:10', '300,0M  7. Mär 09:20'],
  ['French', '300M  7 juil. 09:10', '300M  7 juil. 09:20'],
  ['Chinese', '300M 9月   7 09:10', '300M 9月   7 09:20'],
  ['long-iso', '300M 2025-09-07 09:10', '300M 2025-09-07 09:20'],
  ['full-iso', '314572800 2025-09-07 09:10:05.120000000 +0200', '314572800 2025-09-07 09:20:05.900000000 +0200'],
  ['BSD with -T', '300M Sep  7 09:10:05 2025', '300M Sep  7 09:20:05 2025'],
  ['grouped digits', '314,572,800 Sep 7 09:10', '314,572,800 Sep 7 09:20'],
  ['a new year', '300M Dec 31 23:55', '300M Jan  1 00:05'],
])('reads the size and the write rate from %s', (_, ...columns) => {
  const lines = columns.map((each, index) => `${OWNER} ${each} /data/version-2/${NAMES[index]}`)
  const expected = { snapshotBytes: 300 * MIB, writesPerSecond: 100, snapshotsPerHour: 6 }
  expect([valuesOf(['total 601M', ...lines]), valuesOf(lines.toReversed())]).toEqual([expected, expected])
})

test.each([
  ['du -h', ['300M\t./snapshot.1']],
  ['dir', ['07/09/2025  09:10 AM       314,572,800 snapshot.1']],
  ['a snapshot that is still written', [`${OWNER} 300M Sep 7 09:10 snapshot.1`, `${OWNER} 2M Sep 7 09:10 snapshot.f0`]],
  ['two leaders', [`${OWNER} 300M Sep 7 09:10 snapshot.100000005`, `${OWNER} 300M Sep 7 09:20 snapshot.200000900`]],
  [
    'a year in place of a time',
    [`${OWNER} 300M Jan 7 2020 snapshot.1`, `${OWNER} 300M Sep 7 09:20 snapshot.900 # new`],
  ],
])('reads only the size from %s, and says so', (_, lines) => {
  expect(valuesOf(lines)).toEqual({ snapshotBytes: 300 * MIB })
  expect(listingNotes(listingOf(lines))).toEqual([expect.stringContaining('no write rate')])
})

test('takes the rate and the size of a write from long logs', () => {
  const logs = ['1', 'ea61', '1d4c1'].map((zxid, index) => `${OWNER} 640M Sep 7 09:${index}0 log.${zxid}`)
  expect(valuesOf(logs)).toEqual({ writesPerSecond: 100, transactionBytes: Math.round((608 * MIB) / 60_000) })
})

test('warns that a compressed snapshot is smaller than the tree', () => {
  expect(listingNotes(listingOf([`${OWNER} 30M Sep 7 09:10 snapshot.1.snappy`])).join()).toContain('compressed')
})

test('doctor reports large and frequent snapshots, and doubts an empty file', async () => {
  const frequent = NAMES.map((name, index) => `${OWNER} 2.0G Sep 7 09:1${3 * index} ${name}`)
  expect((await pasted(frequent)).incidents).toMatchObject([{ kind: 'frequent-snapshots' }])
  expect((await pasted([`${OWNER} 0 Sep 7 09:10 log.5`])).doubts.join()).toContain('log.5 is empty')
})

test.each([
  ['zk_znode_count\t1,200,000', '1200000'],
  ["zk_znode_count 600'000", '600000'],
  ['zk_znode_count\t1.200.000', '1200000'],
  ['Node count: 20,000', '20000'],
])('reads the number in %j', async (text, value) => {
  const { answers } = await inputsOf(['-'], [Buffer.from(`${text}\n`)])
  expect(answers[0]?.answer.counters.get('znode_count')).toBe(value)
})

test('--snapshot-size gives the size of the data beside a number of znodes', () => {
  const values = readStatedFlags({ tree: '1000000', snapshotSize: '1076000000B' }, [])
  expect(withStatedValues(UNKNOWN_PRODUCTION, values)).toMatchObject({ dataBytes: { value: 1_000_000_000 } })
})

test.each([
  [{ tree: '2GB' }, '--snapshot-size 2GB'],
  [{ tree: '1000x1KiB', snapshotSize: '1GiB' }, '--tree 1000,'],
  [{ tree: '5m', snapshotSize: '10MiB' }, 'without compression'],
])('refuses %j', (flags, mend) => {
  const problems: Problem[] = []
  readStatedFlags(flags, problems)
  expect(problems).toMatchObject([{ mend: expect.stringContaining(mend) as string }])
})
