import { assert } from '../../../base/kernel/assert.ts'
import type { ByteReader } from '../../../base/kernel/bytes.ts'
import { Ring } from '../../../base/kernel/ring.ts'
import type { PendingPool, PendingRequest } from './pending-request.ts'

/** The unanswered requests of one connection, in order. */
export class RequestQueue {
  readonly #pool: PendingPool
  readonly #requests = new Ring<PendingRequest>()
  #sizeBytes = 0

  constructor(pool: PendingPool) {
    this.#pool = pool
  }

  get length(): number {
    return this.#requests.length
  }

  /** Total size of the request records. */
  get sizeBytes(): number {
    return this.#sizeBytes
  }

  /** The request to answer next; null if the queue is empty. */
  get head(): PendingRequest | null {
    return this.#requests.at(0) ?? null
  }

  /** Like `append`, but copies the record, for a request that is read after this call. */
  appendCopy(bytes: Buffer, start: number, end: number): PendingRequest {
    return this.append(Buffer.from(bytes.subarray(start, end)), 0, end - start)
  }

  /**
   * @param bytes has the record in `bytes[start, end)`. Unless the caller owns the buffer, it is valid only during the
   * caller's own call.
   *
   * @returns the new last request, for the caller to fill in
   */
  append(bytes: Buffer, start: number, end: number): PendingRequest {
    const pending = this.#pool.take(bytes, start, end)
    pending.stage = 'held'
    pending.requestNumber = 0
    pending.error = 0
    this.#requests.push(pending)
    this.#sizeBytes += end - start
    return pending
  }

  /** Removes the answered head of the queue. */
  removeHead(): void {
    const pending = this.#requests.shift()
    assert(pending !== undefined, 'the queue has a head to remove')
    this.#sizeBytes -= pending.end - pending.start
    this.#pool.release(pending)
  }

  clear(): void {
    while (this.#requests.length > 0) this.removeHead()
  }

  /** @returns null if no submitted request has this number */
  findSubmitted(requestNumber: number): PendingRequest | null {
    for (let index = 0; index < this.#requests.length; index++) {
      const pending = this.#requests.at(index)
      if (pending?.stage === 'submitted' && pending.requestNumber === requestNumber) return pending
    }
    return null
  }

  hasSubmitted(): boolean {
    for (let index = 0; index < this.#requests.length; index++) {
      if (this.#requests.at(index)?.stage === 'submitted') return true
    }
    return false
  }

  /** @param index from the head, less than `length` */
  at(index: number): PendingRequest {
    const pending = this.#requests.at(index)
    assert(pending !== undefined, 'the index is within the queue')
    return pending
  }
}

/** Positions a reader at a request's record. */
export function readRecord(reader: ByteReader, pending: PendingRequest): ByteReader {
  return reader.reset(pending.bytes, pending.start, pending.end)
}
