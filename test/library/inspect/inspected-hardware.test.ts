import { expect, test } from 'vitest'
import { hardwareOf, type CountedServer } from '../../../src/library/inspect/inspected-hardware.ts'
import { readProfile } from '../../../src/plan/profiles/profile-text.ts'
import { hardwareProfile } from '../../../src/report/config/hardware-profile.ts'

const JVM = new Map(
  Object.entries({ 'host.name': 'zk-0.prod.invalid', 'java.version': '17', 'os.memory.max': '3072MB' }),
)

function server(id: number, role: CountedServer['role'], counters: Readonly<Record<string, number>>): CountedServer {
  return {
    id,
    role,
    environment: JVM,
    counters: new Map(Object.entries(counters).map(([key, value]) => [key, String(value)])),
  }
}

function summary(name: string, mean: number, count = 1_000): Record<string, number> {
  return { [`cnt_${name}`]: count, [`sum_${name}`]: mean * count }
}

/** As Apache ZooKeeper counts them: `fsynctime` is rounded down. */
function syncs(meanMs: number): Record<string, number> {
  return { ...summary('fsynctime', Math.floor(meanMs)), ...summary('sync_processor_queue_flush_time_ms', meanMs) }
}

function profileOf(servers: readonly CountedServer[]): { readonly text: string; readonly values: object } {
  const text = hardwareProfile(hardwareOf('zk:2181', servers), 'prod')
  return { text, values: readProfile({ file: 'prod.ini', name: 'prod', text }).hardware }
}

test('takes the sync of the middle voter, the round trip from the leader, and the heap', () => {
  const acks = { ...summary('1_ack_latency', 1), ...summary('2_ack_latency', 3), ...summary('3_ack_latency', 40) }
  const { text, values } = profileOf([
    server(1, 'leader', { ...syncs(0.4), ...acks }),
    server(2, 'follower', syncs(0.6)),
    server(3, 'follower', syncs(30)),
  ])
  expect(values).toEqual({ sync: 0.6, roundTrip: 2, heap: 3 * 2 ** 30 })
  expect(text).toMatch(/; measured: the mean of 1,000 syncs.*\nsync=0.6ms\n/)
  expect(text).toMatch(/; not measured: ZooKeeper does not report it. Run nproc[^=]*; cores=\n/)
})

test('takes the latency of the quorum while the leader has sampled too few acknowledgements', () => {
  const counters = { ...syncs(2), ...summary('2_ack_latency', 90, 1), ...summary('quorum_ack_latency', 5) }
  expect(profileOf([server(1, 'leader', counters)]).values).toMatchObject({ roundTrip: 3 })
})

test('a spread lowers the median below the mean', () => {
  const { values } = profileOf([
    server(0, 'standalone', { ...syncs(2.39), p99_sync_processor_queue_flush_time_ms: 8.5 }),
  ])
  expect(values).toMatchObject({ sync: 2, 'sync.p99': 8 })
})

test('takes the round trip of the follower that completes a majority of five, although two have no times', () => {
  const acks = { ...summary('1_ack_latency', 1), ...summary('2_ack_latency', 3), ...summary('3_ack_latency', 101) }
  expect(profileOf([server(1, 'leader', { ...syncs(1), ...acks, quorum_size: 5 })]).values).toMatchObject({
    roundTrip: 100,
  })
})

test('refuses servers without sync times, and names the other way', () => {
  expect(() => profileOf([server(1, 'leader', { znode_count: 4 })])).toThrow(/no voting server reports.*zktune disk/s)
  expect(() => profileOf([server(1, 'leader', summary('fsynctime', 3, 2))])).toThrow(
    'no server has synced its log 20 times',
  )
})

test('does not take the queues of busy servers for a round trip', () => {
  const busy = { ...summary('quorum_ack_latency', 108), min_quorum_ack_latency: 3, min_fsynctime: 2 }
  const { text, values } = profileOf([server(1, 'leader', { ...syncs(3), ...busy })])
  expect(values).toMatchObject({ roundTrip: 2 })
  expect(text).toContain('the fastest write had its quorum within 4 ms')
})
