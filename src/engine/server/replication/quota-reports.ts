import type { Clock } from '../../../base/kernel/ports.ts'
import type { QuotaExcess } from '../../tree/quota/quota-excess.ts'

/** At most one log line in this time, ms. */
const NOTE_EVERY_MS = 1_000
/** Maximum number of namespaces with their own counter. */
const NAMESPACES_MAX = 1_000

/** Reports exceeded quotas: in the log, and with counters for monitoring. */
export class QuotaReports {
  /** Number of rejected writes, by the first element of the path that has the quota. */
  readonly refusedByNamespace = new Map<string, number>()
  readonly #clock: Clock
  readonly #onNote: (note: string) => void
  #reportedCount = 0
  #silentCount = 0
  #nextNoteMs = -Infinity

  constructor(clock: Clock, onNote: (note: string) => void) {
    this.#clock = clock
    this.#onNote = onNote
  }

  /** Number of writes that exceeded a quota but were executed, because the limit is soft or not enforced. */
  get toleratedCount(): number {
    return this.#reportedCount
  }

  onExcess(excess: QuotaExcess): void {
    if (excess.isRefused) this.#countRefused(excess.path)
    else this.#reportedCount++
    const nowMs = this.#clock.nowMs()
    if (nowMs < this.#nextNoteMs) {
      this.#silentCount++
      return
    }
    this.#nextNoteMs = nowMs + NOTE_EVERY_MS
    const more = this.#silentCount === 0 ? '' : `; ${this.#silentCount} more since the previous report`
    this.#silentCount = 0
    this.#onNote(textOf(excess) + more)
  }

  #countRefused(path: string): void {
    const namespace = path.split('/')[1] ?? ''
    const count = this.refusedByNamespace.get(namespace)
    if (count !== undefined || this.refusedByNamespace.size < NAMESPACES_MAX) {
      this.refusedByNamespace.set(namespace, (count ?? 0) + 1)
    }
  }
}

function textOf({ path, what, isHard, isRefused, usage, limit }: QuotaExcess): string {
  const things = what === 'count' ? 'znodes' : 'bytes'
  const kind = isHard ? 'hard' : 'soft'
  const fate = isRefused ? 'rejected a write that exceeds' : 'a write exceeds'
  return `${fate} the quota of ${path}: ${usage} ${things}, ${kind} limit ${limit}`
}
