import { Ring } from '../../../base/kernel/ring.ts'
import type { RequestThrottleSettings } from '../../../config/zoocfg/settings/throttle-settings.ts'
import type { ServerStatistics } from '../admin/server-statistics.ts'
import type { PendingPool } from './pending-request.ts'

/** The waiting requests of one connection, in order. */
export interface ThrottledRequests {
  /** True if the connection has closed. The settings decide whether its waiting requests are still executed. */
  readonly isClosed: boolean
  /** How long the oldest request has waited; `waitMaxMs` is its session timeout. */
  readonly waitedMs: number
  readonly waitMaxMs: number
  /**
   * Continues the oldest request.
   *
   *
   * @param isTooLate answer with THROTTLEDOP instead, if the request's kind allows it
   *
   * @returns true if it was answered with THROTTLEDOP
   */
  admit(isTooLate: boolean): boolean
  /** Discards the oldest request and closes the connection if it is open. */
  drop(): void
}

/**
 * Limits the number of requests in progress on one server (`request_throttle_max_requests`). Further requests of all
 * connections wait in one FIFO queue. Stale requests can be dropped, because their clients no longer wait for a reply.
 */
export class RequestThrottle {
  readonly #settings: RequestThrottleSettings
  readonly #pool: PendingPool
  readonly #statistics: ServerStatistics
  /** One entry per waiting request. */
  readonly #line = new Ring<ThrottledRequests>()
  readonly #onLine: () => void
  /** Number of queued requests whose connections are open; the pool counts these too. */
  #openCount = 0

  /**
   * @param onLine called when the queue becomes non-empty; the owner must then call `onStalled` periodically until it
   * is empty
   */
  constructor(settings: RequestThrottleSettings, pool: PendingPool, statistics: ServerStatistics, onLine: () => void) {
    this.#settings = settings
    this.#onLine = onLine
    this.#pool = pool
    this.#statistics = statistics
  }

  get waitingCount(): number {
    return this.#line.length
  }

  /** True if a new request must wait in the queue. */
  get mustWait(): boolean {
    return this.#line.length > 0 || !this.#hasRoom
  }

  wait(requests: ThrottledRequests): void {
    this.#line.push(requests)
    this.#openCount++
    this.#statistics.counters.throttleWaits++
    if (this.#line.length === 1) this.#onLine()
  }

  /** A connection closed with this many requests in the queue. */
  onClosed(count: number): void {
    this.#openCount -= count
  }

  /**
   * Removes the requests of closed connections. Their earlier requests may have been lost with the leader, and later
   * ones must not run without them.
   */
  forgetClosed(): void {
    for (let left = this.#line.length; left > 0; left--) {
      const next = this.#line.shift()
      if (next !== undefined && !next.isClosed) this.#line.push(next)
    }
  }

  /** Continues queued requests within the limit. Call it after requests were answered. */
  admit(): void {
    if (this.#hasRoom) this.#walk()
  }

  /** Removes stale requests. Call it periodically, for the case that no request is answered. */
  onStalled(): void {
    this.#walk()
  }

  get #hasRoom(): boolean {
    return this.#pool.inUse - this.#openCount < this.#settings.maxRequests
  }

  #walk(): void {
    for (let next = this.#line.at(0); next !== undefined; next = this.#line.at(0)) {
      const isStale = this.#isStale(next)
      if (isStale && this.#settings.dropsStale) {
        this.#leave(next)
        this.#statistics.counters.staleRequestsDropped++
        next.drop()
        continue
      }
      if (!this.#hasRoom) return
      if (isStale) this.#statistics.counters.staleRequests++
      const { opWaitMaxMs } = this.#settings
      const isTooLate = opWaitMaxMs !== null && next.waitedMs > opWaitMaxMs
      this.#leave(next)
      if (next.admit(isTooLate)) this.#statistics.counters.throttledOps++
    }
  }

  #leave(requests: ThrottledRequests): void {
    this.#line.shift()
    if (!requests.isClosed) this.#openCount--
  }

  #isStale(requests: ThrottledRequests): boolean {
    const { checksConnection, checksLatency } = this.#settings
    if (requests.isClosed) return checksConnection
    return checksLatency && requests.waitedMs > requests.waitMaxMs
  }
}
