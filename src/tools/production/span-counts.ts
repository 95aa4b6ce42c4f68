/** The work of one server in a span, from the counters of Apache ZooKeeper. Null: its counters do not tell. */
import { countIn } from './reading.ts'
import { increase, totalIncrease, type Span } from './span.ts'

export interface Count {
  readonly count: number
  readonly isEstimated: boolean
}

/** An idle client sends a ping after a third of its session timeout, which is usually 30 s and rarely below 6 s. */
const PING_SECONDS = { usual: 10, least: 2 }
/** Requests that wait for their reply, and four-letter words. */
const UNANSWERED_PACKETS = 5
const LENGTH_BYTES = 4
const REPLY_HEADER_BYTES = 16
export const STAT_BYTES = 68
const USUAL_NOTIFICATION_BYTES = 52

export function watchCounters(
  part: 'cnt' | 'sum',
  events: readonly string[] = ['created', 'deleted', 'changed', 'children'],
): readonly string[] {
  return events.map((event) => `${part}_node_${event}_watch_count`)
}

const NOTIFIED = watchCounters('sum')

/**
 * The transactions of the whole ensemble. A standalone server sends also reads and pings through its SyncRequestProcessor, and
 * an observer with syncEnabled=false sends nothing.
 */
export function transactions(span: Span): number | null {
  const { role } = span.now
  const isVoter = role === 'leader' || role === 'follower'
  const own = role === 'leader' ? 'proposal_count' : 'learner_commit_received_count'
  const logged = isVoter ? increase(span, 'sync_processor_request_queued') : null
  const counted =
    role === null
      ? totalIncrease([span], 'proposal_count', own) || null
      : increase(span, role === 'standalone' ? 'cnt_updatelatency' : own)
  return logged ?? counted ?? (span.before === null ? null : increase(span, 'zxid'))
}

/** The writes of the server's own clients. */
export function ownWrites(span: Span): Count | null {
  return measured(increase(span, 'cnt_updatelatency'))
}

/**
 * Servers count pings as reads. The counters by namespace have no pings, but also no reads of missing znodes. Before 3.6 the
 * writes of a server are unknown, so only the sum over all servers is right, and one count can be negative.
 */
export function reads(span: Span, serverCount: number): Count | null {
  const pings = (everySeconds: number): number =>
    ((span.now.connections ?? 0) * (span.seconds ?? Infinity)) / everySeconds || 0
  const withPings = increase(span, 'cnt_readlatency')
  // A server that has only been written to has no counter of reads.
  const ofZnodes =
    increase(span, 'cnt_read') ?? (countIn(span.now, 'cnt_write') === null || withPings === null ? null : 0)
  if (ofZnodes !== null)
    return measured(Math.max(ofZnodes, (withPings ?? 0) - pings(PING_SECONDS.least) - localSessionRequests(span)))
  if (withPings !== null)
    return estimated(Math.max(0, withPings - pings(PING_SECONDS.usual) - localSessionRequests(span)))
  const packets = increase(span, 'packets_received')
  return packets === null
    ? null
    : estimated(Math.max(0, packets - pings(PING_SECONDS.usual)) - (transactions(span) ?? 0) / serverCount)
}

/** A local session opens and closes without a transaction, so both count as reads. Source: ServerStats.updateLatency. */
function localSessionRequests(span: Span): number {
  const requests = 2 * (newSessions(span)?.count ?? 0)
  const hasLocal = (countIn(span.now, 'local_sessions') ?? 0) > 0
  return hasLocal ? requests : Math.max(0, requests - 2 * (ownWrites(span)?.count ?? Infinity))
}

/** A client that returns to its session also asks for a connection. */
export function newSessions(span: Span): Count | null {
  const asked = increase(span, 'connection_request_count')
  return asked === null ? null : measured(Math.max(0, asked - (increase(span, 'connection_revalidate_count') ?? 0)))
}

/** Before 3.6, they are the packets that answer no request. */
export function notifications(span: Span): Count | null {
  const counted = totalIncrease([span], ...NOTIFIED)
  if (counted !== null) return measured(counted)
  const unasked = (increase(span, 'packets_sent') ?? NaN) - (increase(span, 'packets_received') ?? NaN)
  return Number.isNaN(unasked) ? null : estimated(unasked > UNANSWERED_PACKETS ? unasked : 0)
}

/** `response_bytes` (from 3.7) has no notifications, no replies to pings, and not the length before each packet. */
export function sentBytes(span: Span, serverCount: number): Count | null {
  const packets = increase(span, 'packets_sent') ?? 0
  const counted = totalIncrease([span], 'response_bytes', 'watch_bytes')
  const pings = Math.max(
    0,
    (increase(span, 'cnt_readlatency') ?? 0) - Math.max(0, reads(span, serverCount)?.count ?? 0),
  )
  if (counted !== null) return measured(counted + LENGTH_BYTES * packets + REPLY_HEADER_BYTES * pings)
  const readBytes = increase(span, 'sum_read')
  const otherBytes =
    STAT_BYTES * (ownWrites(span)?.count ?? 0) + USUAL_NOTIFICATION_BYTES * (notifications(span)?.count ?? 0)
  return readBytes === null ? null : estimated(readBytes + otherBytes + (LENGTH_BYTES + REPLY_HEADER_BYTES) * packets)
}

function measured(count: number | null): Count | null {
  return count === null ? null : { count, isEstimated: false }
}

function estimated(count: number): Count {
  return { count, isEstimated: true }
}
