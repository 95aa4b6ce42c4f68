import { ZktuneError } from '../../base/kernel/errors.ts'

/** The part of `process` that is used here; a plain EventEmitter in tests. */
interface SignalSource {
  on(signal: 'SIGINT' | 'SIGTERM' | 'SIGHUP', onSignal: () => void): unknown
}

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const
const READING = ['diff', 'doctor', 'explain', 'fsck', 'history', 'hosts', 'lint', 'profiles', 'report', 'workload']

/**
 * Whether the command only reads files. It then works without a pause, so Node could not run a signal handler in time.
 * Without a handler, the operating system ends the process at once.
 */
export function onlyReads(words: readonly string[]): boolean {
  const command = words.find((word) => !word.startsWith('-'))
  return command !== undefined && READING.includes(command) && !words.includes('--fix')
}

/**
 * The AbortSignal of the program. The first request to stop aborts it: the command stops the load, ends its child
 * processes and keeps its results. A second Ctrl-C exits immediately; exit handlers then remove processes and folders.
 */
export class Interrupt {
  readonly #controller = new AbortController()
  readonly #onFirst: (cause: string) => void
  readonly #onSecond: () => void

  constructor(options: { readonly onFirst: (cause: string) => void; readonly onSecond: () => void }) {
    this.#onFirst = options.onFirst
    this.#onSecond = options.onSecond
  }

  get signal(): AbortSignal {
    return this.#controller.signal
  }

  /** One closed terminal may send SIGHUP twice (shell and system), so SIGHUP never counts as the second request. */
  listenTo(source: SignalSource): void {
    for (const signal of SIGNALS) source.on(signal, () => (signal === 'SIGHUP' ? this.end(signal) : this.press(signal)))
  }

  /** A request by a person: the first one acts like `end`, the second one exits immediately. */
  press(cause: string): void {
    if (this.#controller.signal.aborted) this.#onSecond()
    else this.end(cause)
  }

  /**
   * Aborts the signal. Later calls have no effect.
   *
   * @param cause for people: `SIGINT`, `npm has ended`
   */
  end(cause: string): void {
    if (this.#controller.signal.aborted) return
    // Called before the abort, so that its message precedes those of the command.
    this.#onFirst(cause)
    this.#controller.abort(
      new ZktuneError('Interrupted', {
        where: 'zktune',
        what: `interrupted (${cause}) before any result`,
        mend: 'Run the command again. A shorter --duration finishes sooner.',
      }),
    )
  }
}
