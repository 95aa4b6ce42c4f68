/** Group commit, response caches and quotas. */
import { differs } from '../apache-effect.ts'
import { after } from '../precautions.ts'
import { bySwitch, rolling } from '../procedures.ts'
import { honoured, notApplicable } from '../setting-support.ts'
import { inStaticField, readAtStart, wholeFrom } from '../warm-jvm.ts'
import { raised, turnedOff } from '../change-rule.ts'
import { knobRecords } from '../knob-record.ts'

const WITHOUT_REPLY_CACHE = notApplicable(
  'apache-internal',
  'the built-in engine has no cache for replies; creating a reply costs less',
)

export const REQUESTS_SETTINGS = knobRecords('storage', [
  {
    key: 'flushDelay',
    type: 'duration-ms',
    unit: 'ms',
    default: 0,
    min: 0,
    apache: {
      since: '3.6.0',
      summary:
        'How long the server may delay an fsync to collect more writes. With 0, it syncs as soon as no write is waiting.',
      trade:
        '10 to 20 ms reduce the number of fsyncs. This helps with a slow disk and many clients that write. A single client that waits for each write becomes slower.',
      note: 'It does not reduce durability: the reply still waits for the fsync.',
      source: 'server/SyncRequestProcessor.java#shouldFlush',
    },
    builtin: honoured(
      'sets how long after an fsync of the log the next one can wait for more writes; 0 disables waiting',
    ),
    directions: { higher: 'writes wait longer, to share an fsync', lower: 'writes wait less, and need more fsyncs' },
    rollout: rolling,
    warmJvm: inStaticField('ZooKeeperServer/flushDelay', wholeFrom(0)),
    onApache: differs('a delay can cost less throughput than on the built-in engine'),
    search: {
      position: 10,
      tier: 'usual',
      affects: ['writes'],
      range: { kind: 'whole', scale: 'log', low: 1, high: 20, beyond: { text: '0', at: 'low', says: 'none' } },
      trades: 'higher value: fewer syncs under load; a single writer waits longer',
      relieves: ['disk-syncs'],
      delaysSyncs: true,
    },
    metrics: ['write.p50'],
  },
  {
    key: 'maxWriteQueuePollTime',
    type: 'duration-ms',
    unit: 'ms',
    default: 'flushDelay/3',
    min: 0,
    computedDefault: ({ valueOf }) => Math.floor(Number(valueOf('flushDelay') ?? 0) / 3),
    apache: {
      since: '3.6.0',
      summary: 'With flushDelay: how long the server waits for the next write before it syncs.',
      trade: 'With a lower value, the server syncs earlier if there are few writes.',
      source: 'server/SyncRequestProcessor.java#run',
    },
    builtin: honoured('with flushDelay, the server syncs early if no write arrives for this time'),
    directions: { higher: 'a delayed fsync waits longer for the next write', lower: 'a delayed fsync starts sooner' },
    rollout: rolling,
    warmJvm: inStaticField('ZooKeeperServer/maxWriteQueuePollTime', wholeFrom(0)),
    onApache: differs('a delay can cost less throughput than on the built-in engine'),
    search: {
      position: 20,
      tier: 'usual',
      affects: ['writes'],
      range: { kind: 'whole', scale: 'log', low: 1, high: 20, beyond: { text: '0', at: 'low', says: 'none' } },
      needs: { key: 'flushDelay', not: '0' },
      trades: 'how long a flush waits for the next request',
      relieves: ['disk-syncs'],
      delaysSyncs: true,
    },
    metrics: ['write.p50'],
  },
  {
    key: 'maxBatchSize',
    type: 'int',
    unit: 'transactions',
    default: 1000,
    min: 0,
    apache: {
      since: '3.6.0',
      summary: 'The number of writes after which the server syncs in any case.',
      trade: 'A higher value needs fewer fsyncs under load, but some writes wait longer.',
      note: 'With 0 or less and without flushDelay, the server syncs only when no write is waiting.',
      source: 'server/SyncRequestProcessor.java#shouldFlush',
    },
    builtin: honoured('sets how many transactions one fsync of the log can include; 0 means no limit'),
    directions: {
      higher: 'more writes can share an fsync',
      lower: 'fewer writes share an fsync, so the same load needs more fsyncs',
      isLimit: true,
    },
    rollout: rolling,
    warmJvm: inStaticField('ZooKeeperServer/maxBatchSize', wholeFrom(0)),
    onApache: differs('small batches cost less throughput than on the built-in engine'),
    search: {
      position: 30,
      tier: 'usual',
      affects: ['writes'],
      range: {
        kind: 'whole',
        scale: 'log',
        low: 100,
        high: 10_000,
        beyond: { text: '0', at: 'high', says: 'no limit' },
      },
      trades: 'larger flushes increase throughput; smaller ones reduce the latency of the slowest writes',
      relieves: ['disk-syncs', 'cpu'],
      unlimited: '0',
    },
    metrics: ['write.p50'],
  },
  {
    key: 'maxResponseCacheSize',
    group: 'threads',
    type: 'int',
    unit: 'entries',
    default: 400,
    min: 0,
    apache: {
      since: '3.6.0',
      summary: 'The number of getData replies in the cache. 0 or less disables the cache.',
      trade:
        'Saves CPU time if many clients read the same few znodes. It does not help if all znodes are read equally often.',
      source: 'server/ResponseCache.java#DEFAULT_RESPONSE_CACHE_SIZE',
    },
    builtin: WITHOUT_REPLY_CACHE,
    directions: { higher: 'more reads find a cached reply', lower: 'fewer reads find a cached reply' },
    costs: [
      { kind: 'memory', of: 'a higher value', when: raised, text: 'The heap holds a second copy of more values.' },
    ],
    rollout: rolling,
    warmJvm: readAtStart('server/readResponseCache/cacheSize', wholeFrom(0)),
    search: {
      position: 280,
      tier: 'usual',
      affects: ['reads'],
      range: { kind: 'whole', scale: 'log', low: 50, high: 10_000, beyond: { text: '0', at: 'low', says: 'no cache' } },
      trades:
        'higher value: faster responses for frequently read znodes; more memory, and more time when no znode is read often',
      relieves: ['cpu'],
    },
    metrics: ['heap.live'],
  },
  {
    key: 'maxGetChildrenResponseCacheSize',
    group: 'threads',
    type: 'int',
    unit: 'entries',
    default: 400,
    min: 0,
    apache: {
      since: '3.6.0',
      summary: 'The number of getChildren replies in the cache. 0 or less disables the cache.',
      trade: 'Helps if clients often read long lists of children.',
      source: 'server/ZooKeeperServer.java#GET_CHILDREN_RESPONSE_CACHE_SIZE',
    },
    builtin: WITHOUT_REPLY_CACHE,
    directions: { higher: 'more lists are cached', lower: 'fewer lists are cached' },
    costs: [
      {
        kind: 'memory',
        of: 'a higher value',
        when: raised,
        text: 'The heap holds a second copy of more lists of children.',
      },
    ],
    rollout: rolling,
    warmJvm: readAtStart('server/getChildrenResponseCache/cacheSize', wholeFrom(0)),
    search: {
      position: 290,
      tier: 'asked',
      affects: ['reads'],
      range: { kind: 'whole', scale: 'log', low: 50, high: 10_000, beyond: { text: '0', at: 'low', says: 'no cache' } },
      trades: 'the same as maxResponseCacheSize, for lists of children',
      relieves: ['cpu'],
    },
    metrics: ['heap.live'],
  },
  {
    key: 'enforceQuota',
    group: 'throttling',
    type: 'bool',
    default: false,
    apache: {
      since: '3.7.0',
      summary: 'Rejects writes that exceed a hard quota. With false, the server only logs them.',
      risk: 'With false, quotas do not protect the server.',
      source: 'server/ZooKeeperServer.java#ENFORCE_QUOTA',
    },
    builtin: honoured('rejects writes through this server that exceed a hard quota'),
    costs: [{ kind: 'overload', of: 'false', when: turnedOff, text: 'Clients can exceed their hard quotas.' }],
    rollout: bySwitch(
      after(
        'Writes above a hard quota fail.',
        'Compare each quota with its use (listquota), and raise the ones that are too low.',
      ),
    ),
  },
])
