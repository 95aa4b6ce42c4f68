import { expect, test } from 'vitest'
import { stated } from '../../../src/config/production/production.ts'
import { liveHeapPerServer } from '../../../src/advice/sizing/demand.ts'
import { provisionOf } from '../../../src/advice/sizing/provision-of.ts'

// Source: jcmd GC.class_histogram of Apache 3.9.7 on Java 17, with and without these ACLs.
test.each([
  [1, 15_182_728],
  [3, 27_864_408],
])('36,000 ACLs with %i digest entries each add about %i bytes to the live heap', (entries, bytes) => {
  const tree = { znodes: stated(36_000, 'test') }
  const acls = { acls: stated(36_000, 'test'), aclEntries: stated(36_000 * entries, 'test') }
  const [open, closed] = [tree, { ...tree, ...acls }].map((facts) => liveHeapPerServer(facts, provisionOf(null, facts)))
  expect(((closed ?? 0) - (open ?? 0)) / bytes).toBeCloseTo(1, 1)
})
