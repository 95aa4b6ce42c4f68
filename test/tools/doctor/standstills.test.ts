import { expect, test } from 'vitest'
import { mntr } from '../production/mntr.ts'
import { diagnosisOf } from './diagnosis-of.ts'

/** A follower of 3.9.7 with two blocked workers of its commit processor. */
const FIRST = {
  server_state: 'follower',
  znode_count: 100_000,
  cnt_readlatency: 4_788,
  sum_readlatency: 3_000,
  cnt_updatelatency: 4_796,
  sum_updatelatency: 20_000,
  uptime: 15_428,
  outstanding_requests: 18,
}
const SECOND = { ...FIRST, uptime: 30_658, outstanding_requests: 38 }

async function incidentsOf(second: object, first: object = {}) {
  const files = { 'zk1/before.txt': mntr({ ...FIRST, ...first }), 'zk1/after.txt': mntr({ ...SECOND, ...second }) }
  return (await diagnosisOf(files)).incidents
}

test.each([38, 400])('names a server that answers nothing while its queue grows to %i', async (queued) => {
  const incidents = await incidentsOf({ outstanding_requests: queued })
  expect(incidents).toMatchObject([{ kind: 'pause', impact: 'outage' }])
  expect(incidents[0]?.title).toContain('stopped answering')
})

test.each([
  ['has answered a request', { cnt_readlatency: 4_789 }, {}],
  ['is idle with an old count', { outstanding_requests: 18 }, {}],
  ['has just got its first requests', {}, { outstanding_requests: 0 }],
  ['was read twice in a moment', { uptime: 15_500 }, {}],
])('does not name a server that %s', async (_, second, first) => {
  expect(await incidentsOf(second, first)).toEqual([])
})
