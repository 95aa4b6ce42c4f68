/** Clients that wait for each answer before they send the next request. */
import { REQUESTS_MIN } from './breakdown.ts'
import type { ObservedLatency } from './observed-latency.ts'
import { sumOf } from './scene.ts'
import { SLOW } from './stage-causes.ts'

interface WaitingClients {
  /** The requests that a session sends one after the other; 1 if the counters show no more. */
  readonly requestsInRow: number
  /** The mean number of unanswered requests. */
  readonly busySessions: number
}

/** A write finds this many requests of its session at most. Pings count too. */
const SESSION_QUEUE_MAX = 1.2
/** A write that follows an answer just misses the next sync, and waits for about this share of it. */
const MISSED_SYNC_SHARE = 0.9
const IN_ROW_MAX = { writes: 3, requests: 30 }

/** @param syncSpread the mean of a sync divided by its median @returns null if sessions have several requests in flight, or that is unknown */
export function waitingClients(latency: ObservedLatency, syncSpread = 1): WaitingClients | null {
  const { write, read, servers, period } = latency
  if (write === null || write.count < REQUESTS_MIN) return null
  const writing = servers.filter((server) => server.write !== null)
  const queue = sumOf(writing, (server) => (server.write?.count ?? 0) * (server.sessionQueue ?? Infinity)) / write.count
  if (queue > SESSION_QUEUE_MAX) return null
  const periodMs = 1_000 * (period.seconds ?? Infinity)
  const writes = writesInRow(latency, write.count / periodMs, syncSpread)
  const requests = 1 + (writes - 1) * (1 + (read?.count ?? 0) / write.count)
  return {
    requestsInRow: Math.min(IN_ROW_MAX.requests, Math.round(requests)),
    busySessions: sumOf([write, read], (time) => (time === null ? 0 : time.count * time.meanMs)) / periodMs,
  }
}

/** Writes at random times wait for half of the running sync. A longer wait shows writes that follow an answer. */
function writesInRow({ log }: ObservedLatency, writesPerMs: number, syncSpread: number): number {
  if (log === null || log.syncMs < SLOW.syncMs || writesPerMs === 0) return 1
  const perSync = writesPerMs * log.syncMs
  const busyShare = perSync / (perSync + Math.exp(-perSync))
  const randomShare = syncSpread ** 2 / 2
  const waitedShare = log.queueMs / (busyShare * log.syncMs)
  // A wait beyond one sync has another cause.
  if (waitedShare <= randomShare || randomShare >= MISSED_SYNC_SHARE || log.queueMs > log.syncMs) return 1
  const following = (waitedShare - randomShare) / (MISSED_SYNC_SHARE - randomShare)
  return 1 / Math.max(1 / IN_ROW_MAX.writes, 1 - following)
}
