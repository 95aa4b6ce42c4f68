/** The mean time of a request within the servers, in parts that do not overlap. */

/**
 * In the order in which a write passes them.
 *
 * - `admission`: the throttler of the client's server, and the queue of the leader
 * - `forwarding`: from the client's server to the leader, and the commit's way back
 * - `logWait`, `sync`: on the voter that completes the majority
 * - `quorum`: from the leader to that voter, and back
 * - `apply`: the wait for earlier requests, and the work on the tree
 * - `rest`: in no counted stage
 */
export const STAGES = ['admission', 'forwarding', 'logWait', 'sync', 'quorum', 'apply', 'rest'] as const

export type Stage = (typeof STAGES)[number]
export type StageTimes = Readonly<Record<Stage, number>>

export interface RequestTime {
  readonly count: number
  readonly meanMs: number
  /** They add up to `meanMs`. Null: the counters have no stages. */
  readonly stagesMs: StageTimes | null
}

export interface ServerName {
  /** The number in myid; null: unknown. */
  readonly id: number | null
  /** The file or the address of its counters. */
  readonly file: string
}

/** The mean time of a write in the transaction log of one server. */
export interface LogTime {
  /** Behind earlier writes and their sync. */
  readonly queueMs: number
  /** In the log, until its own sync starts. */
  readonly batchMs: number
  readonly syncMs: number
}

/** A value is null if the server did not count it. */
export interface ServerBreakdown extends ServerName {
  /** `leader`, `follower`, `observer` or `standalone`. */
  readonly role: string | null
  readonly connections: number | null
  /** The requests of its own clients. Pings count as reads. */
  readonly write: RequestTime | null
  readonly read: RequestTime | null
  readonly log: LogTime | null
  /** The waits of a write between the threads of this server. No disk and no network is part of them. */
  readonly threadWaitMs: number
  /** The work of a read, without waits. */
  readonly readWorkMs: number | null
  /** The unanswered requests of a session, as each of its writes finds them. 1: the clients wait for each answer. */
  readonly sessionQueue: number | null
  /** The calls of `sync()` among its reads. Absent: none is known. */
  readonly syncCalls?: number
  /** The part of the time in which it writes snapshots. Absent: none is known. */
  readonly snapshotShare?: number
}

/**
 * The reason why parts are missing.
 *
 * - `one-total`: the counters do not tell reads from writes, as before 3.6
 * - `no-stages`: an exporter has left the stages out
 * - `no-leader`, `election`: no counters of a leader cover the period, so `forwarding` and `quorum` are in `rest`
 */
export const GAPS = ['one-total', 'no-stages', 'no-leader', 'election'] as const

export interface Breakdown {
  /** Null: there was none. */
  readonly write: RequestTime | null
  readonly read: RequestTime | null
  /** Reads and writes together; only with the gap `one-total`. */
  readonly request: RequestTime | null
  /** The log of the voter that completes the majority. */
  readonly log: LogTime | null
  readonly servers: readonly ServerBreakdown[]
  readonly gap: (typeof GAPS)[number] | null
}

/** A mean of fewer times in whole milliseconds says little. */
export const REQUESTS_MIN = 20
/** The first requests of a JVM load its classes. */
export const WARM_REQUESTS = 200
/** From this mean on, requests are slow, whatever the cause. */
export const SLOW_REQUEST_MS = 10

/** The time that all clients together have waited. */
export function waitedMs(time: RequestTime | null): number {
  return time === null ? 0 : time.count * time.meanMs
}

/** A few requests are slow only if they have waited as long as `REQUESTS_MIN` slow ones. */
export function isSlow(time: RequestTime | null): boolean {
  return time !== null && waitedMs(time) >= SLOW_REQUEST_MS * Math.max(time.count, REQUESTS_MIN)
}

/** Without stages, the whole time is `rest`. */
export function stagesOf(time: RequestTime | null): StageTimes {
  return time?.stagesMs ?? stageTimes((stage) => (stage === 'rest' ? (time?.meanMs ?? 0) : 0))
}

export function stageTimes(msOf: (stage: Stage) => number): StageTimes {
  return Object.fromEntries(STAGES.map((stage) => [stage, msOf(stage)])) as StageTimes
}

export function timeIn(times: StageTimes, stages: readonly Stage[] = STAGES): number {
  return stages.reduce((sum, stage) => sum + times[stage], 0)
}

/** Two mean latencies agree within 30 %, or within the unit of the counters. */
export function isSameLatency(ms: number, referenceMs: number): boolean {
  return Math.abs(ms - referenceMs) <= Math.max(1, 0.3 * referenceMs)
}

export function logMs({ queueMs, batchMs, syncMs }: LogTime): number {
  return queueMs + batchMs + syncMs
}

/** The mean over all requests. Those without stages count as `rest`. */
export function joinedTime(all: readonly (RequestTime | null)[]): RequestTime | null {
  const times = all.filter((time) => time !== null)
  const count = times.reduce((sum, time) => sum + time.count, 0)
  if (count === 0) return null
  const mean = (msOf: (time: RequestTime) => number): number =>
    times.reduce((sum, time) => sum + time.count * msOf(time), 0) / count
  const meanOf = (stage: Stage): number =>
    mean(({ stagesMs, meanMs }) => stagesMs?.[stage] ?? (stage === 'rest' ? meanMs : 0))
  const hasStages = times.some(({ stagesMs }) => stagesMs !== null)
  return { count, meanMs: mean(({ meanMs }) => meanMs), stagesMs: hasStages ? stageTimes(meanOf) : null }
}
