/** The causes that slow all stages. Each rule gets the time that is still open, and returns null if it does not apply. */
import type { ServerBreakdown, ServerName } from './breakdown.ts'
import type { LatencyCause, Suspect } from './cause.ts'
import { causeIn, mostOf, requestCount, SESSION_QUEUE_MIN, STALL_MS_MIN, sumOf, type Scene } from './scene.ts'
import { leaderPauseMs } from './stage-causes.ts'

type Rule = (scene: Scene, openMs: number) => LatencyCause | null

/** The rules with evidence of their own come first. A CPU limit also lengthens the pauses, and both make queues. */
export const SPREAD_RULES: readonly Rule[] = [
  throttled,
  gcPauses,
  requestLimit,
  queues,
  debugLog,
  busyServer,
  costlyReads,
  stalls,
  unexplained,
]

/** Less time is not worth a search for its cause. */
const OPEN_MS_MIN = 3
const THROTTLED_SHARE_MIN = 0.05
/** Such pauses reach the p99. */
const PAUSES_MIN = { share: 0.01, longestMs: 50 }
const DEBUG_LINES_PER_SECOND_MIN = 100
/** The mean number of requests within one server. */
const QUEUED_MIN = 50
/** A burst is this many times as long as the mean queue. */
const BURST_FACTOR = 2
const BUSY = { shareFactor: 1.8, waitFactor: 2 }
const COSTLY_READS = { ms: 0.5, cores: 0.1 }
const UNEXPLAINED_MS_MIN = 10
/** The first requests of a JVM load its classes. */
const WARM_REQUESTS = 200

function throttled(scene: Scene, ms: number): LatencyCause | null {
  const servers = delaying(scene, scene.latency.throttling).filter(({ share }) => share >= THROTTLED_SHARE_MIN)
  const worst = mostOf(servers, ({ share }) => share)
  // One cpu.stat includes the start of the JVM, so the counters must agree.
  const isSeen = scene.time.stagesMs === null || stalled(scene, STALL_MS_MIN / 3).length > 0
  if (worst === undefined || !isSeen || ms < OPEN_MS_MIN) return null
  return causeIn(
    scene,
    { kind: 'cpu-limit', limit: scene.values.cpuLimit, throttledShare: worst.share },
    { ms, servers },
  )
}

function gcPauses(scene: Scene, openMs: number): LatencyCause | null {
  const servers = delaying(scene, scene.latency.pauses).filter(({ longestMs }) => longestMs >= PAUSES_MIN.longestMs)
  const worst = mostOf(servers, ({ share }) => share)
  if (worst === undefined || worst.share < PAUSES_MIN.share || openMs <= 0) return null
  const facts = { kind: 'gc-pauses', pausedShare: worst.share, longestMs: worst.longestMs } as const
  const waitMs = sumOf(servers, (server) => server.waitMs)
  return causeIn(scene, facts, { ms: Math.min(openMs, waitMs), servers })
}

function requestLimit(scene: Scene, openMs: number): LatencyCause | null {
  const setting = scene.values.maxRequests
  const ms = Math.min(openMs, scene.time.stagesMs?.admission ?? 0)
  // Each read waits there too, so a shorter time counts.
  if (setting === null || ms < Math.max(OPEN_MS_MIN / 3, openMs / 3)) return null
  return causeIn(scene, { kind: 'request-limit', setting }, { ms, stage: 'admission', servers: stalled(scene) })
}

function queues(scene: Scene, ms: number): LatencyCause | null {
  const queuedAt = (server: ServerBreakdown): number => meanQueue(scene, server) ?? 0
  // A leader also counts the sessions of the other servers.
  const busiest = mostOf(scene.involved, busyMs)
  if (busiest === undefined || ms < Math.max(OPEN_MS_MIN, scene.time.meanMs / 3)) return null
  const found = busiest.sessionQueue ?? 0
  if (found >= Math.max(SESSION_QUEUE_MIN, BURST_FACTOR * queuedAt(busiest)))
    return causeIn(scene, { kind: 'bursts', queuedRequests: found }, { ms, servers: [busiest] })
  const servers = scene.involved.filter((server) => queuedAt(server) >= QUEUED_MIN)
  if (servers.length === 0 || busyServer(scene, ms) !== null) return null
  const suspects = stallSuspects(scene).filter((suspect) => suspect !== 'busy-machine')
  return causeIn(scene, { kind: 'overload', queuedRequests: queuedAt(busiest) }, { ms, servers, suspects })
}

function debugLog(scene: Scene, ms: number): LatencyCause | null {
  const logs = delaying(scene, scene.latency.debugLogs)
  const servers = logs.filter(({ linesPerSecond }) => linesPerSecond >= DEBUG_LINES_PER_SECOND_MIN)
  const worst = mostOf(servers, ({ linesPerSecond }) => linesPerSecond)
  if (worst === undefined) return null
  const suspects = scene.stallMs >= STALL_MS_MIN ? stallSuspects(scene) : []
  return causeIn(scene, { kind: 'debug-log', linesPerSecond: worst.linesPerSecond }, { ms, servers, suspects })
}

function busyServer(scene: Scene, ms: number): LatencyCause | null {
  const { servers } = scene.latency
  const busiest = mostOf(servers, busyMs)
  if (busiest === undefined || servers.length < 2 || ms < OPEN_MS_MIN) return null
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
  return causeIn(scene, { kind: 'busy-server', share: shares[shareOf], shareOf }, { ms, servers: [busiest] })
}

/** A server applies a write only when no read is running. */
function costlyReads(scene: Scene, openMs: number): LatencyCause | null {
  const periodMs = 1_000 * (scene.latency.period.seconds ?? Infinity)
  const workOf = ({ readWorkMs }: ServerBreakdown): number => readWorkMs ?? 0
  const servers = scene.involved.filter(
    (server) =>
      workOf(server) >= COSTLY_READS.ms && workOf(server) * (server.read?.count ?? 0) >= COSTLY_READS.cores * periodMs,
  )
  const ms = Math.min(openMs, scene.time.stagesMs?.apply ?? 0)
  if (servers.length === 0 || ms < Math.max(OPEN_MS_MIN, openMs / 3)) return null
  const facts = { kind: 'costly-reads', readWorkMs: Math.max(...servers.map(workOf)) } as const
  return causeIn(scene, facts, { ms, stage: 'apply', servers })
}

function stalls(scene: Scene, ms: number): LatencyCause | null {
  const servers = stalled(scene)
  const { meanMs, count } = scene.time
  if (servers.length === 0 || ms < Math.max(OPEN_MS_MIN, meanMs / 3) || count < WARM_REQUESTS) return null
  const suspects = stallSuspects(scene)
  const limit = scene.values.cpuLimit
  if (limit === null || limit.value >= 1 || !suspects.includes('cpu-limit'))
    return causeIn(scene, { kind: 'stalls' }, { ms, servers, suspects })
  const others = suspects.filter((suspect) => suspect !== 'cpu-limit')
  return causeIn(scene, { kind: 'cpu-limit', limit, throttledShare: null }, { ms, servers, suspects: others })
}

function unexplained(scene: Scene, openMs: number): LatencyCause | null {
  const { stagesMs, meanMs } = scene.time
  const ms = Math.min(openMs, stagesMs?.rest ?? meanMs)
  if (ms < Math.max(UNEXPLAINED_MS_MIN, meanMs / 3)) return null
  const ofGap: readonly Suspect[] = stagesMs === null ? ['slow-disk', 'network'] : ['network']
  const suspects = [...(scene.latency.gap === null || scene.request === 'read' ? [] : ofGap), ...stallSuspects(scene)]
  return causeIn(scene, { kind: 'unexplained' }, { ms, stage: 'rest', servers: scene.involved, suspects })
}

function stalled(scene: Scene, leastMs = STALL_MS_MIN): readonly ServerBreakdown[] {
  const pausedMs = leaderPauseMs(scene, scene.time.stagesMs?.quorum ?? 0)
  return scene.involved.filter(
    ({ threadWaitMs, role }) => threadWaitMs >= leastMs || (role === 'leader' && pausedMs >= OPEN_MS_MIN),
  )
}

/** An input rules a suspect out only if each server has one. */
function stallSuspects({ latency: { throttling, pauses }, involved }: Scene): readonly Suspect[] {
  const suspects: Suspect[] = []
  const count = Math.max(1, involved.length)
  if (throttling.length < count) suspects.push('cpu-limit')
  if (pauses.length < count) suspects.push('gc-pauses')
  return [...suspects, 'busy-machine']
}

/** Leaves out a follower without clients, unless the majority needs one of those that have this input. */
function delaying<Input extends ServerName>({ latency, involved }: Scene, inputs: readonly Input[]): readonly Input[] {
  const spare = latency.servers.filter((server) => server.id !== null && !involved.includes(server))
  const voters = latency.servers.filter(({ role }) => role !== 'observer')
  const isNeeded = 2 * voters.filter((server) => spare.includes(server)).length >= voters.length
  return inputs.filter(({ id }) => isNeeded || !spare.some((server) => server.id === id))
}

/** Little's law. Null: the period is unknown. */
function meanQueue({ latency: { period } }: Scene, server: ServerBreakdown): number | null {
  return period.seconds === null ? null : busyMs(server) / (1_000 * period.seconds)
}

function busyMs({ write, read }: ServerBreakdown): number {
  return sumOf([write, read], (time) => (time === null ? 0 : time.count * time.meanMs))
}
