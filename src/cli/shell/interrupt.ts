import { Disturbed, type DisturbingEvent, eventText } from '../../base/kernel/disturbance.ts'

/** The part of `process` that is used here; a plain EventEmitter in tests. */
interface SignalSource {
  on(signal: 'SIGINT' | 'SIGTERM' | 'SIGHUP', onSignal: () => void): unknown
}

/** `timeout` sends SIGTERM to the process, and then to its group. */
const ECHO_MS = 1_000
const MEASURING = ['bench', 'compare', 'recommend', 'rerun', 'verify']
const READING = [
  'diff',
  'doctor',
  'explain',
  'fsck',
  'history',
  'hosts',
  'knobs',
  'lint',
  'profiles',
  'report',
  'workload',
]

/**
 * Whether the command only reads files and calculates. It then works without a pause, so Node could not run a signal handler in time.
 * Without a handler, the operating system ends the process at once.
 */
export function onlyReads(words: readonly string[]): boolean {
  const command = words.find((word) => !word.startsWith('-'))
  if (command === 'recommend') return words.includes('--quick')
  return command !== undefined && READING.includes(command) && !words.includes('--fix')
}

/** Whether the command measures, and ends by itself. */
export function measures(words: readonly string[]): boolean {
  return MEASURING.includes(words.find((word) => !word.startsWith('-')) ?? '')
}

/**
 * The AbortSignal of the program. The first request to stop aborts it: the command stops the load, ends its child
 * processes and keeps its results. A second Ctrl-C exits immediately; exit handlers then remove processes and folders.
 */
export class Interrupt {
  readonly #controller = new AbortController()
  readonly #onFirst: (cause: string) => void
  readonly #onSecond: () => void
  #firstMs = 0

  constructor(options: { readonly onFirst: (cause: string) => void; readonly onSecond: () => void }) {
    this.#onFirst = options.onFirst
    this.#onSecond = options.onSecond
  }

  get signal(): AbortSignal {
    return this.#controller.signal
  }

  /**
   * One closed terminal may send SIGHUP twice (shell and system), so SIGHUP never counts as the second request.
   *
   * @param outlivesTerminal SIGHUP has no effect
   */
  listenTo(source: SignalSource, outlivesTerminal = false): void {
    for (const signal of ['SIGINT', 'SIGTERM'] as const) source.on(signal, () => this.press(signal))
    source.on('SIGHUP', () => outlivesTerminal || this.end({ kind: 'closed-terminal' }))
  }

  /** A request by a person: the first one acts like `end`, the second one exits immediately. */
  press(signal: string): void {
    if (!this.#controller.signal.aborted) this.end({ kind: 'signal', signal })
    else if (performance.now() - this.#firstMs >= (signal === 'SIGTERM' ? ECHO_MS : 0)) this.#onSecond()
  }

  /** Aborts the signal. Later calls have no effect. */
  end(event: DisturbingEvent): void {
    if (this.#controller.signal.aborted) return
    const cause = event.kind === 'signal' ? event.signal : eventText(event)
    this.#firstMs = performance.now()
    // Called before the abort, so that its message precedes those of the command.
    this.#onFirst(cause)
    this.#controller.abort(
      new Disturbed(event, {
        what: `interrupted (${cause}) before any result`,
        mend: 'Run the command again. A shorter --duration finishes sooner.',
      }),
    )
  }
}
