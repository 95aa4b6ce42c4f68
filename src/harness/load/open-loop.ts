import type { OperationKind } from '../../plan/model/plan.ts'
import { LatencyHistogram } from '../../base/stats/latency-histogram.ts'
import type { Schedule } from './arrivals.ts'
import type { FollowedSchedule } from './due-waker.ts'
import type { LoadLoop, RequestLimit } from './closed-loop.ts'
import type { RequestOwner, SentRequest } from './load-request.ts'
import type { PhaseRecorder } from './phase-recorder.ts'

export interface SendClock {
  nowMs(): number
  /**
   * Calls `onDue` as soon as possible after each time of the schedule that has not been passed by then, but never before
   * this call returns.
   *
   * @returns the schedule to use from now on
   */
  follow(schedule: Schedule, onDue: () => void): FollowedSchedule
}

/** Where an open loop gets its requests. */
export interface SendingPool {
  take(): SentRequest
}

interface OpenLoopOptions {
  /** Used in turn. */
  readonly pools: readonly SendingPool[]
  readonly schedule: Schedule
  /** No request is due at or after this time. */
  readonly endMs: number
  readonly recorder: PhaseRecorder
  readonly clock: SendClock
  /**
   * Maximum number of unanswered requests of all sessions. Further requests wait, which adds to their response time.
   */
  readonly unansweredMax: number
  /**
   * A due request takes a session that waits for no answer. That session sends this many requests, each after the answer to the last.
   * While all sessions wait, they take turns, so the schedule holds. Absent: sessions always take turns, with one request.
   */
  readonly requestsInRow?: number | undefined
  readonly limit?: RequestLimit | undefined
}

/** The requests that one session sends one after the other. */
interface Row {
  readonly pool: SendingPool
  readonly wasIdle: boolean
  unsent: number
}

/**
 * Open-loop load: a schedule determines when requests are due, independent of the replies. A request that cannot be
 * sent in time is sent as soon as possible, and its response time counts from its due time. A stall of the ensemble or
 * of this process therefore affects every request that was due during it. No request is skipped. There is no queue:
 * requests that wait are the rest of the schedule.
 */
export class OpenLoop implements LoadLoop, RequestOwner {
  readonly #options: OpenLoopOptions
  /** Delay of the requests that were late only because of this process. */
  readonly lateness = new LatencyHistogram()
  /** With `requestsInRow`: the sessions without a row, and the row of each unanswered request. */
  readonly #idle: SendingPool[]
  readonly #rows = new Map<SentRequest, Row>()
  #poolIndex = 0
  #sentCount = 0
  #heldBackCount = 0
  #unansweredCount = 0
  /** Requests that were due until this time had to wait for a reply. */
  #heldBackUntilMs = -Infinity
  #isAbandoned = false
  #schedule: Schedule
  #followed: FollowedSchedule | null = null
  #onIdle: (() => void) | null = null
  #endMs: number

  constructor(options: OpenLoopOptions) {
    this.#options = options
    this.#idle = [...options.pools]
    this.#schedule = options.schedule
    this.#endMs = options.limit?.count === 0 ? -Infinity : options.endMs
  }

  get unansweredCount(): number {
    return this.#unansweredCount
  }

  get sentCount(): number {
    return this.#sentCount
  }

  /** Number of sent requests that had to wait because too many were unanswered. */
  get heldBackCount(): number {
    return this.#heldBackCount
  }

  start(nowMs: number): void {
    const { clock, schedule } = this.#options
    this.#followed = clock.follow(schedule, () => this.#sendDue(clock.nowMs()))
    this.#schedule = this.#followed
    this.#sendDue(nowMs)
    if (this.#options.limit?.count === 0) this.#options.limit.onReached()
  }

  /** Requests that were due before `nowMs` are still sent. */
  stop(nowMs: number, onIdle: () => void): void {
    this.#endMs = Math.min(this.#endMs, nowMs)
    this.#onIdle = onIdle
    this.#reportIfIdle()
  }

  abandon(): void {
    this.#isAbandoned = true
    this.#followed?.cancel()
  }

  /** Counts the requests that were due but never sent. Consumes the schedule, so call it at the end. */
  countUnsent(): number {
    const schedule = this.#schedule
    let count = 0
    for (; schedule.dueMs < this.#endMs; schedule.advance()) count++
    return count
  }

  onAnswered(request: SentRequest, error: number, nowMs: number): void {
    if (!this.#isAbandoned) this.#options.recorder.record(request.kind, error, nowMs, request.dueMs, request.sentMs)
    this.onOver(request, error, nowMs)
  }

  onPart(kind: OperationKind, error: number, nowMs: number, dueMs: number, sentMs: number): void {
    if (!this.#isAbandoned) this.#options.recorder.record(kind, error, nowMs, dueMs, sentMs)
  }

  onOver(request: SentRequest, _error: number, nowMs: number): void {
    request.pool.release(request)
    this.#unansweredCount--
    if (this.#isAbandoned) return
    if (this.#rows.size > 0) this.#continueRow(request, nowMs)
    // The process is awake because of the reply, so it sends due requests without waiting for the timer.
    if (this.#schedule.dueMs <= nowMs) this.#sendDue(nowMs)
    if (this.#endMs === -Infinity && this.#unansweredCount === 0) this.#options.limit?.onReached()
    if (this.#onIdle !== null) this.#reportIfIdle()
  }

  #sendDue(nowMs: number): void {
    const schedule = this.#schedule
    const { pools, unansweredMax, requestsInRow, limit } = this.#options
    while (schedule.dueMs <= nowMs && schedule.dueMs < this.#endMs) {
      if (this.#unansweredCount >= unansweredMax) {
        this.#heldBackUntilMs = nowMs
        return // continues after the next reply
      }
      const { dueMs } = schedule
      const pool = pools[this.#poolIndex] as SendingPool
      this.#poolIndex = this.#poolIndex + 1 === pools.length ? 0 : this.#poolIndex + 1
      this.#unansweredCount++
      this.#sentCount++
      if (dueMs <= this.#heldBackUntilMs) this.#heldBackCount++
      else this.lateness.record((nowMs - dueMs) * 1_000)
      if (requestsInRow === undefined) pool.take().send(this, dueMs, nowMs)
      else this.#beginRow(pool, requestsInRow, dueMs, nowMs)
      schedule.advance()
      if (this.#sentCount === limit?.count) this.#endMs = -Infinity
    }
    if (schedule.dueMs >= this.#endMs) this.#followed?.cancel()
  }

  #beginRow(next: SendingPool, length: number, dueMs: number, nowMs: number): void {
    const idle = this.#idle.shift()
    this.#sendInRow({ pool: idle ?? next, wasIdle: idle !== undefined, unsent: length }, dueMs, nowMs)
  }

  #continueRow(answered: SentRequest, nowMs: number): void {
    const row = this.#rows.get(answered)
    if (row === undefined) return
    this.#rows.delete(answered)
    if (row.unsent > 0 && nowMs < this.#endMs) {
      this.#unansweredCount++
      this.#sentCount++
      this.#sendInRow(row, nowMs, nowMs)
    } else if (row.wasIdle) this.#idle.push(row.pool)
  }

  #sendInRow(row: Row, dueMs: number, nowMs: number): void {
    const request = row.pool.take()
    row.unsent--
    this.#rows.set(request, row)
    request.send(this, dueMs, nowMs)
  }

  #reportIfIdle(): void {
    if (this.#unansweredCount > 0 || this.#schedule.dueMs < this.#endMs) return
    this.#followed?.cancel()
    const onIdle = this.#onIdle
    this.#onIdle = null
    onIdle?.()
  }
}
