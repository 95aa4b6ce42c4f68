/** The known changes for slow requests. The causes in the breakdown select them. */
import { listed } from '../../../base/kernel/list-text.ts'
import { counted } from '../../../base/text/numbers.ts'
import { findKnob } from '../../../config/catalogue/catalogue.ts'
import { ignoredBy } from '../../../config/catalogue/known-since.ts'
import { CORES_KEY } from '../../../config/deployment/limit-edits.ts'
import type { ServerView } from '../../../config/deployment/server-view.ts'
import { STAGES, type ServerName, type Stage } from '../../../config/production/latency/breakdown.ts'
import type { ExplainedLatency, LatencyCause, PlacedValue } from '../../../config/production/latency/cause.ts'
import { farthestFollowers, movedLayout, nextLeader } from '../../../config/production/latency/layout-move.ts'
import { majorityRoundTripMs, type Layout, type PlacedServer } from '../../../config/production/latency/layout.ts'
import { nextWriteMs, waitingClients } from '../../../config/production/latency/waiting-clients.ts'
import type { Facts } from '../../../config/production/production.ts'
import type { PlannedRemedy } from './known-change.ts'

export interface RemedyFacts {
  readonly latency: ExplainedLatency
  /** Null: the counters do not tell it. */
  readonly layout: Layout | null
  readonly production: Facts
  /** Null without the user's files. */
  readonly view: ServerView | null
  /** The cores of each server; null: unknown. */
  readonly cores: number | null
  readonly isHeapTooSmall: boolean
  /** `--tolerate`; null: as many failures as today. */
  readonly tolerate: number | null
  /** The fastest sync that the test servers can have. */
  readonly localSyncMs: number
}

/** The parts of a remedy that depend on the ensemble. */
export interface RemedyFit
  extends
    Pick<PlannedRemedy, 'step'>,
    Partial<Pick<PlannedRemedy, 'condition' | 'mostMs' | 'otherwise' | 'move' | 'keys' | 'stages'>> {
  /** The edit. Null removes the line. */
  readonly values?: Readonly<Record<string, string | null>>
  /** The facts answer the question. A sentence. */
  readonly answer?: string
}

export interface KnownRemedy extends Pick<PlannedRemedy, 'stages' | 'trial' | 'isAlternative'> {
  readonly name: string
  /** Null if it does not fit. Without `mostMs`, it can save the whole time of the cause. */
  readonly fitFor: (cause: LatencyCause, facts: RemedyFacts) => RemedyFit | null
  /** A clause. */
  readonly price: string
  /** Only for an edit. */
  readonly question?: string
}

const LOG: readonly Stage[] = ['logWait', 'sync']
const NETWORK: readonly Stage[] = ['forwarding', 'quorum']
/** A local SSD or a fast network volume reaches this. */
const FAST_SYNC_MS = 1
/** The delay must also catch the writes of slower clients. */
const DELAY_MARGIN_MS = 1
/** A longer delay costs more than a shared sync saves. */
const DELAY_SHARE_OF_SYNC = 0.4
const METRICS_QUEUE = { key: 'metricsProvider.maxQueueSize', size: 100_000 }

export const KNOWN_REMEDIES: readonly KnownRemedy[] = [
  {
    name: 'no-flush-delay',
    stages: LOG,
    trial: 'pairs',
    fitFor: (cause) =>
      cause.kind === 'flush-delay' && cause.setting !== null
        ? {
            step: 'Remove the flush delay.',
            condition: 'Without the delay',
            values: { flushDelay: null },
          }
        : null,
    price: 'more syncs, and their CPU time',
    question: 'Can the disk of the log take more syncs per second?',
  },
  {
    name: 'no-request-limit',
    stages: STAGES,
    trial: 'pairs',
    fitFor: (cause) =>
      cause.kind === 'request-limit' && isBelowDefault(cause.setting)
        ? {
            step: `Remove ${cause.setting.key}.`,
            condition: 'With its default',
            stages: cause.stage === 'admission' ? ['admission'] : LOG,
            values: { [cause.setting.key]: null },
          }
        : null,
    price: 'a server works on more requests at once',
    question: 'Can your servers do without this limit?',
  },
  {
    name: 'faster-disk',
    stages: LOG,
    trial: 'pairs',
    fitFor: (cause, { localSyncMs }) => {
      if (cause.kind !== 'slow-disk') return null
      const syncMs = localSyncMs < cause.syncMs / 2 ? Math.max(FAST_SYNC_MS, localSyncMs) : FAST_SYNC_MS
      return {
        step: 'Give the transaction log a faster disk, or one that nothing else uses.',
        condition: `With syncs of ${Number(syncMs.toFixed(1))} ms`,
        move: { kind: 'faster-disk', syncMs },
      }
    },
    price: 'a disk for each voter, and a move of its logs',
  },
  {
    // A write that just misses a sync waits for two. Source: ZOOKEEPER-3311.
    name: 'group-commit',
    stages: LOG,
    trial: 'pairs',
    isAlternative: true,
    fitFor: fittingFlushDelay,
    price: 'writes get slower on a fast disk, or if clients pause between them',
    question: 'Will the log stay on this disk?',
  },
  {
    name: 'other-leader',
    stages: NETWORK,
    trial: 'pairs',
    fitFor: otherLeader,
    price: 'one election, and a rolling restart or a later election can move the leader back',
  },
  {
    name: 'distant-observer',
    stages: NETWORK,
    trial: 'pairs',
    isAlternative: true,
    fitFor: distantObservers,
    price: 'the loss of that site stops the ensemble, and can lose these writes',
  },
  {
    name: 'cpu-limit',
    stages: STAGES,
    trial: 'copy',
    fitFor: ({ kind }) =>
      kind === 'cpu-limit'
        ? {
            step: 'Remove the CPU limit or raise it. On Kubernetes, keep a CPU request.',
            condition: 'Without throttling',
            keys: [CORES_KEY],
          }
        : null,
    price: 'the servers can use more CPU',
  },
  {
    name: 'shorter-pauses',
    stages: STAGES,
    trial: 'copy',
    fitFor: shorterPauses,
    price: 'more memory and CPU time',
    question: 'Do the pauses stay with enough heap, and does each server have two cores for G1?',
  },
  {
    // Source: ZOOKEEPER-4289.
    name: 'metrics-queue',
    stages: STAGES,
    trial: 'none',
    fitFor: ({ kind }, { view }) => {
      const { key, size } = METRICS_QUEUE
      const hasQueue =
        view?.written('metricsProvider.className')?.endsWith('PrometheusMetricsProvider') === true &&
        ignoredBy(key, view.release) === null &&
        (view.number(key) ?? Infinity) > size
      const step = `Set ${key}=${size}, because the queue of the Prometheus provider can fill the heap.`
      return kind === 'gc-pauses' && hasQueue ? { step, mostMs: null } : null
    },
    price: 'the provider drops samples sooner',
  },
  {
    name: 'log-level',
    stages: STAGES,
    trial: 'none',
    fitFor: ({ kind }) => (kind === 'debug-log' ? { step: 'Set the log level to INFO.' } : null),
    price: 'the log has fewer details',
  },
  {
    name: 'even-connections',
    stages: STAGES,
    trial: 'pairs',
    fitFor: ({ kind }, { view }) =>
      kind === 'busy-server'
        ? {
            step: 'Name all servers in the connect strings, and let the clients reconnect.',
            condition: 'With even connections',
            move: { kind: 'even-connections', hasLeader: view?.written('leaderServes') !== 'no' },
          }
        : null,
    price: 'each rolling restart moves the clients again',
  },
  {
    name: 'smaller-bursts',
    stages: STAGES,
    trial: 'none',
    fitFor: ({ kind }) =>
      kind === 'bursts'
        ? { step: 'Let the clients with bursts spread their requests evenly, about five at a time.' }
        : null,
    price: 'each burst takes longer',
  },
  {
    name: 'joined-writes',
    stages: [...LOG, ...NETWORK],
    trial: 'none',
    fitFor: ({ kind }, { latency }) => {
      if (kind === 'overload') return { step: 'Send fewer requests at once, or join writes into multis.' }
      const step = 'Your sessions wait for each write. Join writes into a multi, or send them together.'
      return (kind === 'slow-disk' || kind === 'network') && waitingClients(latency) !== null
        ? { step, mostMs: null }
        : null
    },
    price: 'a change of the application',
  },
]

/** A default of 0 is no limit. */
function isBelowDefault({ key, value }: PlacedValue): boolean {
  return value < (Number(findKnob(key)?.default) || Infinity)
}

function fittingFlushDelay(cause: LatencyCause, { latency, view }: RemedyFacts): RemedyFit | null {
  if (cause.kind !== 'slow-disk' || (view?.number('flushDelay') ?? 0) > 0) return null
  const { queueMs = 0 } = latency.log ?? {}
  const delayMs = Math.ceil(nextWriteMs(latency) + DELAY_MARGIN_MS)
  if (delayMs > Math.min(queueMs, DELAY_SHARE_OF_SYNC * cause.syncMs)) return null
  return {
    step: `Let a trial decide on flushDelay=${delayMs}, with which more writes share a sync.`,
    condition: 'With this delay',
    values: { flushDelay: String(delayMs), maxWriteQueuePollTime: String(delayMs) },
    mostMs: Math.min(cause.ms, queueMs),
  }
}

function otherLeader(cause: LatencyCause, { layout }: RemedyFacts): RemedyFit | null {
  if (cause.kind !== 'network' || cause.far !== 'leader') return null
  // The distant voters must be a majority by themselves.
  const distant = layout?.followers.filter(({ roundTripMs }) => roundTripMs >= cause.roundTripMs / 2) ?? []
  if (layout !== null && 2 * distant.length <= layout.followers.length + 1) return null
  // Only the clients of the leader need no forwarding.
  const gainedShare = layout === null ? 0 : nextLeader(layout).requestShare - layout.leader.requestShare
  const others = distant.length === 0 ? 'the followers' : namesOf(distant)
  return {
    step: `Run ping between ${others}. If they are close and in sync, stop the leader, and start it when one of them leads.`,
    condition: 'With close followers',
    otherwise: { condition: 'With distant followers', savedMs: gainedShare * cause.roundTripMs },
    move: { kind: 'other-leader' },
  }
}

/** An even number of voters tolerates no more failures than one voter less. */
function distantObservers(cause: LatencyCause, { layout, tolerate }: RemedyFacts): RemedyFit | null {
  if (cause.kind !== 'network' || cause.far !== 'leader' || layout === null) return null
  const failures = Math.max(1, Math.min(layout.followers.length >> 1, tolerate ?? Infinity))
  const move = { kind: 'observers', count: layout.followers.length - 2 * failures } as const
  const mostMs = move.count > 0 ? majorityRoundTripMs(layout) - majorityRoundTripMs(movedLayout(layout, move)) : 0
  if (mostMs < cause.roundTripMs / 2) return null
  return {
    step: `If the leader's site alone may hold the last writes, add :observer to the line of ${namesOf(farthestFollowers(layout, move.count))} in a copy of your file; zktune diff plans that rollout. The ensemble then tolerates ${counted(failures, 'failed voter')}.`,
    condition: 'With the same leader',
    mostMs,
    move,
  }
}

/** The calculated sizes raise a heap that is too small. That often ends the pauses, so the collector is then a choice. */
function shorterPauses({ kind }: LatencyCause, { production, cores, isHeapTooSmall }: RemedyFacts): RemedyFit | null {
  if (kind !== 'gc-pauses') return null
  const fit = { condition: 'Without long pauses', keys: ['jvm.heapMiB', 'jvm.collector'] }
  const collector = production.collector?.value ?? ''
  if (!['Serial', 'Parallel'].includes(collector)) return { ...fit, step: 'Give the heap more room.' }
  return {
    ...fit,
    step: `Give the heap more room, and use G1 in place of ${collector}.`,
    values: { 'jvm.collector': 'G1' },
    ...((cores ?? 0) >= 2 && !isHeapTooSmall && { answer: `${collector} stops the server for each whole collection.` }),
  }
}

function namesOf(servers: readonly PlacedServer[]): string {
  const nameOf = ({ id, file }: ServerName): string => (id === null ? `the server of ${file}` : `server ${id}`)
  return listed(servers.map(({ name }) => (name === null ? 'a follower without a reading' : nameOf(name))))
}
