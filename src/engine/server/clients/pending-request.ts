import type { RequestKind } from './request-kind.ts'

/**
 * The state of a request that could not be answered at once.
 *
 * - `throttled`: waits until fewer requests of this server are in progress
 * - `held`: not submitted to the replicated service; a read waits for earlier requests, a write for an earlier sync
 * - `submitted`: waits for its outcome
 * - `settled`: its answer is known and is sent in order
 */
type PendingStage = 'throttled' | 'held' | 'submitted' | 'settled'

const NOTHING = Buffer.alloc(0)

/** One request in its connection's queue. Pooled: objects are reused for other requests. */
export class PendingRequest {
  kind: RequestKind = 'unknown'
  stage: PendingStage = 'held'
  xid = 0
  type = 0
  /** 0 unless submitted. */
  requestNumber = 0
  receivedMs = 0
  /** The error of a settled request. */
  error = 0
  /** The request record: `bytes[start, end)`. Invalid after submission for a write that was submitted on arrival. */
  bytes: Buffer = NOTHING
  start = 0
  end = 0
}

/** Reuses request objects across all connections and counts those in use. */
export class PendingPool {
  readonly #free: PendingRequest[] = []
  readonly #largeAbove: number
  #inUse = 0
  #largeBytes = 0

  /** @param largeAbove larger records, in bytes, are also counted in `largeBytes` */
  constructor(largeAbove: number = Infinity) {
    this.#largeAbove = largeAbove
  }

  /** Number of waiting requests of all connections. */
  get inUse(): number {
    return this.#inUse
  }

  /** Total size of the waiting large requests. */
  get largeBytes(): number {
    return this.#largeBytes
  }

  /** @returns a request with its record set to `bytes[start, end)`; the caller sets the other fields */
  take(bytes: Buffer, start: number, end: number): PendingRequest {
    const pending = this.#free.pop() ?? new PendingRequest()
    this.#inUse++
    if (end - start > this.#largeAbove) this.#largeBytes += end - start
    pending.bytes = bytes
    pending.start = start
    pending.end = end
    return pending
  }

  release(pending: PendingRequest): void {
    this.#inUse--
    const sizeBytes = pending.end - pending.start
    if (sizeBytes > this.#largeAbove) this.#largeBytes -= sizeBytes
    pending.bytes = NOTHING
    if (this.#free.length < KEPT_MAX) this.#free.push(pending)
  }
}

const KEPT_MAX = 4096
