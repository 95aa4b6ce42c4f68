import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { connect } from '../../../src/index.ts'
import { LiveServer } from '../../support/live-server.ts'
import { folderWith } from '../doctor/diagnosis-of.ts'
import { putSavedFiles, savedFile } from '../fsck/apache-files.ts'
import { mntr } from './mntr.ts'
import { estimated, factsOf, fileWith, measured, read } from './saved-inputs.ts'

describe('counters', () => {
  const leader = { server_state: 'leader', learners: 2, quorum_size: 3, sum_dbinittime: 11, znode_count: 900 }
  const follower = (mark: number) => ({ server_state: 'follower', sum_dbinittime: mark, znode_count: 900 })

  test('adds the watches and connections of all servers, and takes the tree once', async () => {
    const texts = [leader, follower(12), follower(13)].map((each, index) =>
      mntr({ ...each, watch_count: 100 * (index + 1), num_alive_connections: 11 }),
    )
    const expected = { watches: measured(600), connections: measured(30), znodes: measured(900), voters: measured(3) }
    expect(await factsOf(...texts)).toMatchObject(expected)
    expect(await factsOf(texts.join(''))).toMatchObject(expected)
  })

  test('estimates the other servers from one, with their number from the leader or from the configuration', async () => {
    expect(await factsOf(mntr({ ...leader, learners: 4, watch_count: 100 }))).toMatchObject({ watches: estimated(500) })
    const file = fileWith(mntr({ ...follower(12), watch_count: 100 }))
    expect((await read([file])).facts.watches).toMatchObject(estimated(300))
    expect((await read([file], 7)).facts.watches).toMatchObject(estimated(700))
    expect(await factsOf(mntr({ server_state: 'standalone', watch_count: 100 }))).toMatchObject({
      watches: measured(100),
    })
  })

  test('does not count a server twice for its srvr, or for a series of readings', async () => {
    const own = mntr({ server_state: 'standalone', watch_count: 100, num_alive_connections: 6 })
    const srvr = 'Zookeeper version: 3.9.3-abc, built on 2024\nConnections: 90\nMode: standalone\nNode count: 5\n'
    expect(await factsOf(own + srvr)).toMatchObject({ watches: measured(100), connections: measured(89) })
    const old = mntr({ server_state: 'follower', watch_count: 100 })
    expect(await factsOf(old.repeat(20))).toMatchObject({ watches: estimated(300) })
  })

  const counted = (seconds: number, reads: number, writes: number, more: object = {}): string =>
    mntr({
      server_state: 'standalone',
      watch_count: 0,
      uptime: 1_000 * seconds,
      packets_received: reads + writes,
      cnt_readlatency: reads,
      cnt_updatelatency: writes,
      cnt_shop_read_per_namespace: reads,
      sync_processor_request_queued: writes,
      ...more,
    })

  test('reads a folder with a file for each minute, in the order of their numbers', async () => {
    const folder = folderWith({ '10.txt': '' })
    for (let minute = 11; minute < 2_100; minute++) {
      const text = counted(60 * minute, 0, 600 * minute, { znode_count: minute === 700 ? 9_000 : 5, avg_latency: 1 })
      writeFileSync(join(folder, `${minute}.txt`), text.trimEnd())
    }
    expect((await read([folder])).facts).toMatchObject({
      znodes: { ...measured(9_000), period: { seconds: 60 * 2_088 } },
      writesPerSecond: measured(10),
    })
  })

  test('takes the rates since the start from one reading, and those between two readings', async () => {
    expect(await factsOf(counted(100, 5_000, 1_000))).toMatchObject({
      readsPerSecond: { ...measured(50), period: { kind: 'uptime', seconds: 100 } },
      writesPerSecond: measured(10),
    })
    expect(await factsOf(counted(160, 5_600, 1_120), counted(100, 5_000, 1_000))).toMatchObject({
      readsPerSecond: { ...measured(10), period: { kind: 'interval', seconds: 60 } },
      writesPerSecond: measured(2),
    })
  })

  test('a quiet moment does not hide the mean of a long uptime', async () => {
    const facts = await factsOf(counted(10_000, 500_000, 100_000), counted(10_002, 500_000, 100_000))
    expect(facts.writesPerSecond?.value).toBeCloseTo(10, 1)
  })

  test('does not divide the counts of a whole process by the time since the last election', async () => {
    const facts = await factsOf(counted(10, 900_000, 100_000, { looking_count: 4, packets_received: 1_000 }))
    expect([facts.readsPerSecond, facts.writesPerSecond]).toEqual([undefined, undefined])
  })

  test('does not take the pings of idle clients for reads', async () => {
    const idle = { num_alive_connections: 1_001, cnt_readlatency: 10_200 }
    expect(await factsOf(counted(100, 200, 0, idle))).toMatchObject({ readsPerSecond: { value: 2 } })
  })

  test('leaves unknown what release 3.4 does not report', async () => {
    const facts = await factsOf(
      mntr({ server_state: 'leader', followers: 2, synced_followers: 2, watch_count: 1 }, '3.4.14'),
    )
    expect(facts).toMatchObject({ release: measured('3.4.14'), voters: estimated(3) })
    expect(Object.keys(facts)).not.toContain('writesPerSecond')
  })
})

describe('data', () => {
  test.each(['snapshot.58', 'snapshot.58.gz', 'snapshot.58.snappy'])('measures %s', async (name) => {
    const file = fileWith(savedFile(name))
    expect(await read([file])).toMatchObject({
      facts: { znodes: measured(86), mostChildren: measured(40), snapshotBytes: measured(savedFile(name).length) },
      snapshot: { file, format: 'apache', znodes: 86 },
    })
  })

  test('counts the znodes that are only in the transaction log', async () => {
    const folder = folderWith({})
    await using server = await LiveServer.start(folder, { snapCount: '100', preAllocSize: '64' })
    await using client = await connect(`127.0.0.1:${server.port}`)
    const data = join(folder, 'data')
    let count = 0
    const createFive = async (): Promise<void> => {
      for (const end = count + 5; count < end; count++) await client.create(`/n${count}`, 'x'.repeat(100))
    }
    // The first snapshot comes at a random write, and the next one at least 50 writes later.
    const snapshotAfterWrites = () => createFive().then(async () => (await read([data])).snapshot)
    await expect.poll(snapshotAfterWrites, { timeout: 60_000 }).not.toBeNull()
    await createFive()
    await client.delete('/n0')
    const { facts, snapshot } = await read([data])
    expect(snapshot?.znodes).toBeLessThan(count)
    // With the root and the three znodes of /zookeeper.
    expect(facts.znodes).toMatchObject({ value: count - 1 + 4, basis: 'measured' })
  })

  test('refuses a truncated snapshot, also beside an older intact one', async () => {
    const cut = savedFile('snapshot.58').subarray(0, 3_000)
    await expect(read([fileWith(cut)])).rejects.toThrow('the snapshot cannot be used')
    const folder = join(folderWith({}), 'version-2')
    mkdirSync(folder)
    writeFileSync(join(folder, 'snapshot.58'), savedFile('snapshot.58'))
    writeFileSync(join(folder, 'snapshot.99'), cut)
    await expect(read([folder])).rejects.toThrow(/snapshot\.99: the snapshot cannot be used.*--from \S+snapshot\.58/)
  })

  test('reads the transaction log of Apache, and refuses a damaged one', async () => {
    const dataDir = folderWith({})
    const folder = putSavedFiles(dataDir)
    expect((await read([dataDir])).facts.transactionBytes?.value).toBeGreaterThan(60)
    const log = join(folder, readdirSync(folder).findLast((name) => name.startsWith('log.')) ?? '')
    writeFileSync(log, readFileSync(log).fill(0x55, 120, 124))
    await expect(read([dataDir])).rejects.toThrow('the transaction log is damaged')
  })
})

describe('logs', () => {
  test('takes the collector, the machine, the longest pause and the heap after a full collection', async () => {
    const lines = [
      '[0.010s][info][gc] Using G1',
      '[0.011s][info][gc,init] CPUs: 16 total, 4 available',
      '[0.011s][info][gc,init] Heap Max Capacity: 2G',
      '[1.000s][info][gc] GC(0) Pause Full (Metadata GC Threshold) 20M->3M(2048M) 9.000ms',
      '[30.000s][info][gc] GC(1) Pause Young (Normal) (G1 Evacuation Pause) 900M->700M(2048M) 46,125ms',
      '[60.010s][info][gc] GC(2) Pause Full (System.gc()) 800M->300M(2048M) 410.500ms',
    ]
    expect(await factsOf(`${lines.join('\n')}\n`)).toMatchObject({
      collector: measured('G1'),
      cores: measured(4),
      heapBytes: measured(2 ** 31),
      longestPauseMs: { value: 410.5, period: { seconds: 60 } },
      liveHeapBytes: measured(300 * 2 ** 20),
    })
  })

  test('estimates the live heap from mixed collections of Java 8, and never from young ones', async () => {
    const pause = (kind: string, afterMiB: number): string =>
      `1.000: [GC pause (G1 Evacuation Pause) (${kind}), 0.0200000 secs]\n` +
      `   [Eden: 5.0M(5.0M)->0.0B(5.0M) Survivors: 1.0M->1.0M Heap: 990.0M(1024.0M)->${afterMiB}.0M(1024.0M)]\n`
    const young = pause('young', 900).repeat(12)
    expect(await factsOf(young)).not.toHaveProperty('liveHeapBytes')
    expect(await factsOf(young + pause('mixed', 400) + pause('mixed', 200))).toMatchObject({
      liveHeapBytes: estimated(200 * 2 ** 20),
      longestPauseMs: measured(20),
    })
  })

  test('takes the rate of writes from the zxids of the snapshots in a server log', async () => {
    const line = (time: string, text: string): string =>
      `2026-03-01 ${time},000 [myid:1] - INFO  [Snapshot Thread:o.a.z.s.p.FileTxnSnapLog@479] - ${text}\n`
    const log = [
      line('09:00:00', 'Server environment:zookeeper.version=3.8.4-abc, built on 2024'),
      line('09:00:01', 'Snapshotting: 0x100000000 to /data/version-2/snapshot.100000000'),
      line('10:00:00', 'Snapshotting: 0x200000000 to /data/version-2/snapshot.200000000'),
      line('10:30:00', 'Snapshotting: 0x200011940 to /data/version-2/snapshot.200011940'),
      line('10:30:01', 'Snapshot taken in 340 ms'),
    ]
    expect(await factsOf(log.join(''))).toMatchObject({
      release: measured('3.8.4'),
      writesPerSecond: measured(40),
      snapshotsPerHour: measured(2),
      longestSnapshotMs: measured(340),
    })
  })
})

test.each([
  ['', 'it is empty'],
  ['Dear team,\nplease look at this.\n', 'it is not a ZooKeeper log, configuration or metrics'],
  ['tickTime=2000\ndataDir=/data\nclientPort=2181\n', /this is a configuration.*Use --config/],
  ['zk_version\t3.9.3\nzk_znode_count\t500\nzk_watch_co', 'the last line is cut off'],
  ['{\n  "znode_count" : 500,\n  "watch_count" : 1', 'the JSON is cut off'],
  ['mntr is not executed because it is not in the whitelist.\n', 'refused the command mntr'],
  ['This ZooKeeper instance is not currently serving requests\n', 'no quorum'],
  ['zk_outstanding_requests\t0\n', 'it contains no metrics'],
  ['{ "zktuneProduction": 1, "facts": { "znodes": { "val', 'the saved metrics are cut off'],
])('refuses %j, also beside a usable input', async (text, message) => {
  const file = fileWith(text)
  await expect(read([file])).rejects.toThrow(message)
  if (message !== 'it contains no metrics')
    await expect(read([fileWith(mntr({ znode_count: 9 })), file])).rejects.toThrow(message)
})
