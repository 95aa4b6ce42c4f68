import { expect, test } from 'vitest'
import { folderWith, line } from '../../tools/doctor/diagnosis-of.ts'
import { zktuneInFull as zktune } from '../zktune.ts'

test.each([
  [21_000, /^A request took 21 s /],
  [210, /^No problem found/],
])('a longest request of %d ms opens the answer with %s, and the exit code is 0', async (ms, answer) => {
  const counters = {
    server_state: 'standalone',
    znode_count: 9,
    outstanding_requests: 0,
    packets_received: 900_000,
    avg_latency: 1,
    max_latency: ms,
  }
  const lines = Object.entries(counters).map(([name, value]) => `zk_${name}\t${value}`)
  const { code, stdout } = await zktune('doctor', folderWith({ 'mntr.txt': lines }))
  expect([code, stdout]).toEqual([0, expect.stringMatching(answer)])
})

test.each([
  ['srvr', 1],
  ['cons', 0],
])('with the whitelist %s, the steps name %d other ways to the connections', async (words, count) => {
  const folder = folderWith({
    'zoo.cfg': ['dataDir=/srv/zk', 'clientPort=2181', `4lw.commands.whitelist=${words}`],
    'zk.log': [0, 1, 2].map((second) => line(second, 1, 'Too many connections from /10.0.0.7 - max is 60')),
  })
  const { stdout } = await zktune('doctor', folder)
  expect(stdout.match(/\/commands\/connections/g) ?? []).toHaveLength(count)
})

test('marks the headline if its cause is only likely', async () => {
  const sync = 'fsync-ing the write ahead log in SyncThread:1 took 5116ms which will adversely effect operation latency'
  const folder = folderWith({ 'zk.log': [line(0, 1, sync), line(4, 1, 'Exception when following the leader')] })
  const { stdout } = await zktune('doctor', folder)
  expect(stdout).toMatch(/^The disk of server 1 is too slow \(likely\)\./)
})
