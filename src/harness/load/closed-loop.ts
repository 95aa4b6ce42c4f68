import type { OperationKind } from '../../plan/model/plan.ts'
import { WireError } from '../../protocol/wire/wire-error.ts'
import type { RequestPool, RequestOwner, SentRequest } from './load-request.ts'
import type { PhaseRecorder } from './phase-recorder.ts'

/** A way to generate load during one phase. */
export interface LoadLoop {
  /** Starts to send, without blocking. */
  start(nowMs: number): void
  /** Stops sending requests that are due at `nowMs` or later. @param onIdle called once, after the last reply */
  stop(nowMs: number, onIdle: () => void): void
  /** Ignores all replies that have not arrived yet. */
  abandon(): void
  /** Number of requests in flight. */
  readonly unansweredCount: number
}

/** A loop sends only so many requests. */
export interface RequestLimit {
  readonly count: number
  /** Called after the last reply. */
  readonly onReached: () => void
}

interface ClosedLoopOptions {
  readonly pools: readonly RequestPool[]
  /** Number of requests that each session keeps in flight. */
  readonly inFlight: number
  readonly recorder: PhaseRecorder
  /** Monotonic milliseconds, with a fraction. */
  readonly nowMs: () => number
  /** Runs a callback after a delay. It prevents a busy loop when a session fails immediately. */
  readonly later: (delayMs: number, callback: () => void) => void
  /** No request starts while this is false, so that writes do not outrun their watchers. Absent: always true. */
  readonly hasRoom?: () => boolean
  readonly limit?: RequestLimit | undefined
}

/** Delay in milliseconds before a request is repeated that was refused without reaching the ensemble. */
const REFUSED_PAUSE_MS = 20

/**
 * Closed-loop load: each session keeps a fixed number of requests in flight and sends the next one after each reply. A
 * slow server therefore receives fewer requests, and the latency is the service time.
 */
export class ClosedLoop implements LoadLoop, RequestOwner {
  readonly #options: ClosedLoopOptions
  #busyCount = 0
  #unsentCount: number
  /** Number of busy requests that wait after a refusal. */
  #pausedCount = 0
  /** Busy requests that wait for room. */
  readonly #held: SentRequest[] = []
  #isStopping = false
  #isAbandoned = false
  #onIdle: (() => void) | null = null

  constructor(options: ClosedLoopOptions) {
    this.#options = options
    this.#unsentCount = options.limit?.count ?? Infinity
  }

  get unansweredCount(): number {
    return this.#busyCount - this.#pausedCount - this.#held.length
  }

  start(nowMs: number): void {
    for (let count = 0; count < this.#options.inFlight; count++) {
      for (const pool of this.#options.pools) {
        if (this.#unsentCount === 0) break
        this.#unsentCount--
        this.#busyCount++
        this.#send(pool.take(), nowMs)
      }
    }
    if (this.#busyCount === 0) this.#options.limit?.onReached()
  }

  stop(_nowMs: number, onIdle: () => void): void {
    this.#isStopping = true
    this.#onIdle = onIdle
    this.#busyCount -= this.#held.length
    for (const request of this.#held.splice(0)) request.pool.release(request)
    if (this.#busyCount === 0) this.#reportIdle()
  }

  abandon(): void {
    this.#isAbandoned = true
  }

  onAnswered(request: SentRequest, error: number, nowMs: number): void {
    if (!this.#isAbandoned) this.#options.recorder.record(request.kind, error, nowMs, request.sentMs, request.sentMs)
    this.onOver(request, error, nowMs)
  }

  onPart(kind: OperationKind, error: number, nowMs: number, dueMs: number, sentMs: number): void {
    if (!this.#isAbandoned) this.#options.recorder.record(kind, error, nowMs, dueMs, sentMs)
  }

  onOver(request: SentRequest, error: number, nowMs: number): void {
    if (this.#isStopping || !isRefusal(error)) {
      this.#next(request, nowMs)
      return
    }
    this.#pausedCount++
    this.#options.later(REFUSED_PAUSE_MS, () => {
      this.#pausedCount--
      this.#next(request, this.#options.nowMs())
    })
  }

  #next(request: SentRequest, nowMs: number): void {
    if (!this.#isStopping && this.#unsentCount > 0) {
      this.#unsentCount--
      this.#send(request, nowMs)
      return
    }
    request.pool.release(request)
    this.#busyCount--
    if (this.#busyCount > 0) return
    this.#options.limit?.onReached()
    this.#reportIdle()
  }

  #send(request: SentRequest, nowMs: number): void {
    const { hasRoom } = this.#options
    if (hasRoom === undefined) return request.send(this, nowMs, nowMs)
    const held = this.#held
    held.push(request)
    // Only a reply continues the loop, so one request is always in flight.
    while (held.length > 0 && (hasRoom() || held.length === this.#busyCount)) held.shift()?.send(this, nowMs, nowMs)
  }

  #reportIdle(): void {
    const onIdle = this.#onIdle
    this.#onIdle = null
    onIdle?.()
  }
}

/** @returns whether the client or a server reports the error immediately, and would do so again */
function isRefusal(error: number): boolean {
  return error === WireError.sessionExpired || error === WireError.authFailed || error === WireError.throttledOp
}
