import { expect, test } from 'vitest'
import { startNotes } from '../../../src/config/profile/gaps/plan-gaps.ts'
import { measuredPlan } from '../../../src/library/plan/measured-plan.ts'
import { readPlan } from '../../../src/library/plan/plan-source.ts'
import { gapWarnings } from '../../../src/report/config/gap-text.ts'
import { written } from '../../config/files/folder.ts'

function planWith(lines: string) {
  return measuredPlan(readPlan({ config: written({ 'zoo.cfg': `dataDir=/srv/zk\nclientPort=2181\n${lines}\n` }) }))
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
