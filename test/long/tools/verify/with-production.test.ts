/** Lower limits that only the state of production can test. */
import { expect, test } from 'vitest'
import { rehearseChange } from '../../../integration/tools/verify/rehearsed-change.ts'
import { SINGLE, THREE, zooCfg } from '../../../tools/verify/rehearsal/sample-files.ts'
import { outcomeOf } from './rehearsal-outcome.ts'

const TREE = ['--tree', '50000x1KiB', '--json']
const STATE = [...TREE, '--watches', '20000', '--idle-sessions', '60']

test('a lower heap, initLimit and connection limit pass when production fits', async () => {
  // Without a limit, a log of 100,000 such writes fills the lower heap when a follower catches up.
  const limited = `${THREE}txnLogSizeLimitInKb=16384\npreAllocSize=8192\n`
  const before = zooCfg(limited.replace('Limit=10', 'Limit=60'), '-Xmx600m')
  const after = zooCfg(`${limited.replace('Limit=10', 'Limit=40')}maxCnxns=200\n`, '-Xmx300m')
  const rehearsal = await outcomeOf(rehearseChange({ before, after }, ...STATE), 0)
  expect(rehearsal).toMatchObject({ changes: ['initLimit', 'jvm.heapMiB', 'maxCnxns'], notRehearsed: [] })
})

test('a heap that the tree nearly fills fails, although the server starts', async () => {
  const change = { before: zooCfg(SINGLE, '-Xmx600m'), after: zooCfg(SINGLE, '-Xmx128m') }
  const rehearsal = await outcomeOf(rehearseChange(change, ...STATE), 3)
  expect(rehearsal?.steps[0]).toMatchObject({ served: true, problem: { kind: 'heap-too-small' } })
})

test('a heap below the size of the tree fails at the start', async () => {
  const change = { before: zooCfg(SINGLE, '-Xmx600m'), after: zooCfg(SINGLE, '-Xmx48m') }
  expect((await outcomeOf(rehearseChange(change, ...STATE), 3))?.reason).toContain('OutOfMemoryError')
})

test('a lower heap stays untested while the watches are unknown', async () => {
  const change = { before: zooCfg(SINGLE, '-Xmx600m'), after: zooCfg(SINGLE, '-Xmx300m') }
  const rehearsal = await outcomeOf(rehearseChange(change, ...TREE), 4)
  expect(rehearsal?.notRehearsed).toMatchObject([{ name: 'jvm.heapMiB' }])
})

test('a connection limit below the number of clients fails', async () => {
  const change = { before: SINGLE, after: `${SINGLE}maxCnxns=40\n` }
  const rehearsal = await outcomeOf(rehearseChange(change, '--idle-sessions', '60', '--json'), 3)
  expect(rehearsal?.steps[0]?.problem?.kind).toMatch(/clients-cut-off|did-not-serve/)
})
