/** The causes that have a stage of their own: the disk, the batching of the log, and the network. */
import { logMs, REQUESTS_MIN, type LogTime, type ServerBreakdown } from './breakdown.ts'
import type { LatencyCause } from './cause.ts'
import { causeIn, SESSION_QUEUE_MIN, STALL_MS_MIN, sumOf, type Scene } from './scene.ts'

/** The disks and zones of an ordinary cloud stay below these times. */
export const SLOW = { syncMs: 4, logMs: 10, roundTripMs: 4, batchMs: 2 }
/** A round trip passes several threads whose waits no counter shows. Under CPU limits, it took up to this many counted waits. */
const STALLS_PER_ROUND_TRIP = 6

export function stageCauses(scene: Scene): readonly LatencyCause[] {
  const { stagesMs } = scene.time
  const { log } = scene.latency
  if (stagesMs === null || scene.request === 'read') return []
  const ofLog = log === null ? [] : logCauses(scene, log, (stagesMs.logWait + stagesMs.sync) / logMs(log) || 0)
  return [...ofLog, ...network(scene)]
}

/** @param waitedShare the part of the log's time that the clients have waited for */
function logCauses(scene: Scene, log: LogTime, waitedShare: number): readonly LatencyCause[] {
  const { latency, values, stallMs } = scene
  const { flushDelay, maxBatchSize } = values
  const alike = (part: keyof LogTime): readonly ServerBreakdown[] =>
    latency.servers.filter((server) => server.role !== 'observer' && (server.log?.[part] ?? -1) >= log[part] / 2)
  const causes: LatencyCause[] = []
  const isCalm = stallMs < STALL_MS_MIN / 2 && !hasLongSessionQueue(scene)
  const syncMs = log.syncMs - stallMs
  // A write waits for at most one earlier sync, unless a batch is full or some syncs take much longer than the mean.
  const beyondMs = Math.max(0, log.queueMs - log.syncMs) + (flushDelay === null ? log.batchMs : 0)
  const writesPerSync = (scene.time.count * log.syncMs) / (1_000 * (latency.period.seconds ?? Infinity))
  const isBatchFull = maxBatchSize !== null && writesPerSync >= maxBatchSize.value / 2 && beyondMs >= SLOW.batchMs
  if (isBatchFull) {
    const parts = { ms: waitedShare * beyondMs, stage: 'logWait', servers: alike('queueMs') } as const
    causes.push(causeIn(scene, { kind: 'request-limit', setting: maxBatchSize }, parts))
  }
  const diskMs = syncMs + (isCalm && !isBatchFull ? log.queueMs : Math.min(log.queueMs, syncMs))
  if (syncMs >= SLOW.syncMs || diskMs >= SLOW.logMs) {
    const parts = { ms: waitedShare * diskMs, stage: 'sync', servers: alike('syncMs') } as const
    causes.push(causeIn(scene, { kind: 'slow-disk', syncMs: log.syncMs }, parts))
  }
  const batchMs = Math.min(log.batchMs, flushDelay?.value ?? (isCalm && !isBatchFull ? Infinity : 0))
  // A delay below the time of a sync can save more syncs than it costs.
  if (batchMs >= SLOW.batchMs && (flushDelay?.value ?? batchMs) > log.syncMs) {
    const parts = { ms: waitedShare * batchMs, stage: 'logWait', servers: alike('batchMs') } as const
    causes.push(causeIn(scene, { kind: 'flush-delay', setting: flushDelay }, parts))
  }
  return causes
}

/** The times in the network, without the waits for a CPU. */
interface RoundTrips {
  readonly majorityMs: number
  /** The part that even the fastest write had. */
  readonly leastMs: number
  /** Null: too few writes have passed this server. */
  readonly ofServer: (server: ServerBreakdown) => number | null
}

export function roundTripsIn(scene: Scene): RoundTrips {
  const { latency, time, stallMs } = scene
  const { quorum = 0, logWait = 0, sync = 0 } = time.stagesMs ?? {}
  const leastMs = Math.min(quorum, (latency.fastestQuorumMs ?? 0) - logWait - sync)
  const ownOf = (ms: number): number => Math.min(ms, Math.max(ms - STALLS_PER_ROUND_TRIP * stallMs, leastMs))
  const ofServer = (server: ServerBreakdown): number | null => {
    const ms = forwardingOf(server)
    return ms === null ? null : ownOf(ms - leaderPauseMs(scene, quorum))
  }
  return { majorityMs: ownOf(quorum), leastMs, ofServer }
}

function network(scene: Scene): readonly LatencyCause[] {
  const { latency, time } = scene
  const { majorityMs, ofServer } = roundTripsIn(scene)
  const ifSlow = (ms: number): number => (ms >= SLOW.roundTripMs ? ms : 0)
  const quorumMs = ifSlow(majorityMs)
  const wayOf = (server: ServerBreakdown): number => ifSlow(ofServer(server) ?? 0)
  const far = latency.servers.filter((server) => wayOf(server) > 0)
  const forwardingMs = sumOf(far, (server) => wayOf(server) * (server.write?.count ?? 0)) / time.count
  if (quorumMs === 0) {
    const facts = { kind: 'network', far: 'learners', roundTripMs: Math.max(...far.map(wayOf)) } as const
    return far.length === 0 ? [] : [causeIn(scene, facts, { ms: forwardingMs, stage: 'forwarding', servers: far })]
  }
  // Forwarding passes no disk. Without it, the log of a follower that has no reading looks the same.
  const hasFollowerLog = latency.servers.some(({ role, log }) => role === 'follower' && log !== null)
  const parts = {
    ms: quorumMs + forwardingMs,
    stage: 'quorum',
    servers: latency.servers.filter(({ role }) => role === 'leader'),
    suspects: far.length > 0 || hasFollowerLog ? [] : (['slow-disk'] as const),
  } as const
  return [causeIn(scene, { kind: 'network', far: 'leader', roundTripMs: quorumMs }, parts)]
}

/**
 * Forwarded writes wait in the socket while the leader pauses. The nearest follower is no further away than the majority, so
 * the rest of its forwarding is that wait.
 */
export function leaderPauseMs({ latency }: Scene, quorumMs: number): number {
  const waysMs = latency.servers.filter(({ role }) => role === 'follower').map((server) => forwardingOf(server) ?? 0)
  return waysMs.length < 2 ? 0 : Math.max(0, Math.min(...waysMs) - quorumMs)
}

function forwardingOf({ write }: ServerBreakdown): number | null {
  return write === null || write.count < REQUESTS_MIN / 2 ? null : (write.stagesMs?.forwarding ?? null)
}

function hasLongSessionQueue({ involved }: Scene): boolean {
  return involved.some(({ sessionQueue }) => (sessionQueue ?? 0) >= SESSION_QUEUE_MIN)
}
