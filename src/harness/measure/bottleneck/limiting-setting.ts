/** Settings that let fewer requests through than the clients offer. */
import { defaultNumber } from '../../../config/catalogue/catalogue.ts'
import { counted, grouped, rounded } from '../../../base/text/numbers.ts'
import { outstandingLimitPerServer } from '../../../config/zoocfg/settings/limit-settings.ts'
import type { Finding, Signs } from './signs.ts'
import { settingsOf } from '../../../plan/steps/plan-settings.ts'

/** The clients must offer this multiple of a limit. */
const OFFERED_MIN = 1.5
const AT_LIMIT = 0.7
/** A higher limit leaves enough requests to share system calls and syncs, so busy cores would not get faster without it. */
const EFFICIENT = 32
const CORES_FULL = 0.85

export function limitingSetting(signs: Signs): Finding | null {
  if (signs.plan.remote !== null) return null
  const limits = [batchLimit(signs), throttleLimit(signs), outstandingLimit(signs)].flatMap((each) => each ?? [])
  const [tightest] = limits.sort((one, other) => one.limit - other.limit)
  const busiest = Math.max(
    signs.machine?.busyShare ?? 0,
    ...signs.servers.map((each) => each.busiestThread?.cores ?? each.cores ?? 0),
  )
  if (tightest === undefined || (busiest >= CORES_FULL && tightest.limit >= EFFICIENT)) return null
  return { cause: 'setting', setting: tightest.setting, evidence: tightest.evidence }
}

interface Limit {
  readonly setting: string
  readonly limit: number
  readonly evidence: string
}

function batchLimit({ plan, syncs, writesPerSecond, writeMs }: Signs): Limit | null {
  const limit = settingsOf(plan).number('maxBatchSize') ?? defaultNumber('maxBatchSize')
  const waiting = (writesPerSecond * (writeMs ?? 0)) / 1_000
  if (!(limit > 0) || syncs.perSecond === null || waiting < 2 * OFFERED_MIN * limit) return null
  const perSync = writesPerSecond / syncs.perSecond
  if (perSync < AT_LIMIT * limit) return null
  const evidence = `one sync covers at most ${counted(limit, 'write')}, and ${rounded(Math.round(waiting))} were waiting`
  return { setting: 'maxBatchSize', limit, evidence }
}

function throttleLimit({ plan, servers, inFlight }: Signs): Limit | null {
  const setting = 'request_throttle_max_requests'
  const limit = settingsOf(plan).number(setting) ?? 0
  const waits = servers.reduce((sum, { throttleWaits }) => sum + (throttleWaits ?? 0), 0)
  const offered = inFlight / Math.max(1, servers.length)
  if (!(limit > 0) || waits === 0 || offered < OFFERED_MIN * limit) return null
  return {
    setting,
    limit,
    evidence: `a server processes ${grouped(limit)} of its ${grouped(offered)} requests at a time`,
  }
}

/** A server at this limit stops reading from its connections, so requests spend their time outside of it. */
function outstandingLimit({ plan, servers, inFlight, phase }: Signs): Limit | null {
  const setting = 'globalOutstandingLimit'
  const limit = outstandingLimitPerServer(
    settingsOf(plan).number(setting) ?? defaultNumber(setting),
    plan.voters,
    false,
  )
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
