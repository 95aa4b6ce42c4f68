/** For each setting that a rehearsal can test, the part of the rehearsal that depends on it. All others are not tested. */
import type { ServerView } from '../../../config/deployment/server-view.ts'
import type { CheckName } from './rehearsal.ts'
import { hasJaas } from './test-security.ts'

export interface SettingChange {
  readonly key: string
  readonly old: ServerView
  readonly next: ServerView
  /** The effective values; NaN for one that is no number. */
  readonly was: number
  readonly is: number
}

/** @returns why the check shows nothing about this change, as a clause; null: it does */
type Doubt = (change: SettingChange) => string | null

export const LOWER_LIMIT = 'the test data and clients do not reach the lower limit'
const RETAINED_SNAPSHOTS_MAX = 10
const WRITE_DELAY_MAX_MS = 100
const MORE_FILES = 'the servers keep more files, and no step fills your volume'

function unless(holds: (change: SettingChange) => boolean, why: string): Doubt {
  return (change) => (holds(change) ? null : why)
}

const hasNetty = (view: ServerView): boolean => view.written('serverCnxnFactory')?.includes('Netty') === true
const onEitherSide = (has: (view: ServerView) => boolean, why: string): Doubt =>
  unless(({ old, next }) => has(old) || has(next), why)
const locationOf = (key: string): string => key.replace(/\w+$/, 'location')
const differs = (key: string, { old, next }: SettingChange): boolean => old.written(key) !== next.written(key)

const HIGHER = unless(({ was, is }) => is >= was, LOWER_LIMIT)
/** 0 or less is no limit. */
const HIGHER_OR_NONE = unless(({ was, is }) => is <= 0 || (was > 0 && is >= was), LOWER_LIMIT)
const SMALLER_CACHE = unless(({ was, is }) => is <= was, 'the memory that it takes depends on your values')
const TURNED_ON = unless(({ key, next }) => next.isTrue(key), 'your clients or your data may need the feature')
const ENSEMBLE = onEitherSide((view) => view.isDistributed, 'a single server does not use it')
const NIO = unless(({ next }) => !hasNetty(next), 'a server with Netty does not use it')
const NETTY = unless(({ next }) => hasNetty(next), 'only a server with Netty uses it')
const PURGING = unless(({ next }) => (next.number('autopurge.purgeInterval') ?? 0) > 0, 'the new servers do not purge')
const QUORUM_TLS = onEitherSide((view) => view.isTrue('sslQuorum'), 'the servers do not connect with TLS')
const CLIENT_TLS = onEitherSide(
  (view) => view.written('secureClientPort') !== null || view.isTrue('client.portUnification'),
  'the servers have no TLS port',
)
/** Test stores stand in for other files. They say nothing about another password or content of the same file. */
const OTHER_STORE = unless(
  (change) =>
    differs(locationOf(change.key), change) && differs(locationOf(change.key).replace('trust', 'key'), change),
  'the test servers have their own stores, and only a new key store changes them',
)
const ADDED_OR_REMOVED = unless(
  ({ key, old, next }) => old.written(key) === null || next.written(key) === null,
  'the test servers have their own users',
)
const SASL_PROVIDER = unless(
  ({ key, old, next }) =>
    [old, next].every((view) => view.written(key)?.endsWith('.SASLAuthenticationProvider') ?? true),
  'the test clients do not log in with this provider',
)
const WITH_SASL = onEitherSide(
  (view) => hasJaas(view) || view.isTrue('quorum.auth.enableSasl'),
  'nobody logs in with SASL',
)

export const SETTING_CHECKS: readonly (readonly [keys: RegExp, check: CheckName, ...doubts: Doubt[]])[] = [
  [/^(dataDir|dataLogDir|jmx\.log4j\.disable|jvm\.pause\.(monitor|(info|warn)-threshold\.ms))$/, 'start'],
  [/^(standaloneEnabled|peerType)$/, 'members'],
  [/^reconfigEnabled$/, 'start', TURNED_ON],

  [/^(initLimit|quorum\.cnxn\.threads\.size|(leader|learner)\.closeSocketAsync)$/, 'catch-up', ENSEMBLE],
  [/^(sslQuorum|portUnification|quorum\.auth\.(enable|learnerRequire|serverRequire)Sasl)$/, 'catch-up', ENSEMBLE],
  [/^ssl\.quorum\.(key|trust)Store\.\w+$/, 'catch-up', ENSEMBLE, QUORUM_TLS, OTHER_STORE],
  [
    /^quorum\.auth\.\w+\.saslLoginContext$/,
    'catch-up',
    ENSEMBLE,
    unless((change) => differs('quorum.auth.enableSasl', change), 'the test servers have their own users'),
  ],
  [/^commitLogCount$/, 'catch-up', ENSEMBLE, SMALLER_CACHE],
  [/^tcpKeepAlive$/, 'catch-up', ENSEMBLE, TURNED_ON],
  [/^syncLimit$/, 'quiet-period', ENSEMBLE],

  [/^(tickTime|clientPort|serverCnxnFactory|localSessions(Upgrading)?Enabled)$/, 'sessions'],
  [/^maxSessionTimeout$/, 'sessions', HIGHER],
  [/^(maxClientCnxns|maxCnxns)$/, 'sessions', HIGHER_OR_NONE],
  [/^clientTcpKeepAlive$/, 'sessions', TURNED_ON],
  [/^(secureClientPort|client\.portUnification)$/, 'tls-sessions'],
  [/^ssl\.clientAuth$/, 'tls-sessions', CLIENT_TLS],
  [/^ssl\.(key|trust)Store\.\w+$/, 'tls-sessions', CLIENT_TLS, OTHER_STORE],
  [/^(sessionRequireClientSASLAuth|enforce\.auth\.enabled)$/, 'logins'],
  [/^(enforce\.auth\.schemes|java\.security\.auth\.login\.config)$/, 'logins', ADDED_OR_REMOVED],
  [/^authProvider\./, 'logins', SASL_PROVIDER],
  [
    /^fips-mode$/,
    'logins',
    WITH_SASL,
    unless(
      ({ key, next }) => !next.isTrue(key) || !(hasJaas(next) || next.isTrue('quorum.auth.enableSasl')),
      'the run logs in with its own user, DIGEST-MD5 and fips-mode=false',
    ),
  ],

  [/^(watchManagerName|4lw\.commands\.whitelist|intBufferStartingSizeBytes)$/, 'requests'],
  [/^commitProcessor\.(numWorkerThreads|max(Read|Commit)BatchSize)$/, 'requests', ENSEMBLE],
  [/^nio\.(num\w+Threads|directBufferBytes)$/, 'requests', NIO],
  [/^netty\.advancedFlowControl\.enabled$/, 'requests', NETTY],
  [/^jute\.maxbuffer(\.extrasize)?$/, 'requests', HIGHER],
  [/^max(GetChildren)?ResponseCacheSize$/, 'requests', SMALLER_CACHE],
  [/^extendedTypesEnabled$/, 'ttl-znodes', TURNED_ON],

  [/^(maxBatchSize|preAllocSize|fsync\.warningthresholdms|zktune\.(logSync|logWritesInFlight))$/, 'writes'],
  [/^((leader|follower)\.nodelay|learner\.asyncSending|leader\.ackLoggingFrequency)$/, 'writes', ENSEMBLE],
  [
    /^(flushDelay|maxWriteQueuePollTime)$/,
    'writes',
    unless(
      ({ was, is }) => is <= WRITE_DELAY_MAX_MS || is <= was,
      'it can delay each write, and no step judges latency',
    ),
  ],
  [/^forceSync$/, 'writes', unless(({ key, next }) => next.written(key) !== 'no', 'no step cuts the power')],
  [/^audit\.enable$/, 'writes', TURNED_ON],

  [/^(snapshot\.compression\.method|digest\.enabled)$/, 'snapshots'],
  [/^(snapCount|(snap|txnLog)SizeLimitInKb)$/, 'long-log'],
  [/^snapshotSizeFactor$/, 'long-log', unless(({ next }) => next.voters.length >= 3, 'no follower can be stopped')],
  [/^(globalOutstandingLimit|clientPortListenBacklog)$/, 'failures'],
  [/^autopurge\.purgeInterval$/, 'purge', PURGING, unless(({ was, is }) => !(was > 0) || is <= was, MORE_FILES)],
  [
    /^autopurge\.snapRetainCount$/,
    'purge',
    PURGING,
    unless(
      ({ old, was, is }) => is <= Math.max(was, RETAINED_SNAPSHOTS_MAX) || !old.number('autopurge.purgeInterval'),
      MORE_FILES,
    ),
  ],
  [/^admin\.snapshot\.enabled$/, 'backup'],
  [/^(admin\.restore|serializeLastProcessedZxid)\.enabled$/, 'restore'],
]
