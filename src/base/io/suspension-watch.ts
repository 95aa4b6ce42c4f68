import { performance } from 'node:perf_hooks'

const BEAT_MS = 100
/**
 * The shortest gap that is a suspension: after SIGCONT; while the process waited, as in a paused container; and on the calendar
 * clock alone, which goes on in a sleeping laptop, but is also corrected in steps. Some virtual machines stand still for 4 s
 * twice a minute, so no repetition would end. Source: microsoft/WSL, issue 40745.
 */
const GAP_MS = { continued: 200, waiting: 5_000, calendar: 10_000 }

/** Detects times in which this process did not run. */
export class SuspensionWatch implements Disposable {
  readonly #onSuspended: (durationMs: number) => void
  readonly #timer = setInterval(() => this.look(), BEAT_MS).unref()
  #last = clocks()
  /** The timer can see the gap before the signal arrives. */
  #unreportedMs = 0
  readonly #onContinued = (): void => {
    const earlierMs = this.#unreportedMs
    this.look()
    const gapMs = Math.max(earlierMs, this.#unreportedMs)
    this.#unreportedMs = 0
    if (gapMs >= GAP_MS.continued) this.#onSuspended(gapMs)
  }

  constructor(onSuspended: (durationMs: number) => void) {
    this.#onSuspended = onSuspended
    // Each of the trials that run together has a watch.
    process.setMaxListeners(process.getMaxListeners() && process.getMaxListeners() + 1)
    process.on('SIGCONT', this.#onContinued)
  }

  /** Reports a suspension that has just ended. */
  look(): void {
    const last = this.#last
    const now = (this.#last = clocks())
    const steadyMs = now.steadyMs - last.steadyMs
    const calendarMs = now.calendarMs - last.calendarMs
    const isCertain = now.idleMs - last.idleMs >= GAP_MS.waiting || calendarMs - steadyMs >= GAP_MS.calendar
    this.#unreportedMs = isCertain ? 0 : Math.round(steadyMs - BEAT_MS / 2)
    if (isCertain) this.#onSuspended(Math.round(Math.max(steadyMs, calendarMs) - BEAT_MS / 2))
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer)
    process.off('SIGCONT', this.#onContinued)
    process.setMaxListeners(Math.max(0, process.getMaxListeners() - 1))
  }
}

function clocks(): Readonly<Record<'steadyMs' | 'calendarMs' | 'idleMs', number>> {
  return { steadyMs: performance.now(), calendarMs: Date.now(), idleMs: performance.eventLoopUtilization().idle }
}
