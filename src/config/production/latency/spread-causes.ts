/** The causes that slow all stages. Each rule reads only its own evidence, and returns null if it does not apply. */
import { highest, sumOf } from '../../../base/kernel/amounts.ts'
import {
  isSlow,
  SLOW_REQUEST_MS,
  STAGES,
  stagesOf,
  waitedMs,
  WARM_REQUESTS,
  type ServerBreakdown,
  type ServerName,
} from './breakdown.ts'
import type { Bound, Claim } from './claim.ts'
import {
  isOftenSnapshotting,
  NOTICED_MS,
  requestCount,
  SESSION_QUEUE_MIN,
  STALL_MS_MIN,
  timeAt,
  USUAL_WAIT_MS,
  type LatencyEvidence,
} from './latency-evidence.ts'
import { hasLongPauses, LONG_PAUSES } from './observed-latency.ts'
import { leaderPauseMs, STALLS_PER_ROUND_TRIP } from './stage-causes.ts'
import { highLoad, stallSuspects } from './suspects.ts'

const RULES = [throttled, gcPauses, snapshots, debugLog, bursts, busyServer, costlyReads, overload, stalls]

const THROTTLED_SHARE_MIN = 0.05
/** The default period of the scheduler. No stop is longer. */
const CPU_PERIOD_MS = 100
/** `linesPerRequest` and `lineMs` are generous estimates. */
const DEBUG_LOG = { linesPerSecondMin: 100, linesPerRequest: 20, lineMs: 0.2 }
/** The mean number of requests within one server. */
const QUEUED_MIN = 50
/** A generous estimate of the work for one request. A queue that moves more slowly has another cause. */
const QUEUED_REQUEST_MS = 1
/** A burst is this many times as long as the mean queue. */
const BURST_FACTOR = 2
const BUSY = { shareFactor: 1.8, waitFactor: 2 }
const COSTLY_READS = { ms: 0.5, cores: 0.1 }
/** Two round trips, the log, and the counted waits themselves. */
const STALLS_PER_REQUEST = 2 * STALLS_PER_ROUND_TRIP + 4
const BACKLOG_FACTOR_MAX = 100

export function spreadClaims(evidence: LatencyEvidence): readonly Claim[] {
  return RULES.flatMap((rule) => rule(evidence) ?? [])
}

/** At worst, each request in a throttled period waits for the whole stop, and for the work that is left over. */
function throttled(evidence: LatencyEvidence): Claim | null {
  const servers = delaying(evidence, evidence.latency.throttling).filter(({ share }) => share >= THROTTLED_SHARE_MIN)
  const worst = highest(servers, ({ share }) => share)
  // One cpu.stat includes the start of the JVM, so the counters must agree.
  const isSeen = evidence.time.stagesMs === null || stalled(evidence, STALL_MS_MIN / 3).length > 0
  if (worst === undefined || !isSeen) return null
  const mostMs = sumOf(
    servers,
    ({ share, stopMs }) => share * Math.min(stopMs ?? Infinity, CPU_PERIOD_MS) * backlogFactor(share),
  )
  const facts = { kind: 'cpu-limit', limit: evidence.values.cpuLimit, throttledShare: worst.share } as const
  return { facts, strength: 'stop', bounds: inAllStages(mostMs), servers, leastMs: NOTICED_MS }
}

function gcPauses(evidence: LatencyEvidence): Claim | null {
  const servers = delaying(evidence, evidence.latency.pauses).filter(
    ({ longestMs }) => longestMs >= LONG_PAUSES.longestMs,
  )
  const worst = highest(servers, ({ share }) => share)
  if (worst === undefined || !hasLongPauses(worst)) return null
  const collector = evidence.facts.collector?.value
  return {
    facts: { kind: 'gc-pauses', pausedShare: worst.share, longestMs: worst.longestMs, ...(collector && { collector }) },
    strength: 'stop',
    bounds: inAllStages(sumOf(servers, ({ waitMs }) => waitMs)),
    servers,
  }
}

/** A snapshot takes a core from the threads of the requests. */
function snapshots(evidence: LatencyEvidence): Claim | null {
  const isCounted = evidence.involved.some(({ snapshotShare = 0 }) => snapshotShare > 0)
  const servers = evidence.involved
    .map((server) => (isCounted ? server : { ...server, snapshotShare: dueSnapshotShare(evidence) }))
    .filter(isOftenSnapshotting)
  if (servers.length === 0 || evidence.time.meanMs < NOTICED_MS || !evidence.isSustained) return null
  const share = Math.max(...servers.map(({ snapshotShare = 0 }) => snapshotShare))
  const facts = { kind: 'snapshots', share, setting: evidence.values.snapCount } as const
  return { facts, strength: 'sign', bounds: inAllStages(share * mostStalledMs(servers)), servers }
}

/** For servers that have finished too few snapshots to count their share. */
function dueSnapshotShare({
  latency: { write, period },
  values: { writesPerSnapshot = Infinity },
  facts,
}: LatencyEvidence): number {
  const due = (write?.count ?? 0) / writesPerSnapshot
  return Math.min(1, (due * (facts.longestSnapshotMs?.value ?? 0)) / (1_000 * (period.seconds ?? Infinity)))
}

function debugLog(evidence: LatencyEvidence): Claim | null {
  const { linesPerSecondMin, linesPerRequest, lineMs } = DEBUG_LOG
  const servers = delaying(evidence, evidence.latency.debugLogs).filter(
    (log) => log.linesPerSecond >= linesPerSecondMin,
  )
  if (servers.length === 0) return null
  const linesPerSecond = Math.max(...servers.map((log) => log.linesPerSecond))
  return {
    facts: { kind: 'debug-log', linesPerSecond },
    strength: 'sign',
    bounds: inAllStages(linesPerRequest * lineMs * backlogFactor((linesPerSecond * lineMs) / 1_000)),
    servers,
    suspects: evidence.stallMs >= STALL_MS_MIN ? stallSuspects(evidence) : [],
  }
}

function bursts(evidence: LatencyEvidence): Claim | null {
  // A leader also counts the sessions of the other servers.
  const busiest = highest(evidence.involved, busyMs)
  if (busiest === undefined) return null
  const queuedRequests = busiest.sessionQueue ?? 0
  if (queuedRequests < Math.max(SESSION_QUEUE_MIN, BURST_FACTOR * meanQueue(evidence, busiest))) return null
  return {
    facts: { kind: 'bursts', queuedRequests },
    strength: 'sign',
    bounds: inAllStages(queuedRequests * QUEUED_REQUEST_MS),
    servers: [busiest],
    leastMs: largePartMs(evidence),
  }
}

function busyServer(evidence: LatencyEvidence): Claim | null {
  const {
    latency: { servers },
    request,
    time,
  } = evidence
  const busiest = highest(servers, busyMs)
  // A burst makes any server the busiest one.
  if (busiest === undefined || servers.length < 2 || bursts(evidence) !== null) return null
  // Clients that wait for a saturated server send fewer requests.
  const shares = {
    requests: requestCount(busiest) / sumOf(servers, requestCount),
    connections: (busiest.connections ?? 0) / sumOf(servers, ({ connections }) => connections ?? NaN),
  }
  const shareOf = shares.connections > shares.requests ? 'connections' : 'requests'
  const others = servers.filter((server) => server !== busiest)
  const usualMs = sumOf(others, ({ threadWaitMs }) => threadWaitMs) / others.length
  const isSlower = busiest.threadWaitMs >= Math.max(STALL_MS_MIN, BUSY.waitFactor * usualMs)
  if (!isSlower || shares[shareOf] < BUSY.shareFactor / servers.length) return null
  return {
    facts: { kind: 'busy-server', share: shares[shareOf], shareOf },
    strength: 'sign',
    bounds: inAllStages(Math.min(mostStalledMs([busiest]), waitedMs(timeAt(busiest, request)) / time.count)),
    servers: [busiest],
    leastMs: NOTICED_MS,
  }
}

/** A server applies a write only when no read is running. On a server with most clients, the reads are part of that cause. */
function costlyReads(evidence: LatencyEvidence): Claim | null {
  const { latency, involved, request, time } = evidence
  const periodMs = 1_000 * (latency.period.seconds ?? Infinity)
  const workOf = ({ readWorkMs }: ServerBreakdown): number => readWorkMs ?? 0
  const crowded = busyServer(evidence)?.servers ?? []
  const servers = involved
    .filter((server) => workOf(server) >= COSTLY_READS.ms && !crowded.includes(server))
    .filter(
      (server) =>
        workOf(server) >= NOTICED_MS || workOf(server) * (server.read?.count ?? 0) >= COSTLY_READS.cores * periodMs,
    )
  if (servers.length === 0) return null
  const appliedMs = sumOf(servers, (server) => {
    const own = timeAt(server, request)
    return (own?.count ?? 0) * stagesOf(own).apply
  })
  return {
    facts: { kind: 'costly-reads', readWorkMs: Math.max(...servers.map(workOf)) },
    strength: 'sign',
    stage: 'apply',
    bounds: [{ stages: ['apply'], mostMs: appliedMs / time.count }],
    servers,
    leastMs: largePartMs(evidence),
  }
}

function overload(evidence: LatencyEvidence): Claim | null {
  const servers = evidence.involved.filter((server) => meanQueue(evidence, server) >= QUEUED_MIN)
  const queuedRequests = Math.max(0, ...servers.map((server) => meanQueue(evidence, server)))
  const mostMs = queuedRequests * QUEUED_REQUEST_MS
  if (mostMs <= evidence.time.meanMs / 2) return null
  return {
    facts: { kind: 'overload', queuedRequests },
    strength: 'symptom',
    bounds: [{ stages: STAGES.filter((stage) => stage !== 'rest'), mostMs }],
    servers,
    suspects: stallSuspects(evidence).filter((suspect) => suspect !== 'busy-machine' && suspect !== 'load'),
    leastMs: largePartMs(evidence),
  }
}

/** With a long queue, the same waits count as overload. */
function stalls(evidence: LatencyEvidence): Claim | null {
  const servers = stalled(evidence)
  // The threads of quiet servers sleep, and their code is not compiled. That alone costs a few milliseconds.
  const isQuiet = (evidence.latency.write?.count ?? 0) < WARM_REQUESTS && highLoad(evidence) === null
  if (isQuiet && !isSlow(evidence.time)) return null
  if (servers.length === 0 || !evidence.isSustained || overload(evidence) !== null) return null
  const bounds = inAllStages(mostStalledMs(servers) + pausedLeaderMs(evidence))
  const claim = { strength: 'symptom', bounds, servers, leastMs: largePartMs(evidence) } as const
  const suspects = stallSuspects(evidence)
  const limit = evidence.values.cpuLimit
  if (limit === null || limit.value >= 1 || evidence.latency.throttling.length > 0)
    return { ...claim, facts: { kind: 'stalls', ...highLoad(evidence) }, suspects }
  const others = suspects.filter((suspect) => suspect !== 'cpu-limit')
  return { ...claim, facts: { kind: 'cpu-limit', limit, throttledShare: null }, suspects: others }
}

/** Beside a long wait for something else, weak evidence must explain a third of the time. */
export function largePartMs({ time: { meanMs } }: LatencyEvidence): number {
  return meanMs < SLOW_REQUEST_MS ? NOTICED_MS : meanMs / 3
}

function inAllStages(mostMs: number): readonly Bound[] {
  return [{ stages: STAGES, mostMs }]
}

/** A queue multiplies a wait by this factor. @param busyShare of the resource, from 0 on */
function backlogFactor(busyShare: number): number {
  return 1 / Math.max(1 - busyShare, 1 / BACKLOG_FACTOR_MAX)
}

/** The most that a request can wait for the threads of these servers. */
function mostStalledMs(servers: readonly ServerBreakdown[]): number {
  return STALLS_PER_REQUEST * Math.max(0, ...servers.map(({ threadWaitMs }) => threadWaitMs - USUAL_WAIT_MS))
}

function pausedLeaderMs(evidence: LatencyEvidence): number {
  return evidence.request === 'write' ? leaderPauseMs(evidence, stagesOf(evidence.time).quorum) : 0
}

function stalled(evidence: LatencyEvidence, leastMs = STALL_MS_MIN): readonly ServerBreakdown[] {
  return evidence.involved.filter(
    ({ threadWaitMs, role }) =>
      threadWaitMs >= leastMs || (role === 'leader' && pausedLeaderMs(evidence) >= NOTICED_MS),
  )
}

/** Leaves out a follower without clients, unless the majority needs one of those that have this input. */
function delaying<Input extends ServerName>(
  { latency, involved }: LatencyEvidence,
  inputs: readonly Input[],
): readonly Input[] {
  const spare = latency.servers.filter((server) => server.id !== null && !involved.includes(server))
  const voters = latency.servers.filter(({ role }) => role !== 'observer')
  const isNeeded = 2 * voters.filter((server) => spare.includes(server)).length >= voters.length
  return inputs.filter(({ id }) => isNeeded || !spare.some((server) => server.id === id))
}

/** Little's law; 0 for a period of unknown length. */
function meanQueue({ latency: { period } }: LatencyEvidence, server: ServerBreakdown): number {
  return busyMs(server) / (1_000 * (period.seconds ?? Infinity))
}

function busyMs({ write, read }: ServerBreakdown): number {
  return waitedMs(write) + waitedMs(read)
}
