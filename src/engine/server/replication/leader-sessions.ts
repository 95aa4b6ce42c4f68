import { assert } from '../../../base/kernel/assert.ts'
import { sessionKey } from '../../../base/kernel/session-id.ts'
import { SessionDeadlines } from '../session-deadlines.ts'

/**
 * The leader's knowledge of sessions: when each expires, which connection owns it, and which are being closed. Pure:
 * the time is an argument.
 *
 * Each leader creates it when its opening command is applied. It is not replicated: a new leader restarts all timeouts,
 * and the servers report which sessions their connections own.
 */

/** A session as in the replicated state or in a server's report. */
export interface LeasedSession {
  readonly high: number
  readonly low: number
  readonly timeoutMs: number
}

/** A session and the connection that claims it. The highest grant owns the session. */
interface ClaimedSession extends LeasedSession {
  readonly connection: number
  readonly grant: number
}

/**
 * Whether a connection may write in a session. `moved`: another connection owns the session, or none does. `closing`:
 * its closeSession was proposed. `unknown`: it was closed, has expired or never existed.
 */
type OwnerVerdict = 'ok' | 'moved' | 'closing' | 'unknown'

interface LeaderSessionsOptions {
  readonly tickTimeMs: number
  /**
   * The zxid of this leader's opening command. Grants start above it, so they are higher than those of all earlier
   * leaders.
   */
  readonly openingZxid: number
  readonly nowMs: number
}

/** No owner; replica ids start at 1. */
const NOBODY = 0

class Lease {
  readonly high: number
  readonly low: number
  timeoutMs: number
  deadlineMs = 0
  replica = NOBODY
  connection = 0
  grant = -1
  isClosing = false

  constructor(session: LeasedSession) {
    this.high = session.high
    this.low = session.low
    this.timeoutMs = session.timeoutMs
  }
}

export class LeaderSessions {
  readonly #leases = new Map<number, Lease>()
  /** Contains every lease that is not being closed. */
  readonly #deadlines: SessionDeadlines<Lease>
  #lastGrant: number

  constructor(options: LeaderSessionsOptions) {
    this.#lastGrant = options.openingZxid
    this.#deadlines = new SessionDeadlines(options.tickTimeMs, options.nowMs)
  }

  /** Number of existing sessions, including those that are being closed. */
  get count(): number {
    return this.#leases.size
  }

  /**
   * Adds the sessions of the replicated state when this leader starts to serve. Each gets its full timeout. It has no
   * owner until a server reports one whose grant is at least that of the session's last write.
   */
  restart(sessions: Iterable<LeasedSession & { readonly grant: number }>, nowMs: number): void {
    for (const session of sessions) this.#lease(session, nowMs).grant = session.grant
  }

  /**
   * A createSession succeeded; the requesting connection owns the session.
   *
   *
   * @param owner the zxid is that of the command, and becomes the first grant
   */
  onCreated(session: LeasedSession, owner: { replica: number; connection: number; zxid: number }, nowMs: number): void {
    const lease = this.#lease(session, nowMs)
    lease.replica = owner.replica
    lease.connection = owner.connection
    lease.grant = owner.zxid
    if (owner.zxid > this.#lastGrant) this.#lastGrant = owner.zxid
  }

  /**
   * Lists sessions by the time at which they expire unless renewed, soonest first. Sessions that are being closed are
   * excluded.
   *
   *
   * @returns times on the clock that the other methods use
   */
  expiries(): { readonly atMs: number; readonly sessions: readonly LeasedSession[] }[] {
    return this.#deadlines.expiries()
  }

  /** The grant of the session's owner; -1 without an owner. */
  grantOf(high: number, low: number): number {
    return this.#leases.get(sessionKey(high, low))?.grant ?? -1
  }

  /** A closeSession was applied. */
  onClosed(high: number, low: number): void {
    const key = sessionKey(high, low)
    const lease = this.#leases.get(key)
    if (lease === undefined) return
    this.#deadlines.remove(lease)
    this.#leases.delete(key)
  }

  /** Call it before proposing a closeSession. The session then accepts no writes and cannot be reattached. */
  markClosing(high: number, low: number): void {
    const lease = this.#leases.get(sessionKey(high, low))
    if (lease === undefined || lease.isClosing) return
    lease.isClosing = true
    this.#deadlines.remove(lease)
  }

  /** Restarts the timeout of an active session. */
  touch(high: number, low: number, nowMs: number): void {
    const lease = this.#leases.get(sessionKey(high, low))
    if (lease === undefined || lease.isClosing) return
    this.#deadlines.renew(lease, nowMs)
  }

  checkOwner(high: number, low: number, replica: number, connection: number): OwnerVerdict {
    const lease = this.#leases.get(sessionKey(high, low))
    if (lease === undefined) return 'unknown'
    if (lease.isClosing) return 'closing'
    return lease.replica === replica && lease.connection === connection ? 'ok' : 'moved'
  }

  /**
   * Makes a connection the owner of a session. The caller has verified the password.
   *
   *
   * @param session its timeout replaces the previous one
   *
   * @returns the new grant, higher than all earlier grants of any leader; null if the session is unknown or being
   * closed
   */
  attach(
    session: LeasedSession,
    owner: { readonly replica: number; readonly connection: number },
    nowMs: number,
  ): number | null {
    const lease = this.#leases.get(sessionKey(session.high, session.low))
    if (lease === undefined || lease.isClosing) return null
    this.#lastGrant += 1
    lease.replica = owner.replica
    lease.connection = owner.connection
    lease.grant = this.#lastGrant
    lease.timeoutMs = session.timeoutMs
    this.#deadlines.renew(lease, nowMs)
    return lease.grant
  }

  /**
   * Handles a server's report of the sessions of its connections. A higher grant wins, so the reports may arrive in any
   * order. Unknown sessions are ignored; their writes will be rejected as `unknown`.
   */
  report(replica: number, sessions: Iterable<ClaimedSession>, nowMs: number): void {
    for (const session of sessions) {
      const lease = this.#leases.get(sessionKey(session.high, session.low))
      if (lease === undefined || session.grant < lease.grant) continue
      lease.replica = replica
      lease.connection = session.connection
      lease.grant = session.grant
      lease.timeoutMs = session.timeoutMs
      if (!lease.isClosing) this.#deadlines.renew(lease, nowMs)
    }
  }

  /**
   * Finds expired sessions, like `SessionDeadlines.tick`.
   *
   *
   * @param quorumProvenMs when a quorum last confirmed this leader; later deadlines do not expire yet
   *
   * @returns the expired sessions, marked as closing; the caller proposes their closeSession
   */
  tick(nowMs: number, quorumProvenMs: number = nowMs): LeasedSession[] {
    const expired = this.#deadlines.tick(nowMs, quorumProvenMs)
    for (const lease of expired) lease.isClosing = true
    return expired
  }

  #lease(session: LeasedSession, nowMs: number): Lease {
    const key = sessionKey(session.high, session.low)
    assert(!this.#leases.has(key), 'a session is added only once')
    const lease = new Lease(session)
    this.#leases.set(key, lease)
    this.#deadlines.add(lease, nowMs)
    return lease
  }
}
