import { expect, test } from 'vitest'
import type { VerifyResult } from '../../../../src/tools/verify/verify-result.ts'
import { faultsOf } from '../../../cli/schema/published-schema.ts'
import { zooCfg } from '../../../tools/verify/rehearsal/sample-files.ts'
import { leftIn, processesIn } from '../../command-line.ts'
import { rehearseChange } from './rehearsed-change.ts'

test('a rehearsal uses Apache, reports why a server does not start, and moves its files back', async () => {
  const before = 'tickTime=2000\nclientPort=2181\ndataDir=FOLDER/data\n'
  const { run, folder } = rehearseChange(
    { before, after: zooCfg(`${before}dataLogDir=FOLDER/log\n`, '-Xlog:nosuchtag') },
    '--json',
  )
  expect([await run.ended, run.stderr]).toEqual([3, expect.stringContaining('Rehearsing with Apache ZooKeeper')])
  const result = JSON.parse(run.stdout) as VerifyResult
  expect(result).toMatchObject({
    engine: 'apache',
    verdict: 'violated',
    rehearsal: {
      verdict: 'failed',
      changes: ['dataLogDir', '-Xlog'],
      steps: [
        { direction: 'change', served: false },
        { direction: 'rollback', served: true, clientsConnected: true, problem: null },
      ],
    },
  })
  expect(result.rehearsal?.reason).toMatch(/did not start.*Java Virtual Machine/)
  expect(result.rehearsal?.longestOutageMs).toBeGreaterThan(300)
  expect(result.rehearsal?.longestWaitMs).toBeGreaterThan(result.rehearsal?.longestOutageMs ?? NaN)
  expect(result.promises.filter(({ verdict }) => verdict !== 'held')).toEqual([])
  expect(faultsOf(result, 'VerifyResult')).toEqual([])
  expect([processesIn(folder), leftIn(folder)]).toEqual([[], ['new', 'old']])
})
