/** Snapshots, and the transactions that a server keeps for others. */
import { differs } from '../apache-effect.ts'
import { changeCompression, COMPRESSION_HARM, rolling } from '../procedures.ts'
import { honoured } from '../setting-support.ts'
import { undoCompression } from '../undo.ts'
import { DATABASE, inStaticField, readAtStart, translated, wholeFrom } from '../warm-jvm.ts'
import { becomes, leaves, limitLowered, limitRaised, lowered, pastDefault, raised } from '../change-rule.ts'
import { knobRecords } from '../knob-record.ts'

/** A factor of 0 turns the check off. Source: ZKDatabase.getProposalsFromTxnLog. */
const sentShareOf = (factor: string): number => (Number(factor) === 0 ? Infinity : Number(factor))

export const SNAPSHOT_SETTINGS = knobRecords('snapshot', [
  {
    key: 'snapCount',
    type: 'int',
    unit: 'transactions',
    default: 100_000,
    min: 2,
    isRaisedToMin: true,
    apache: {
      since: '3.0.0',
      summary:
        'The number of transactions between two snapshots. Each server uses a random number between half of this value and the full value, so that not all write snapshots at once.',
      trade:
        'A low value writes snapshots often, which needs disk and CPU time, but restarts are faster. A high value does the opposite.',
      risk: 'When a follower returns, the leader scans a whole log file while its clients wait, and copies the missed writes from it into its heap. With a high value or large writes, that can stop the leader and then its successor. snapshotSizeFactor=-1 prevents that. Restarts and elections also replay more transactions.',
      note: 'The minimum is 2. Apache ignores a value that is not a whole number, such as 10k, and uses the default.',
      source: 'server/ZooKeeperServer.java#getSnapCount',
    },
    builtin: honoured(
      'sets the number of transactions between two snapshots. The server uses a random number between half of this value and the full value',
    ),
    directions: { higher: 'fewer snapshots', lower: 'a shorter log to replay' },
    costs: [
      {
        kind: 'recovery',
        of: 'more than the default',
        when: pastDefault(raised),
        text: 'Each restart and each election reads a longer log.',
        appearsIn: ['leader-crash'],
      },
      {
        kind: 'overload',
        of: 'more than the default',
        when: pastDefault(raised),
        text: 'Without snapshotSizeFactor=-1, a follower that returns stalls the leader and can fill its heap.',
      },
      { kind: 'disk', of: 'a lower value', when: lowered, text: 'The server writes its whole tree more often.' },
    ],
    rollout: rolling,
    warmJvm: inStaticField('SyncRequestProcessor/snapCount', wholeFrom(2)),
    onApache: differs('frequent snapshots cost less throughput than on the built-in engine'),
    search: {
      position: 90,
      tier: 'usual',
      affects: ['writes'],
      range: { kind: 'whole', scale: 'log', low: 20_000, high: 1_000_000 },
      trades: 'higher value: fewer snapshots; more of the log to replay at startup',
      relieves: ['snapshots'],
    },
    metrics: ['disk.writtenPerDay', 'snapshot.perDay'],
  },
  {
    key: 'snapSizeLimitInKb',
    type: 'int',
    unit: 'KiB',
    default: 4_194_304,
    apache: {
      since: '3.6.0',
      summary:
        'The size of the transaction log after which a snapshot is written, if snapCount is not reached first. The server uses a random size between half of this value and the full value.',
      trade: 'Limits the time of a restart if records are large.',
      risk: 'The default allows log files of 4 GiB. When a follower returns, the leader can copy a whole file into its heap. snapshotSizeFactor=-1 prevents that.',
      note: 'Use -1 to disable the limit, not 0, although the guide allows it. With 0, a standalone server exits at startup with code 0. In an ensemble, the server can no longer log writes (verified with 3.8.0).',
      source: 'server/ZooKeeperServer.java#getSnapSizeInBytes',
    },
    builtin: honoured(
      'sets the KiB of log between two snapshots, if snapCount is not reached first. The server uses a random size between half of this value and the full value. 0 or a negative value disables it. Preallocated space counts (preAllocSize)',
    ),
    directions: { higher: 'fewer snapshots with large writes', lower: 'a shorter log to replay', isLimit: true },
    costs: [
      {
        kind: 'recovery',
        of: 'more than the default, or no limit',
        when: pastDefault(limitRaised),
        text: 'After large writes, a restart reads a longer log.',
        appearsIn: ['leader-crash'],
      },
      {
        kind: 'overload',
        of: 'more than the default, or no limit',
        when: pastDefault(limitRaised),
        text: 'Without snapshotSizeFactor=-1, a follower that returns can fill the heap of the leader.',
      },
      {
        kind: 'disk',
        of: 'a lower limit',
        when: limitLowered,
        text: 'With large writes, the server writes its whole tree more often.',
      },
    ],
    rollout: rolling,
    warmJvm: inStaticField('SyncRequestProcessor/snapSizeInBytes', wholeFrom(-1, 1_024)),
    search: {
      position: 100,
      tier: 'usual',
      affects: ['writes'],
      range: {
        kind: 'whole',
        scale: 'log',
        low: 262_144,
        high: 8_388_608,
        beyond: { text: '-1', at: 'high', says: 'never' },
      },
      trades: 'the same as snapCount, by size of the log',
      relieves: ['snapshots'],
    },
    metrics: ['disk.writtenPerDay', 'snapshot.perDay'],
  },
  {
    key: 'snapshotSizeFactor',
    type: 'float',
    default: 0.33,
    engineDefault: '32 MiB of the log',
    max: 1,
    onInvalid: 'warn-default',
    apache: {
      since: '3.5.0',
      summary:
        'How much of the log on disk a leader sends to a server that is behind, as a share of the newest snapshot. Apache does not count the log file that has the position of that server. If the later files are larger, it sends a snapshot. A negative value disables sending from the log on disk.',
      trade: 'A higher value needs less network bandwidth for large data trees, but more disk reads on the leader.',
      risk: 'With five voters or an observer, the leader can send a log that has a gap, and a server then lacks confirmed writes (ZOOKEEPER-2846). The leader also copies all these writes into its heap: no positive value limits the first file, and 0 limits nothing. The value -1 prevents both.',
      note: 'Apache uses 0.33 for values above 1 and for invalid values, and logs a warning. Missing in older guides.',
      source: 'server/ZKDatabase.java#SNAPSHOT_SIZE_FACTOR',
    },
    builtin: honoured(
      'sets how much of the log is kept for servers that are behind, as a share of the newest snapshot, up to 32 MiB. Without this setting, the server keeps 32 MiB',
    ),
    directions: {
      higher: 'followers catch up from the log more often',
      lower: 'followers need a full copy more often',
    },
    costs: [
      {
        kind: 'durability',
        of: 'a value that is not negative',
        when: ({ before, after }) => Number(before) < 0 && Number(after) >= 0,
        text: 'With five voters or an observer, a server that returns can lack confirmed writes.',
      },
      {
        kind: 'memory',
        of: 'a higher value, or 0',
        when: ({ before, after }) => sentShareOf(after) > sentShareOf(before),
        text: 'The leader copies more of the log into its heap when a follower returns.',
      },
      {
        kind: 'recovery',
        of: 'a lower value',
        when: ({ before, after }) => sentShareOf(after) < sentShareOf(before),
        text: 'A follower that returns gets a whole snapshot more often, which must fit into initLimit.',
      },
    ],
    rollout: rolling,
  },
  {
    key: 'commitLogCount',
    type: 'int',
    default: 500,
    engineDefault: 'as many as fit into 32 MiB',
    min: 500,
    onInvalid: 'warn-default',
    isRaisedToMin: true,
    apache: {
      since: '3.6.0',
      summary: 'How many recent transactions a server keeps in memory for servers that are behind.',
      trade:
        'With a higher value, a follower can be absent for longer without needing a snapshot. Each transaction needs heap.',
      note: 'The minimum is 500. Apache raises lower values.',
      source: 'server/ZKDatabase.java#COMMIT_LOG_COUNT',
    },
    builtin: honoured(
      'sets how many recent transactions are kept for servers that are behind, regardless of their size. Without this setting, the server keeps as many as fit into 32 MiB',
    ),
    directions: { higher: 'a follower can be absent for longer', lower: 'the latest writes need less heap' },
    costs: [
      { kind: 'memory', of: 'a higher value', when: raised, text: 'The heap holds more of the latest writes.' },
      {
        kind: 'recovery',
        of: 'a lower value',
        when: lowered,
        text: 'A follower that reconnects is more likely to need the log files or a full snapshot.',
      },
    ],
    rollout: rolling,
    warmJvm: readAtStart(`${DATABASE}/commitLogCount`, wholeFrom(500)),
    search: {
      position: 150,
      tier: 'asked',
      affects: ['writes'],
      votersMin: 2,
      range: { kind: 'whole', scale: 'log', low: 500, high: 100_000 },
      trades: 'higher value: learners can catch up without a snapshot; more memory',
    },
    metrics: ['heap.live'],
  },
  {
    key: 'snapshot.compression.method',
    type: 'enum',
    default: '',
    words: ['', 'gz', 'snappy'],
    onInvalid: 'silent-default',
    apache: {
      since: '3.6.0',
      summary: 'The compression of snapshot files.',
      trade:
        'gz gives the smallest files, but needs CPU time for each snapshot and each start. snappy is faster and gives larger files.',
      risk: COMPRESSION_HARM,
      note: 'With an unknown name, Apache writes uncompressed snapshots and logs no warning.',
      source: 'server/persistence/SnapStream.java#StreamMode',
    },
    builtin: honoured(
      'with gz, snapshots are compressed with gzip. With snappy, the server also uses gzip and logs a warning',
    ),
    costs: [
      {
        kind: 'durability',
        of: 'compression',
        when: becomes(/^(gz|snappy)$/i),
        text: 'After a full disk, a purge can delete the last intact snapshot.',
      },
      {
        kind: 'recovery',
        of: 'compression',
        when: ({ after }) => /^(gz|snappy)$/i.test(after),
        text: 'Backups get other file names, and a restore must decompress them.',
      },
      {
        // Source: ZKDatabase.calculateTxnLogSizeLimit, which takes the size of the compressed file.
        kind: 'recovery',
        of: 'compression',
        when: becomes(/^(gz|snappy)$/i),
        text: 'A follower that returns gets a whole snapshot more often.',
      },
      { kind: 'disk', of: 'no compression', when: leaves(/^(gz|snappy)$/i), text: 'Snapshots need more disk space.' },
    ],
    rollout: changeCompression,
    undo: undoCompression,
    warmJvm: inStaticField(
      'persistence.SnapStream/streamMode',
      translated({ '': 'CHECKED', gz: 'GZIP', snappy: 'SNAPPY' }),
    ),
    // A search only tries the removal of the user's value.
    search: {
      position: 110,
      tier: 'asked',
      affects: ['writes'],
      range: { kind: 'words', words: [''] },
      trades: 'less CPU time without compression; more data written to disk',
    },
    metrics: ['snapshot.size'],
  },
])
