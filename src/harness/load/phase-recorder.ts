import { OPERATION_KINDS, type OperationKind } from '../../plan/model/plan.ts'
import { LatencyHistogram, type SparseHistogram } from '../../base/stats/latency-histogram.ts'
import { errorName } from './recipes/recipe-error.ts'

/** Measurements of one kind of operation in one interval, as sent to the parent process. */
export interface RecordedOperation {
  readonly kind: OperationKind
  /** Number of failures by error name: `CONNECTIONLOSS`, `NONODE`… */
  readonly errors: Readonly<Record<string, number>>
  /** Latencies of successful operations; in an open loop, measured from the due time. */
  readonly response: SparseHistogram
  /** Latencies measured from the sending time; null in a closed loop, which has no schedule. */
  readonly service: SparseHistogram | null
}

/** Replies that arrived within one interval of a phase. Intervals without replies are omitted. */
export interface RecordedInterval {
  /**
   * Counted from 0. The index `intervalCount` contains replies that arrived after the phase to requests that were due
   * in it.
   */
  readonly index: number
  readonly operations: readonly RecordedOperation[]
}

interface RecorderOptions {
  readonly startMs: number
  readonly intervalMs: number
  readonly intervalCount: number
  readonly isOpen: boolean
  /** See `PhaseTask`. */
  readonly hasLeadIn?: boolean
}

interface Line {
  readonly response: LatencyHistogram
  readonly service: LatencyHistogram
  /** Number of failures by protocol error code. */
  readonly errors: Map<number, number>
}

/** Records the replies of one phase by interval. */
export class PhaseRecorder {
  readonly #options: RecorderOptions
  /** Only for the kinds that occur. */
  readonly #lines: Partial<Record<OperationKind, Line>> = {}
  readonly #ended: RecordedInterval[] = []
  #index = 0
  #intervalEndMs: number
  #isClosed = false
  #operations = 0
  #errors = 0
  #carriedCount = 0
  /** -Infinity without a lead-in. */
  readonly #leadEndMs: number

  constructor(options: RecorderOptions) {
    this.#options = options
    this.#intervalEndMs = options.startMs + options.intervalMs
    this.#leadEndMs = options.isOpen && options.hasLeadIn === true ? this.#intervalEndMs : -Infinity
  }

  /** Requests of the lead-in that were answered after it. They are in no interval. */
  get carriedCount(): number {
    return this.#carriedCount
  }

  /** Number of successful operations. */
  get operations(): number {
    return this.#operations
  }

  get errors(): number {
    return this.#errors
  }

  /** 99th percentile of all operations in the last finished interval, in microseconds; null without enough of them. */
  get recentP99Us(): number | null {
    const all = new LatencyHistogram()
    for (const { response } of this.#ended.at(-1)?.operations ?? []) all.addSparse(response)
    return all.percentileUs(990)
  }

  /** @param nowMs when the reply arrived @param dueMs when the request was due; in a closed loop, when it was sent */
  record(kind: OperationKind, error: number, nowMs: number, dueMs: number, sentMs: number): void {
    if (this.#isClosed) return
    if (nowMs >= this.#intervalEndMs) this.#rotate(nowMs)
    const line = (this.#lines[kind] ??= newLine())
    if (error !== 0) {
      this.#errors++
      line.errors.set(error, (line.errors.get(error) ?? 0) + 1)
      return
    }
    // The same event also counts as a watch.
    const count = kind === 'notification' ? 0 : 1
    this.#operations += count
    if (dueMs < this.#leadEndMs && this.#index > 0) {
      this.#carriedCount += count
      return
    }
    line.response.record((nowMs - dueMs) * 1_000)
    if (this.#options.isOpen) line.service.record((nowMs - sentMs) * 1_000)
  }

  /** Ends the phase. Later replies are recorded separately from its intervals. */
  end(): void {
    this.#endInterval()
    this.#index = this.#options.intervalCount
    this.#intervalEndMs = Infinity
  }

  /** Returns the results and ignores all later replies. */
  close(): RecordedInterval[] {
    this.#endInterval()
    this.#isClosed = true
    return this.#ended
  }

  #rotate(nowMs: number): void {
    const { startMs, intervalMs, intervalCount } = this.#options
    this.#endInterval()
    this.#index = Math.min(Math.floor((nowMs - startMs) / intervalMs), intervalCount)
    this.#intervalEndMs = this.#index === intervalCount ? Infinity : startMs + (this.#index + 1) * intervalMs
  }

  #endInterval(): void {
    const operations = OPERATION_KINDS.flatMap((kind) => {
      const line = this.#lines[kind]
      if (line === undefined || (line.response.count === 0 && line.errors.size === 0)) return []
      const { response, service, errors } = line
      const recorded: RecordedOperation = {
        kind,
        errors: Object.fromEntries([...errors].map(([code, count]) => [errorName(code), count])),
        response: response.sparse(),
        service: this.#options.isOpen ? service.sparse() : null,
      }
      response.reset()
      service.reset()
      errors.clear()
      return [recorded]
    })
    if (operations.length > 0) this.#ended.push({ index: this.#index, operations })
  }
}

function newLine(): Line {
  return { response: new LatencyHistogram(), service: new LatencyHistogram(), errors: new Map() }
}
