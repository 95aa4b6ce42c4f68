/** The disk, the distance and the clients of each server. These are the delays that test servers can emulate. */
import { sumOf } from '../../../base/kernel/amounts.ts'
import type { ServerBreakdown, ServerName } from './breakdown.ts'
import type { LatencyCause } from './cause.ts'
import { explainLatency, NO_VALUES } from './explain-latency.ts'
import { evidenceOf, requestCount, type LatencyEvidence } from './latency-evidence.ts'
import type { ObservedLatency } from './observed-latency.ts'
import { roundTripsIn, SLOW } from './stage-causes.ts'

export interface PlacedServer {
  /** Null: no input has its counters, so it gets the values of the majority. */
  readonly name: ServerName | null
  /** The mean. */
  readonly syncMs: number
  /** To the leader, without the work of the servers. */
  readonly roundTripMs: number
  /** Its part of all requests, from 0 to 1. */
  readonly requestShare: number
}

export interface Layout {
  /** By id. */
  readonly followers: readonly PlacedServer[]
  /** Also a standalone server. */
  readonly leader: PlacedServer
  readonly observers: readonly PlacedServer[]
}

/** A round trip on one machine takes about this long, so the test servers have it already. */
const HANDOVER_MS = 0.5
/** Counters in whole milliseconds cannot show a shorter distance. */
const ROUND_TRIP_MIN_MS = 0.6

/** @returns null unless the counters have the stages of writes, a leader, and no more servers than `size` */
export function layoutOf(
  observed: ObservedLatency,
  size: { readonly voters: number; readonly observers: number },
): Layout | null {
  const writesIn = (latency: ObservedLatency): LatencyEvidence | null =>
    evidenceOf({ latency, values: NO_VALUES, facts: {} }, 'write')
  // Disks and distances rarely change, so older writes can show them.
  const evidence = writesIn(observed) ?? writesIn({ ...observed, ...observed.sinceStart })
  if (evidence === null) return null
  const { latency } = evidence
  const servers = latency.servers.toSorted((one, other) => (one.id ?? 0) - (other.id ?? 0))
  const inRole = (wanted: string): readonly ServerBreakdown[] => servers.filter(({ role }) => role === wanted)
  const [leader] = inRole(size.voters === 1 ? 'standalone' : 'leader')
  if (latency.gap !== null || leader === undefined) return null
  if (inRole('follower').length >= size.voters || inRole('observer').length > size.observers) return null
  const { causes } = explainLatency(latency, NO_VALUES, {})
  const usualRequests = sumOf(servers, requestCount) / servers.length
  const placed = (server: ServerBreakdown | undefined): PlacedServer => ({
    name: server === undefined ? null : { id: server.id, file: server.file },
    syncMs: roundedMs(ownSyncMs(server, evidence, causes)),
    roundTripMs: server === leader ? 0 : roundedMs(distanceMs(server, evidence, causes)),
    requestShare: (server === undefined ? 1 : requestCount(server) / usualRequests) / (size.voters + size.observers),
  })
  const filled = (role: string, length: number): readonly PlacedServer[] =>
    Array.from({ length }, (_, index) => placed(inRole(role)[index]))
  return {
    followers: filled('follower', size.voters - 1),
    leader: placed(leader),
    observers: filled('observer', size.observers),
  }
}

/** In the order of the test servers. The last voter leads, because the highest id wins a first election. */
export function serversIn({ followers, leader, observers }: Layout): readonly PlacedServer[] {
  return [...followers, leader, ...observers]
}

/** The round trip to the follower that completes the majority. */
export function majorityRoundTripMs({ followers }: Layout): number {
  const sorted = followers.map(({ roundTripMs }) => roundTripMs).sort((one, other) => one - other)
  return sorted[((followers.length + 1) >> 1) - 1] ?? 0
}

export function majoritySyncMs({ followers, leader }: Layout): number {
  const sorted = [...followers, leader].map(({ syncMs }) => syncMs).sort((one, other) => one - other)
  return sorted[sorted.length >> 1] ?? 0
}

function ownSyncMs(
  server: ServerBreakdown | undefined,
  { latency, stallMs }: LatencyEvidence,
  causes: readonly LatencyCause[],
): number {
  const ms = (server?.log ?? latency.log)?.syncMs ?? 0
  if (!isStalled(causes)) return ms
  const isOfDisk = causes.some(({ kind }) => kind === 'slow-disk')
  const fastestMs = Math.min(ms, ...latency.servers.map(({ log }) => log?.syncMs ?? Infinity))
  return Math.max(0, (isOfDisk ? ms : fastestMs) - stallMs)
}

function distanceMs(
  server: ServerBreakdown | undefined,
  evidence: LatencyEvidence,
  causes: readonly LatencyCause[],
): number {
  const { majorityMs, leastMs, ofServer } = roundTripsIn(evidence)
  const isOfNetwork = !isStalled(causes) || causes.some(({ kind }) => kind === 'network')
  const countedMs = isOfNetwork ? ((server && ofServer(server)) ?? majorityMs) : leastMs
  // A short mean can be all queues, and the fastest write has none.
  const mostMs = countedMs < SLOW.roundTripMs ? (evidence.latency.fastestQuorumMs ?? Infinity) + 1 : Infinity
  const ms = Math.min(countedMs, mostMs) - HANDOVER_MS
  return ms < ROUND_TRIP_MIN_MS ? 0 : ms
}

/** A wait for a CPU looks like a sync, and like the network. */
function isStalled(causes: readonly LatencyCause[]): boolean {
  return causes.some(({ stage }) => stage === null)
}

function roundedMs(ms: number): number {
  return Number(ms.toFixed(1))
}
