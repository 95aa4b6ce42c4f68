import type { OperationKind } from '../../../plan/model/plan.ts'

/** Length of the periods in which requests are counted, to show how bursty they are. */
const BURST_MS = 100

/** The requests of a phase, as recorded or as sent. */
export interface ReplayCounts {
  readonly byOperation: Readonly<Partial<Record<OperationKind, number>>>
  /** The total size of the written values. */
  readonly valueBytes: number
  /** Requests in each period of 100 ms. */
  readonly bursts: readonly number[]
}

export interface RecordedReplay {
  readonly recorded: ReplayCounts
  readonly sent: ReplayCounts
  readonly otherAnswerCount: number
}

/** Counts requests. */
export class ReplayTally {
  readonly #byOperation: Partial<Record<OperationKind, number>> = {}
  readonly #bursts: number[] = []
  #valueBytes = 0

  /** @param atMs since the start of the phase */
  add(op: OperationKind, writtenBytes: number, atMs: number): void {
    this.#byOperation[op] = (this.#byOperation[op] ?? 0) + 1
    this.#valueBytes += writtenBytes
    const period = Math.max(0, Math.floor(atMs / BURST_MS))
    while (this.#bursts.length <= period) this.#bursts.push(0)
    this.#bursts[period] = (this.#bursts[period] ?? 0) + 1
  }

  counts(): ReplayCounts {
    return { byOperation: this.#byOperation, valueBytes: this.#valueBytes, bursts: this.#bursts }
  }
}
