/** The bytes that the load generator causes per second, apart from values and names. Source: zookeeper.jute, FileTxnLog. */
import { watchDetail, type ModelRequests } from './load-model.ts'
import { OWN_PATH_BYTES as PATH } from './own-znodes.ts'
import { CREATIONS, multiParts, splitMix, weightIn } from './split-mix.ts'

/** Below the default of jute.maxbuffer. */
export const REQUEST_BYTES_MAX = 1_000_000
export const STAT_BYTES = 68
/** Length and header. The reply to a ping has nothing else. */
export const REPLY_BYTES = 20
const NOTIFICATION_BYTES = REPLY_BYTES + 12 + PATH
/** `pair`: a creation with an open ACL, and its deletion. `part`: each operation of a multi. */
const LOG = { frame: 57, set: 12 + PATH, pair: 44 + 2 * PATH, session: 4, multi: 4, part: 8 }
const REPLY = { pair: 4 + PATH, part: 9 }

interface LoadBytes {
  readonly logged: number
  readonly sent: number
  /** The values that are written, with and without watchers. */
  readonly watchedValues: number
  readonly otherValues: number
}

export function loadBytes(requests: ModelRequests, listsHaveStat: boolean): LoadBytes {
  const { rates, multiSize, multiCreates, treeWatchers } = requests
  const { get = 0, exists = 0, children = 0, set = 0, multi = 0, connect = 0 } = rates
  const { plain, notifying, following } = splitMix(rates, watchDetail(requests))
  const created = weightIn(rates, CREATIONS)
  let sets = set
  let pairs = created / 2
  const multis = [{ on: null, weight: plain.multi ?? 0 }, ...notifying.filter(({ kind }) => kind === 'multi')]
  for (const { on, weight } of multis) {
    const parts = multiParts(multiSize, multiCreates, on)
    sets += weight * parts.sets
    pairs += weight * parts.creates
  }
  const changes = sets + 2 * pairs
  const inMultis = changes - set - created
  const watchedValues = notifying.reduce((sum, { on, weight }) => sum + (on === 'value' ? weight : 0), 0)
  const frames = (set + created + multi + connect) * LOG.frame + connect * LOG.session + multi * LOG.multi
  const stats = get + exists + sets + (listsHaveStat ? children : 0)
  const replies = weightIn(rates) * REPLY_BYTES + stats * STAT_BYTES + 4 * (get + children) + pairs * REPLY.pair
  const notifications = weightIn(following) + treeWatchers * changes
  return {
    logged: frames + sets * LOG.set + pairs * LOG.pair + inMultis * LOG.part,
    sent: replies + (inMultis + multi) * REPLY.part + notifications * NOTIFICATION_BYTES,
    watchedValues,
    otherValues: Math.max(0, sets + pairs - watchedValues),
  }
}

/** @param count values in one request */
export function valueBytesMax(count: number): number {
  return REQUEST_BYTES_MAX / count - 4 * PATH
}
