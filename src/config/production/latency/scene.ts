import { REQUESTS_MIN, type RequestTime, type ServerBreakdown, type ServerName, type Stage } from './breakdown.ts'
import type { CauseFacts, DelayingValues, LatencyCause, Suspect } from './cause.ts'
import type { ObservedLatency } from './observed-latency.ts'

/** Threads with a free core hand a write over within this time. */
const USUAL_WAIT_MS = 0.4
export const STALL_MS_MIN = 1.5
/** More unanswered requests of one session are a queue of their own. */
export const SESSION_QUEUE_MIN = 20

/** The figures from which the rules find causes. */
export interface Scene {
  readonly latency: ObservedLatency
  readonly values: DelayingValues
  readonly request: LatencyCause['request']
  readonly time: RequestTime
  /** The servers for which clients wait: the leader, and those with a share of the requests. */
  readonly involved: readonly ServerBreakdown[]
  /** Their mean wait between threads beyond the usual one. It also lengthens each sync and round trip. */
  readonly stallMs: number
}

const INVOLVED_SHARE_MIN = 0.02

/** Null: too few requests. */
export function sceneOf(latency: ObservedLatency, values: DelayingValues): Scene | null {
  const request = (['write', 'read'] as const).find((kind) => (latency[kind]?.count ?? 0) >= REQUESTS_MIN) ?? 'request'
  const time = latency[request]
  if (time === null || time.count < REQUESTS_MIN) return null
  if (request === 'request') return { latency, values, request, time, involved: [], stallMs: 0 }
  const involved = latency.servers.filter(
    (server) => server.role === 'leader' || (server[request]?.count ?? 0) >= INVOLVED_SHARE_MIN * time.count,
  )
  const waitMs = sumOf(involved, ({ threadWaitMs }) => threadWaitMs) / involved.length
  return { latency, values, request, time, involved, stallMs: Math.max(0, waitMs - USUAL_WAIT_MS) || 0 }
}

interface CauseParts {
  readonly ms: number
  readonly servers: readonly ServerName[]
  readonly stage?: Stage
  readonly suspects?: readonly Suspect[]
}

export function causeIn({ request }: Scene, facts: CauseFacts, parts: CauseParts): LatencyCause {
  const { ms, stage = null, servers, suspects = [] } = parts
  return { ...facts, request, ms, stage, servers: servers.map(({ id, file }) => ({ id, file })), suspects }
}

export function requestCount({ write, read }: ServerBreakdown): number {
  return (write?.count ?? 0) + (read?.count ?? 0)
}

export function sumOf<Item>(items: readonly Item[], amountOf: (item: Item) => number): number {
  return items.reduce((sum, item) => sum + amountOf(item), 0)
}

export function mostOf<Item>(items: readonly Item[], amountOf: (item: Item) => number): Item | undefined {
  return items.toSorted((one, other) => amountOf(other) - amountOf(one))[0]
}
