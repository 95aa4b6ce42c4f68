import { expect, test } from 'vitest'
import { startNotes } from '../../../src/config/profile/gaps/plan-gaps.ts'
import { gapWarnings } from '../../../src/report/config/gap-text.ts'
import { written } from '../../config/files/folder.ts'
import { zktune } from '../../cli/zktune.ts'
import { planFor } from '../../../src/library/plan/planner.ts'

function planWith(lines: string) {
  return planFor('compare', { config: written({ 'zoo.cfg': `dataDir=/srv/zk\nclientPort=2181\n${lines}\n` }) })
}

test('a fix that moves data is printed only with its caution', () => {
  const plan = planWith('datalogdir=/srv/log')
  expect(startNotes(plan).join()).toMatch(/"dataLogDir"\? This fix needs steps: first run zktune lint /)
  expect(gapWarnings(plan).join()).toMatch(/datalogdir. Fix: run zktune lint \S+zoo.cfg/)
})

test('a misspelt key is not renamed to one that the file has', () => {
  expect(startNotes(planWith('maxClientCnxns=60\nmaxClientCnxnsPerHost=0')).join()).toContain(
    'already sets maxClientCnxns',
  )
})

test.each([
  ['forceSync=no', false],
  ['skipACL=yes', false],
  ['snapCount=10k', false],
  ['jute.maxbuffer=4000000', true],
])('the test servers hide the error of %s: %s', (line, isHidden) => {
  expect((planWith(line).gaps ?? []).some(({ kind }) => kind === 'hidden-error')).toBe(isHidden)
})

test('recommend --print-config shows the connection limit and the pins with which the trials run', async () => {
  const config = written({ 'zoo.cfg': 'dataDir=/srv/zk\nclientPort=2181\nmaxClientCnxns=2\n' })
  const { stdout } = await zktune('recommend', config, '--set', 'snapCount=5000', '--print-config')
  expect(stdout).toMatch(/^maxClientCnxns +40 +recommend$/m)
  expect(stdout).toMatch(/^snapCount +5000 +--pin$/m)
  expect(stdout).toContain('maxClientCnxns is 40 instead of 2')
})
