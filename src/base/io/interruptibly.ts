/** Lets Ctrl-C end a long calculation. Node runs a signal handler only between two turns of the event loop. */
import { setImmediate as nextTurn } from 'node:timers/promises'
import { runInNewContext } from 'node:vm'

/**
 * SIGINT stops `calculation` at any point, even without its `finally` blocks, so it must only read and calculate. The handlers of the
 * process then get the signal. If none of them aborts `signal`, the calculation starts again.
 *
 * @throws the reason of `signal`, or the error of the calculation
 */
export async function interruptibly<Result>(calculation: () => Result, signal: AbortSignal): Promise<Result> {
  for (;;) {
    // Node removes the handlers for the calculation, and would lose a signal that waits for them. The second turn follows a poll.
    await nextTurn()
    await nextTurn()
    signal.throwIfAborted()
    // Without a handler, the operating system ends the process.
    if (process.listenerCount('SIGINT') === 0) return calculation()
    try {
      return runInNewContext('calculation()', { calculation }, { breakOnSigint: true, displayErrors: false }) as Result
    } catch (error) {
      if ((error as NodeJS.ErrnoException | null)?.code !== 'ERR_SCRIPT_EXECUTION_INTERRUPTED') throw error
      process.emit('SIGINT', 'SIGINT')
    }
  }
}
