import { expect, test } from 'vitest'
import { ignoredIn } from '../../../../src/tools/verify/rehearsal/rehearse.ts'

const SYNCED = 'synced-reads-linearizable'

test.each([
  ['Apache ZooKeeper', SYNCED, [SYNCED]],
  ['Apache ZooKeeper', 'writes-present', []],
  ['the built-in engine', SYNCED, []],
])('a rehearsal on %s that breaks %s ignores %j', (engine, promise, ignored) => {
  const audit = { promises: [{ promise, verdict: 'violated' }] }
  const plan = { apache: engine.startsWith('Apache') ? {} : null }
  expect(ignoredIn(audit as never, plan as never, [])).toEqual(ignored)
})
