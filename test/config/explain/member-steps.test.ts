// test/long/config/member-steps.test.ts follows the steps on Apache.
import { expect, test } from 'vitest'
import { rolloutsDocument } from '../../../src/report/config/rollout-document.ts'
import { memberDifferences, stepsBetween } from './member-files.ts'

const THREE = '1=zk1 2=zk2 3=zk3'
const OTHERS = '4=zk4 5=zk5 6=zk6'

test('new servers join and clients move before an old server leaves', () => {
  expect(stepsBetween(THREE, OTHERS)).toMatch(
    /^(?:(?!Delete|Stop).)*new server 6 .*connection strings.*Delete server\.1/,
  )
})

test('all lines of a list share one printed procedure', () => {
  expect(JSON.stringify(rolloutsDocument(memberDifferences(THREE, OTHERS))).match(/needs? steps/g)).toHaveLength(1)
})

test.each([
  ['', THREE, 1],
  ['1=zk1', THREE, 1],
  ['', `${THREE} 4=zk4 5=zk5 6=zk6:observer`, 2],
])('from "%s" to "%s", the empty voters that start first are no majority', (before, after, count) => {
  expect(stepsBetween(before, after)).toContain(`only ${count} of the empty voters`)
})

test.each(['1=zk4 2=zk5 3=zk6', '2=zk1 3=zk2 4=zk3', '11=zk1 12=zk2 13=zk3', ''])(
  'every server has data on the way to "%s"',
  (after) => {
    expect(stepsBetween(THREE, after)).toMatch(/copy/i)
    expect(stepsBetween(THREE, after)).not.toContain('empty')
  },
)
