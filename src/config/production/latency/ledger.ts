/**
 * The time that all clients have waited in one period, by cause. A cause gets at most the time that its evidence can explain.
 * The stages that the servers time themselves come first, then GC pauses and CPU throttling, and then the estimated causes.
 */
import { highest, sumOf } from '../../../base/kernel/amounts.ts'
import { isSlow, STAGES, stagesOf, timeIn, waitedMs, type ServerBreakdown, type StageTimes } from './breakdown.ts'
import { isUnknownCause, type LatencyCause } from './cause.ts'
import { shareOut, type Share } from './claim.ts'
import { evidenceOf, NOTICED_MS, timeAt, type LatencyEvidence, type LatencyInputs } from './latency-evidence.ts'
import { largePartMs, spreadClaims } from './spread-causes.ts'
import { SLOW, stageClaims } from './stage-causes.ts'
import { highLoad, suspectsFor } from './suspects.ts'

export interface LedgerEntry {
  readonly cause: LatencyCause
  /** By all reads and writes together. */
  readonly waitedMs: number
}

/** The part of the mean time that a cause needs. */
export const SHARE_MIN = 0.15
/** One server counts from this mean on, if it adds enough to the mean of all. A follower is always slower than the leader. */
const SLOW_SERVER = { meanMs: 20, addsMs: 1 }

/** One entry for each cause. */
export function ledgerOf(inputs: LatencyInputs): readonly LedgerEntry[] {
  const writes = evidenceOf(inputs, 'write') ?? evidenceOf(inputs, 'request')
  const reads = evidenceOf(inputs, 'read')
  const ofWrites = writes === null ? [] : causesIn(writes, stagesOf(writes.time))
  // The ordinary time of many fast reads is no wait.
  if (reads === null || (writes !== null && reads.time.meanMs < NOTICED_MS && !isLong(reads)))
    return ofWrites.map((cause) => ({ cause, waitedMs: cause.ms * (writes?.time.count ?? 0) }))
  const explainedMs = sumOf(ofWrites, ({ ms }) => ms)
  const bounds = [{ stages: ['logWait', 'apply', 'rest'], mostMs: heldReadShare(reads) * explainedMs }] as const
  const {
    shares: [held],
    unexplained: ownTimes,
  } = shareOut(stagesOf(reads.time), [{ strength: 'timer', bounds }])
  const heldCount = (reads.time.count * (held?.ms ?? 0)) / explainedMs || 0
  // A short wait of many reads must not hide the known cause of slow writes.
  const isMinor = !isLong(reads) && ofWrites.some((cause) => !isUnknownCause(cause) && cause.ms > reads.time.meanMs)
  const ofReads = causesIn(reads, ownTimes).filter((cause) => !isMinor || !isUnknownCause(cause))
  return merged([
    ...ofWrites.map((cause) => ({ cause, waitedMs: cause.ms * ((writes?.time.count ?? 0) + heldCount) })),
    ...ofReads.map((cause) => ({ cause, waitedMs: cause.ms * reads.time.count })),
  ])
}

/** The share of the reads that can have waited for a write: `sync()`, and those behind a write of their session. */
function heldReadShare({ latency, time }: LatencyEvidence): number {
  const heldAt = ({ write, read, sessionQueue, syncCalls = 0 }: ServerBreakdown): number => {
    const behind = write === null ? 0 : write.count * Math.max(0, (sessionQueue ?? Infinity) - 1)
    return Math.min(read?.count ?? 0, behind + syncCalls)
  }
  return sumOf(latency.servers, heldAt) / time.count
}

/** A cause of reads and writes is told for the writes, unless it delays the reads more in each respect. */
function merged(entries: readonly LedgerEntry[]): readonly LedgerEntry[] {
  const byCause = new Map<string, LedgerEntry>()
  for (const entry of entries) {
    const earlier = byCause.get(causeKey(entry.cause)) ?? { ...entry, waitedMs: 0 }
    const { cause } = entry.cause.ms > earlier.cause.ms && entry.waitedMs > earlier.waitedMs ? entry : earlier
    byCause.set(causeKey(cause), { cause, waitedMs: earlier.waitedMs + entry.waitedMs })
  }
  return [...byCause.values()]
}

export function causeKey(cause: LatencyCause): string {
  return cause.kind === 'request-limit' ? cause.setting.key : cause.kind
}

/** @param times the part of the mean that is still to explain */
function causesIn(evidence: LatencyEvidence, times: StageTimes): readonly LatencyCause[] {
  const { meanMs } = evidence.time
  const { shares, unexplained } = shareOut(times, [...stageClaims(evidence), ...spreadClaims(evidence)])
  const large = shares.filter(({ ms, leastMs = 0 }) => ms > 0 && ms >= Math.max(leastMs, SHARE_MIN * meanMs))
  const named = large.filter(({ isOrdinary }) => !isOrdinary)
  if (isLong(evidence) && timeIn(times) >= meanMs / 3) {
    // An ordinary disk and an ordinary network can add up to a long time.
    const ordinary = large.filter(({ isOrdinary }) => isOrdinary)
    if (named.every(({ facts }) => isUnknownCause(facts)) && sumOf(ordinary, ({ ms }) => ms) >= meanMs / 2)
      named.push(...ordinary)
    if (named.length === 0) named.push(unexplainedShare(evidence, shareOut(times, shares.filter(isPause)).unexplained))
    else if (timeIn(unexplained) >= largePartMs(evidence)) named.push(unexplainedShare(evidence, unexplained))
  }
  return [...new Set([...named, ...shares.filter(isPause)])].map((share) => causeOf(share, evidence))
}

/** Pauses need no share, because most requests wait for them in the socket, where no counter sees it. */
function isPause({ facts }: Share): boolean {
  return facts.kind === 'gc-pauses'
}

/** Whether the time needs an explanation. No deduction applies here, so more delay never ends that need. */
function isLong(evidence: LatencyEvidence): boolean {
  const { time, isSustained } = evidence
  const { sync, quorum } = stagesOf(time)
  return (
    isSustained &&
    (isSlow(time) || sync >= SLOW.syncMs || quorum >= SLOW.roundTripMs || slowServers(evidence).length > 0)
  )
}

function slowServers({ latency, request, time }: LatencyEvidence): readonly ServerBreakdown[] {
  return latency.servers.filter((server) => {
    const own = timeAt(server, request)
    return isSlow(own) && (own?.meanMs ?? 0) >= SLOW_SERVER.meanMs && waitedMs(own) >= SLOW_SERVER.addsMs * time.count
  })
}

function unexplainedShare(evidence: LatencyEvidence, times: StageTimes): Share {
  const slow = slowServers(evidence)
  return {
    facts: { kind: 'unexplained', ...highLoad(evidence) },
    strength: 'symptom',
    bounds: [],
    ms: timeIn(times),
    stage: highest(STAGES, (stage) => times[stage]) ?? 'rest',
    servers: slow.length > 0 ? slow : evidence.involved,
    suspects: suspectsFor(times, evidence),
  }
}

export function causeOf(
  { facts, ms, stage, servers, suspects = [] }: Share,
  { request }: LatencyEvidence,
): LatencyCause {
  return {
    ...facts,
    request,
    ms,
    stage: stage ?? null,
    servers: servers.map(({ id, file }) => ({ id, file })),
    suspects,
  }
}
