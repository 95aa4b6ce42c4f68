import type { Clock } from '../../../base/kernel/ports.ts'

/** Maximum share of the event loop's time for writing a snapshot while clients are served. */
const SHARE = 0.15
/** Maximum delay that a snapshot adds to one turn. */
const SLICE_MAX_MS = 1
/** If the rest of a turn took less than this, the server is considered idle. */
const IDLE_MS = 0.1
/** Amount of data prepared while the disk is busy, then written at once. */
const PIECE_BYTES_MAX = 1024 * 1024

/**
 * Serialises a snapshot in short slices between turns of the event loop, and collects the chunks into larger pieces for
 * the disk. A busy server spends a fixed share of its time on it; an idle one serialises at least one chunk per turn.
 */
export class SnapshotPieces {
  readonly #chunks: Iterator<Buffer>
  readonly #clock: Pick<Clock, 'nowMs'>
  #made: Buffer[] = []
  #madeBytes = 0
  #isAtEnd = false
  #endedMs: number
  /** Time that may be spent; negative after a slice that took too long. */
  #creditMs = 0

  constructor(chunks: Iterator<Buffer>, clock: Pick<Clock, 'nowMs'>) {
    this.#chunks = chunks
    this.#clock = clock
    this.#endedMs = clock.nowMs()
  }

  /** True if all chunks were created. */
  get isAtEnd(): boolean {
    return this.#isAtEnd
  }

  /** True if enough is ready; call `take` before creating more. */
  get isFull(): boolean {
    return this.#madeBytes >= PIECE_BYTES_MAX
  }

  /** Call it once per turn. Creates more chunks if the time budget allows it. */
  makeSome(): void {
    const startedMs = this.#clock.nowMs()
    const elsewhereMs = startedMs - this.#endedMs
    this.#endedMs = startedMs
    this.#creditMs = Math.min(SLICE_MAX_MS, this.#creditMs + (elsewhereMs * SHARE) / (1 - SHARE))
    const isIdle = elsewhereMs < IDLE_MS
    if (!isIdle && this.#creditMs <= 0) return
    const untilMs = startedMs + this.#creditMs
    do this.#makeOne()
    while (!this.#isAtEnd && !this.isFull && this.#clock.nowMs() < untilMs)
    this.#endedMs = this.#clock.nowMs()
    if (!isIdle) this.#creditMs -= this.#endedMs - startedMs
  }

  /** @returns the data created so far; null if there is none */
  take(): Buffer | null {
    const [first] = this.#made
    if (first === undefined) return null
    const piece = this.#made.length === 1 ? first : Buffer.concat(this.#made)
    this.#made = []
    this.#madeBytes = 0
    return piece
  }

  #makeOne(): void {
    const next = this.#chunks.next()
    if (next.done === true) {
      this.#isAtEnd = true
      return
    }
    this.#made.push(next.value)
    this.#madeBytes += next.value.length
  }
}
