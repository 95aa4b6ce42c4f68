/** Bottlenecks for which writes wait without using a core: syncs, round trips and `flushDelay`. */
import { mean } from 'simple-statistics'
import { percent, rounded, sizeText } from '../../../base/text/numbers.ts'
import { writesOf } from '../machine/disk-probe.ts'
import { msText, type Finding, type Signs } from './signs.ts'
import { settingsOf } from '../../../plan/model/plan-settings.ts'

interface Wait extends Finding {
  /** The part of the time of a write that this wait explains. */
  readonly ms: number
  /** The part that it would explain on idle cores too. */
  readonly unloadedMs: number
}

/** Share of the time of a write that the longest wait must explain. */
const EXPLAINS = 0.35
/** From this share on, busy cores do not change the answer. */
const CERTAIN = 0.6
/** Shorter waits are those of any computer. */
const CERTAIN_MIN_MS = 1
/** Share of the sessions that must wait for a write. Reads wait behind the writes of their session. */
const WRITING_MIN = 0.4
const AT_LIMIT = 0.8
/** Share of the cores that other programs use. */
const CROWDED = 0.3

/** @returns null if the sessions do not mostly wait for one of these */
export function longestWait(signs: Signs): (Finding & { readonly isCertain: boolean }) | null {
  const { writeMs, writesPerSecond, sessions } = signs
  if (writeMs === null || (writesPerSecond * writeMs) / 1_000 < WRITING_MIN * sessions) return null
  const waits = [syncWait(signs, writeMs), roundTripWait(signs, writeMs), flushWait(signs, writeMs)]
  const [longest] = waits.flatMap((wait) => wait ?? []).sort((one, other) => other.ms - one.ms)
  if (longest === undefined) return null
  // A log that syncs without a break has a queue, which explains the rest of the time.
  const isQueued = longest.cause === 'disk-syncs' && (signs.syncs.busyShare ?? 0) >= AT_LIMIT
  if (longest.ms < EXPLAINS * writeMs && !isQueued) return null
  // Other programs fill the cores that the servers leave idle, and lengthen every wait.
  const share = (signs.machine?.otherShare ?? 0) >= CROWDED ? EXPLAINS : CERTAIN
  return { ...longest, isCertain: longest.unloadedMs >= Math.max(share * writeMs, CERTAIN_MIN_MS) }
}

/** A write waits for the sync in progress, and then for its own. */
function syncWait({ plan, syncs, writesPerSecond, inFlight }: Signs, writeMs: number): Wait | null {
  const { meanMs, unloadedMs, busyShare } = syncs
  if (meanMs === 0) return null
  const bytesMax = plan.hardware?.disk?.bytesPerSecond ?? Infinity
  const bytes = writesPerSecond * writesOf(plan.workload).bytes
  if (bytes >= AT_LIMIT * bytesMax) {
    const evidence = `the log wrote ${sizeText(bytes)}/s, and the disk allows ${sizeText(bytesMax)}/s`
    return { cause: 'disk-syncs', evidence, ms: writeMs, unloadedMs: writeMs }
  }
  const syncsPerWrite = inFlight === 1 ? 1 : 1 + (busyShare ?? 0.5)
  const rest = busyShare === null ? `a write ${msText(writeMs)}` : `the log ${percent(busyShare, 'whole')} busy`
  const syncsMax = plan.hardware?.disk?.syncsPerSecond ?? Infinity
  const isLimited = (syncs.perSecond ?? 0) >= AT_LIMIT * syncsMax
  const evidence = `${msText(meanMs)} each, ${isLimited ? `at the limit of ${rounded(syncsMax)} a second` : rest}`
  const ms = syncsPerWrite * meanMs
  return { cause: 'disk-syncs', evidence, ms, unloadedMs: isLimited ? ms : syncsPerWrite * unloadedMs }
}

/** A write travels from its server to the leader and back, and from the leader to a majority and back. */
function roundTripWait({ plan, servers, hosts }: Signs, writeMs: number): Wait | null {
  const leader = servers.find(({ role }) => role === 'leader')
  if (leader === undefined) return null
  const tripTo = ({ id, host }: Signs['servers'][number]): number => {
    const link = plan.links.find(({ a, b }) => a === Math.min(id, leader.id) && b === Math.max(id, leader.id))
    if (link !== undefined) return 2 * link.delayMs + link.jitterMs
    return hosts.find(({ name }) => name === leader.host)?.roundTripsMs[host ?? ''] ?? 0
  }
  const voters = servers.filter(({ role }) => role !== 'observer').map(tripTo)
  const quorumMs = voters.sort((one, other) => one - other)[voters.length >> 1] ?? 0
  const ms = quorumMs + mean(servers.map(tripTo))
  if (ms === 0) return null
  const evidence = `${msText(quorumMs)} from the leader to a majority; a write took ${msText(writeMs)}`
  return { cause: 'round-trips', evidence, ms, unloadedMs: ms }
}

/** The log waits `flushDelay` between syncs, or `maxWriteQueuePollTime` after the last write. Source: SyncRequestProcessor. */
function flushWait({ plan, syncs }: Signs, writeMs: number): Wait | null {
  const delayMs = settingsOf(plan).number('flushDelay') ?? 0
  const pollMs = Math.min(delayMs, settingsOf(plan).number('maxWriteQueuePollTime') ?? Math.floor(delayMs / 3))
  if (!(pollMs > 0)) return null
  const { perSecond, meanMs } = syncs
  const betweenMs = perSecond === null ? pollMs : Math.max(0, 1_000 / perSecond - meanMs)
  const ms = Math.min(delayMs, betweenMs)
  const rate = perSecond === null ? '' : `, so it synced ${rounded(perSecond)} times a second`
  const evidence = `the log waits up to ${delayMs} ms for more writes${rate}; a write took ${msText(writeMs)}`
  return { cause: 'setting', setting: 'flushDelay', evidence, ms, unloadedMs: Math.min(ms, pollMs) }
}
