/** The table of known changes, most valuable first. */
import { MIB } from '../../../base/kernel/units.ts'
import type { KnownChange } from './known-change.ts'
import {
  higherSnapCount,
  reviewCompression,
  reviewSnapCount,
  reviewSyncLimit,
  reviewZgc,
  shorterSyncLimit,
  withLibrary,
} from './reviews.ts'

const THROUGHPUT = { metric: 'all.opsPerSecond', test: 'full' } as const
const COMPACT_WATCHES = 'org.apache.zookeeper.server.watch.WatchManagerOptimized'
const SHORT_SESSIONS_SHARE = 0.05
const LARGE_SNAPSHOT_BYTES = 16 * MIB
/** Earlier releases of Java have ZGC only as an experiment. */
const JAVA_WITH_ZGC = 15

export const KNOWN_CHANGES: readonly KnownChange[] = [
  {
    name: 'local-sessions',
    pricedLines: ['localSessionsEnabled=true'],
    valuesFor: ({ voters, shares }) =>
      voters > 1 && shares.newSessions >= SHORT_SESSIONS_SHARE
        ? { localSessionsEnabled: 'true', localSessionsUpgradingEnabled: 'true' }
        : null,
    benefit: THROUGHPUT,
    priceTests: ['ordinary'],
    price:
      'at each election, all clients without an ephemeral znode expire together and lose their watches; the rollout stops all servers',
    question:
      'Does every client open a new session, and set its watches again, after its session has expired, and can you plan an outage?',
    losses: ['session-moves'],
    isOnlyForCapacity: true,
    holdsOnBuiltin: true,
  },
  {
    name: 'openssl',
    valuesFor: ({ hasTlsClients }) => (hasTlsClients ? { 'ssl.sslProvider': 'OPENSSL' } : null),
    review: ({ production }) =>
      withLibrary(production, 'tcnative', 'May the servers load a library from their temporary folder (no noexec)?'),
    benefit: THROUGHPUT,
    priceTests: ['ordinary'],
    price: 'TLS needs the native library of netty-tcnative',
    question:
      'Do your servers have netty-tcnative for their platform in lib/, and a temporary folder that is not mounted noexec?',
  },
  {
    // Source: ZOOKEEPER-3311 and ZOOKEEPER-3359.
    name: 'group-commit',
    valuesFor: ({ voters, syncMs, shares }) =>
      voters > 1 && syncMs >= 1 && shares.writes >= 0.1
        ? {
            flushDelay: '3',
            maxWriteQueuePollTime: '2',
            'commitProcessor.maxReadBatchSize': '10',
            'commitProcessor.maxCommitBatchSize': '10',
          }
        : null,
    benefit: THROUGHPUT,
    priceTests: ['ordinary'],
    price: 'a single write waits up to 3 ms longer',
    question: 'Is more capacity worth up to 3 ms more for each write?',
    isPriceMeasurable: true,
    isOnlyForCapacity: true,
  },
  {
    // Source: ZOOKEEPER-1177.
    name: 'compact-watches',
    pricedLines: [`watchManagerName=${COMPACT_WATCHES}`],
    valuesFor: ({ watches, watchesPerPath, usesAddWatch }) =>
      watches >= 100_000 && watchesPerPath >= 4 && !usesAddWatch ? { watchManagerName: COMPACT_WATCHES } : null,
    benefit: { metric: 'heap.live', test: 'ordinary' },
    priceTests: ['full'],
    price: 'addWatch fails with error -5',
    question: 'Are you sure that no client uses persistent or recursive watches, as CuratorCache does?',
    losses: ['persistent-watches'],
  },
  {
    // Source: ZOOKEEPER-3179, SnapStream.isValidSnapshot and ZKDatabase.calculateTxnLogSizeLimit.
    name: 'compressed-snapshots',
    pricedLines: ['snapshot.compression.method=snappy', 'snapshot.compression.method=gz'],
    valuesFor: ({ snapshotBytes }) =>
      snapshotBytes >= LARGE_SNAPSHOT_BYTES ? { 'snapshot.compression.method': 'snappy' } : null,
    review: reviewCompression,
    benefit: { metric: 'snapshot.size', test: 'ordinary' },
    priceTests: [],
    price:
      'after a full disk, a purge can delete the last intact snapshot; the AdminServer cannot restore a compressed backup; a returning follower needs a full copy sooner',
    question:
      'Do your servers have snappy-java in lib/ and a temporary folder that is not mounted noexec? Do you get an alert before the disk is full? Does your backup take snapshot.*.snappy files, and decompress them for a restore?',
  },
  {
    // Source: ZooKeeperServer.shutdown, which calls fastForwardDataBase in each election.
    name: 'fewer-snapshots',
    valuesFor: (facts) =>
      facts.snapshotBytes >= LARGE_SNAPSHOT_BYTES && facts.writesPerSecond >= 10 ? higherSnapCount(facts) : null,
    review: reviewSnapCount,
    benefit: { metric: 'disk.writtenPerDay', test: 'ordinary' },
    priceTests: [],
    price: 'each restart and each election reads a longer log',
    question: 'May a restart and an election take longer?',
    replacesOwnValue: true,
    holdsOnBuiltin: true,
  },
  {
    name: 'faster-failover',
    valuesFor: shorterSyncLimit,
    review: reviewSyncLimit,
    benefit: { metric: 'wait.hang', test: 'hang' },
    priceTests: [],
    price: 'a shorter stall of the leader causes an election',
    question: 'Are all GC pauses, syncs and network stalls of your servers shorter than that?',
    losses: ['syncLimit'],
    replacesOwnValue: true,
    holdsOnBuiltin: true,
  },
  {
    // Closing a TLS socket to a silent peer blocks. Source: Learner.closeSocket and LearnerHandler.closeSocket.
    name: 'background-close',
    valuesFor: ({ voters, valueOf }) =>
      voters >= 3 && valueOf('sslQuorum').toLowerCase() === 'true'
        ? { 'leader.closeSocketAsync': 'true', 'learner.closeSocketAsync': 'true' }
        : null,
    benefit: { metric: 'outage.hang', test: 'hang' },
    priceTests: ['ordinary'],
    price: 'a thread for each connection that is being closed',
    question: 'Is the measured price acceptable?',
    isPriceMeasurable: true,
  },
  {
    // The server serialises a large value again for each read that misses the cache. Source: ZOOKEEPER-3180.
    name: 'larger-response-cache',
    valuesFor: ({ workload: { keyCount, valueSizeBytes }, shares, valueOf }) => {
      const fitsCache = keyCount > Number(valueOf('maxResponseCacheSize')) && keyCount <= 5_000
      return fitsCache && valueSizeBytes >= 16_384 && shares.writes <= 0.2 ? { maxResponseCacheSize: '5000' } : null
    },
    benefit: THROUGHPUT,
    priceTests: ['ordinary'],
    price: 'the heap holds a second copy of up to 5,000 values',
    question: 'Does the heap have room for a second copy of your 5,000 largest values?',
    isOnlyForCapacity: true,
  },
  {
    name: 'zgc',
    valuesFor: ({ liveHeapBytes, java, valueOf }) =>
      liveHeapBytes >= 256 * MIB &&
      (java ?? JAVA_WITH_ZGC) >= JAVA_WITH_ZGC &&
      valueOf('jvm.collector') !== 'Shenandoah'
        ? { 'jvm.collector': 'Z' }
        : null,
    review: reviewZgc,
    benefit: { metric: 'all.p99', test: 'ordinary' },
    priceTests: ['full', 'memory'],
    price: 'more memory and CPU time',
    question: `Do your servers run Java ${JAVA_WITH_ZGC} or later, with a spare core and memory for the whole heap?`,
    losses: ['jvm.collector'],
    replacesOwnValue: true,
  },
]

/** The known change whose price a value of the search has too. */
export function changeWithPriceOf(key: string, value: string | undefined): KnownChange | undefined {
  return KNOWN_CHANGES.find(({ pricedLines }) => pricedLines?.includes(`${key}=${value}`))
}
