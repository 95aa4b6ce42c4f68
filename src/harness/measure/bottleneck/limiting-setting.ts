/** Settings that let fewer requests through than the clients offer. */
import { counted, grouped, rounded } from '../../../base/text/numbers.ts'
import type { Finding, Signs } from './signs.ts'
import { BATCHES_IN_FLIGHT, OFFERED_MIN, serverLimitOf, type RequestLimit } from './request-limits.ts'

const AT_LIMIT = 0.7
/** A higher limit leaves enough requests to share system calls and syncs, so busy cores are the larger part of the cause. */
const EFFICIENT = 32
const CORES_FULL = 0.85

export function limitingSetting(signs: Signs): Finding | null {
  const [tightest] = reachedLimits(signs)
  const busiest = Math.max(
    signs.machine?.busyShare ?? 0,
    ...signs.servers.map((each) => each.busiestThread?.cores ?? each.cores ?? 0),
  )
  if (tightest === undefined || (busiest >= CORES_FULL && tightest.limit >= EFFICIENT)) return null
  return { cause: 'setting', setting: tightest.setting, evidence: tightest.evidence }
}

/** The limits that held back requests, the tightest first. */
export function reachedLimits(signs: Signs): readonly Limit[] {
  if (signs.plan.remote !== null) return []
  const limits = [batchLimit(signs), throttleLimit(signs), outstandingLimit(signs)].flatMap((each) => each ?? [])
  return limits.sort((one, other) => one.limit - other.limit)
}

interface Limit {
  readonly setting: RequestLimit
  readonly limit: number
  readonly evidence: string
}

function batchLimit({ plan, syncs, writesPerSecond, writeMs }: Signs): Limit | null {
  const limit = serverLimitOf(plan, 'maxBatchSize')
  const waiting = (writesPerSecond * (writeMs ?? 0)) / 1_000
  if (syncs.perSecond === null || waiting < BATCHES_IN_FLIGHT * OFFERED_MIN * limit) return null
  const perSync = writesPerSecond / syncs.perSecond
  if (perSync < AT_LIMIT * limit) return null
  const evidence = `one sync covers at most ${counted(limit, 'write')}, and ${rounded(Math.round(waiting))} were waiting`
  return { setting: 'maxBatchSize', limit, evidence }
}

function throttleLimit({ plan, servers, inFlight }: Signs): Limit | null {
  const setting = 'request_throttle_max_requests'
  const limit = serverLimitOf(plan, setting)
  const waits = servers.reduce((sum, { throttleWaits }) => sum + (throttleWaits ?? 0), 0)
  const offered = inFlight / Math.max(1, servers.length)
  if (waits === 0 || offered < OFFERED_MIN * limit) return null
  return {
    setting,
    limit,
    evidence: `a server processes ${grouped(limit)} of its ${grouped(offered)} requests at a time`,
  }
}

/** A server at this limit stops reading from its connections, so requests spend their time outside of it. */
function outstandingLimit({ plan, servers, inFlight, phase }: Signs): Limit | null {
  const setting = 'globalOutstandingLimit'
  const limit = serverLimitOf(plan, setting)
  const offered = inFlight / Math.max(1, servers.length)
  if (!(offered >= OFFERED_MIN * Math.max(1, limit))) return null
  let count = 0
  let insideMs = 0
  for (const { reads, readMeanMs, writes, writeMeanMs } of servers.flatMap(({ figures }) => figures ?? [])) {
    count += (reads ?? 0) + (writes ?? 0)
    insideMs += (reads ?? 0) * (readMeanMs ?? 0) + (writes ?? 0) * (writeMeanMs ?? 0)
  }
  const totalMs = ((phase.serviceUs ?? phase.latencyUs).mean ?? 0) / 1_000
  if (count === 0 || insideMs / count > totalMs / OFFERED_MIN) return null
  return {
    setting,
    limit,
    evidence: `a server accepts ${grouped(limit)} of its ${grouped(offered)} requests at a time`,
  }
}
