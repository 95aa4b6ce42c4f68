/**
 * The model of the load, from the record of production. Counters have totals, not the size of each kind of request. So the
 * sizes are chosen to give production's bytes in the log and on the network.
 */
import { clientCount, meanPathBytes, meanValueBytes } from '../../../config/production/derived-figures.ts'
import type { Facts } from '../../../config/production/production.ts'
import type { ValueSizes } from '../../model/plan.ts'
import { estimatedRequests, type OtherReads } from './estimated-requests.ts'
import { loadBytes, REPLY_BYTES, REQUEST_BYTES_MAX, STAT_BYTES, valueBytesMax } from './load-bytes.ts'
import { watchDetail, within, type LoadModel, type ModelRequests } from './load-model.ts'
import { OWN_PATH_BYTES, USUAL_NAME_BYTES } from './own-znodes.ts'
import { splitMix, weightIn } from './split-mix.ts'

/** The other clients of production are idle sessions, unless they are needed as watchers. */
export const SENDING_SESSIONS = 16
const NAME_BYTES = { min: 8, max: 400 }
/** Each name in a list has its length before it. */
const LENGTH_BYTES = 4
/** The unknown length of paths makes the size of a mean read uncertain by so much. */
const READ_ERROR_BYTES = 64
/** They fit into the response cache, which has 400 entries. */
const CACHED_ZNODES = 100
/** A smaller part of the requests cannot make up for the size of the others. */
const BALANCING_SHARE_MIN = 0.05
const USUAL_TIMEOUT_MS = 30_000

/** Bytes per second in the replies to reads. */
interface Payload {
  /** Values, names and the lengths of names. Below 0 if the replies of these requests are too large even without. */
  readonly sent: number
  /** Values and names, by the counters of the tree; null: unknown. */
  readonly read: number | null
}

/** @returns null if the record has no request */
export function estimatedLoad(facts: Facts): LoadModel | null {
  const requests = estimatedRequests(facts, otherReadsOf(facts))
  if (weightIn(requests.rates) === 0) return null
  const { get = 0, multi = 0 } = requests.rates
  const { plain, following } = splitMix(requests.rates, watchDetail(requests))
  const storedBytes = meanValueBytes(facts)
  const { logged, watchedValues, otherValues } = loadBytes(requests, false)
  const values = watchedValues + otherValues
  const logBytes = facts.transactionBytes && facts.transactionBytes.value * (facts.writesPerSecond?.value ?? 0)
  const meanWritten = logBytes === undefined || values === 0 ? null : Math.max(0, logBytes - logged) / values

  const payload = payloadOf(facts, requests)
  const usualBytes = following.get * (meanWritten ?? storedBytes ?? 0) + (plain.get ?? 0) * (storedBytes ?? 0)
  const lacking = payload === null ? 0 : Math.min(usualBytes, payload.read ?? 0) - payload.sent
  const missingPerSecond = within(lacking / STAT_BYTES, 0, plain.exists ?? 0)
  const found = payload && { ...payload, sent: Math.max(0, payload.sent + missingPerSecond * STAT_BYTES) }
  const list = listOf(facts, requests, found, usualBytes)
  const listBytes = list === null ? 0 : (requests.rates.children ?? 0) * list.length * (list.nameBytes + LENGTH_BYTES)
  const meanRead = found === null || get === 0 ? null : Math.max(0, found.sent - listBytes) / get

  // A watched value is both written and read, so the other writes and reads take the remaining bytes.
  const canBalance = meanWritten === null || otherValues > BALANCING_SHARE_MIN * values
  const watchedBytes =
    canBalance && meanRead !== null && following.get > 0
      ? Math.min(meanRead, ((meanWritten ?? Infinity) * values) / watchedValues)
      : null
  const rest = (mean: number | null, all: number, watched: number): number | null =>
    mean === null || all - watched <= BALANCING_SHARE_MIN * all
      ? mean
      : (mean * all - (watchedBytes ?? meanWritten ?? mean) * watched) / (all - watched)
  const valuesInWrite = multi > 0 ? requests.multiSize - requests.multiCreates : 1
  return {
    ...requests,
    sessions: sendingSessions(facts),
    sessionTimeoutMs: facts.sessionTimeoutMs?.value ?? null,
    tree: facts.znodes && storedBytes !== null ? { znodes: facts.znodes.value, valueBytes: storedBytes } : null,
    writeSizes: oneSize(rest(meanWritten, values, watchedValues), valuesInWrite),
    watchedSizes: oneSize(watchedBytes, valuesInWrite),
    readSizes: oneSize(rest(meanRead, get, following.get), 1),
    writtenZnodes: facts.writtenZnodes?.value ?? null,
    readZnodes: (facts.cachedReadShare?.value ?? 0) > 0.5 ? CACHED_ZNODES : null,
    missingPerSecond,
    list,
  }
}

export function sendingSessions(facts: Facts): number {
  return Math.min(SENDING_SESSIONS, Math.round(clientCount(facts) ?? 0) || SENDING_SESSIONS)
}

/** An idle client sends a ping after a third of its timeout, and at least every 10 s. Source: ClientCnxn. */
export function pingBytesPerSecond(facts: Facts): number {
  const seconds = within((facts.sessionTimeoutMs?.value ?? USUAL_TIMEOUT_MS) / 3_000, 0.1, 10)
  return (REPLY_BYTES * (facts.connections?.value ?? 0)) / seconds
}

/** No cache counts `exists`, a list without a stat, or any read if the caches are off. The sent bytes tell them apart. */
function otherReadsOf(facts: Facts): OtherReads {
  if (facts.getShare === undefined) return 'get'
  const requests = estimatedRequests(facts, 'exists')
  const { get = 0, exists = 0, children = 0 } = requests.rates
  const payload = payloadOf(facts, requests)
  const error = READ_ERROR_BYTES * (get + exists + children)
  if (payload === null || payload.sent <= error) return 'exists'
  const largest = facts.largestReplyBytes?.value ?? REQUEST_BYTES_MAX
  const isExplained = (get + children) * largest >= (1 - BALANCING_SHARE_MIN) * payload.sent
  const lengthBytes = payload.sent - (payload.read ?? payload.sent)
  const hasNames = lengthBytes > error + BALANCING_SHARE_MIN * payload.sent
  if (isExplained) return hasNames && children === 0 ? 'children' : 'exists'
  return get > 0 || lengthBytes > error ? 'children' : 'get'
}

function hasStat({ listShare, readsPerSecond }: Facts, { rates }: ModelRequests): boolean {
  return (listShare?.value ?? 0) * (readsPerSecond?.value ?? 0) > (rates.children ?? 0) / 2
}

function payloadOf(facts: Facts, requests: ModelRequests): Payload | null {
  const { readBytes, readsPerSecond, sentBytesPerSecond } = facts
  const pathBytes = meanPathBytes(facts) ?? OWN_PATH_BYTES
  const read = readBytes ? Math.max(0, readBytes.value - pathBytes) * (readsPerSecond?.value ?? 0) : null
  if (sentBytesPerSecond === undefined) return read === null ? null : { sent: read, read: null }
  const fixed = loadBytes(requests, hasStat(facts, requests)).sent + pingBytesPerSecond(facts)
  return { sent: sentBytesPerSecond.value - fixed, read }
}

/**
 * The network has four bytes more for each name than the counters of the tree, which tells the number of names.
 *
 * @param usualBytes of all reads of values, if they have the usual sizes
 */
function listOf(facts: Facts, requests: ModelRequests, payload: Payload | null, usualBytes: number): LoadModel['list'] {
  const { get = 0, children = 0 } = requests.rates
  if (children === 0 || payload === null) return null
  const usualEntry = USUAL_NAME_BYTES + LENGTH_BYTES
  const names = payload.read === null ? null : Math.max(children, (payload.sent - payload.read) / LENGTH_BYTES)
  const expected = names === null ? Math.max(children, payload.sent - usualBytes) : names * usualEntry
  const scale = Math.min(1, payload.sent / (expected + usualBytes))
  // The larger part takes the bytes that neither explains.
  const wanted = expected > usualBytes ? payload.sent - scale * usualBytes : scale * expected
  const largest = facts.largestReplyBytes?.value ?? REQUEST_BYTES_MAX
  const all = Math.max(Math.min(wanted, children * largest), payload.sent - get * largest)
  const longestName = within(facts.changeBytes?.value ?? Infinity, 2 * USUAL_NAME_BYTES, NAME_BYTES.max)
  const nameBytes = names === null ? USUAL_NAME_BYTES : within(all / names - LENGTH_BYTES, NAME_BYTES.min, longestName)
  const length = Math.min(all / children / (nameBytes + LENGTH_BYTES), facts.znodes?.value ?? Infinity)
  return {
    length,
    nameBytes: length === 0 ? nameBytes : all / children / length - LENGTH_BYTES,
    hasStat: hasStat(facts, requests),
  }
}

/** @param count values in one request */
function oneSize(bytes: number | null, count: number): readonly ValueSizes[] | null {
  if (bytes === null) return null
  const size = Math.round(within(bytes, 0, valueBytesMax(count)))
  return [{ weight: 1, minBytes: size, maxBytes: size }]
}
