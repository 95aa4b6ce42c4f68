import { spawn, type ChildProcess } from 'node:child_process'
import { nodeArguments } from '../local-process.ts'

/** Data of one JVM for the watchdog process. */
export interface WatchedJvm {
  readonly pid: number
  /** Text that only the command line of this JVM contains. It identifies the process, because pids are reused. */
  readonly mark: string
  /** Folders to remove together with the process. */
  readonly removes: readonly string[]
}

const MAIN = new URL(import.meta.url.endsWith('.ts') ? './watchdog-main.ts' : './watchdog-main.js', import.meta.url)
const START_DEADLINE_MS = 10_000

/**
 * A separate process that kills the JVMs of an ensemble and removes their folders if this process ends without doing
 * so. A JVM cannot monitor its parent by itself.
 */
export class JvmWatchdog {
  readonly #child: ChildProcess

  private constructor(child: ChildProcess) {
    this.#child = child
  }

  /** Resolves when the watchdog is ready. A failed start is ignored: on Linux, the kernel also ends the JVMs. */
  static async start(): Promise<JvmWatchdog> {
    // The watchdog needs its own process group. Otherwise a signal to the whole group would end it together with this
    // process.
    const child = spawn(process.execPath, nodeArguments(MAIN), {
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
      detached: true,
    })
    child.on('error', () => undefined)
    await new Promise<void>((resolve) => {
      const deadline = setTimeout(resolve, START_DEADLINE_MS)
      const done = (): void => {
        clearTimeout(deadline)
        resolve()
      }
      child.once('message', done)
      child.once('exit', done)
      child.once('error', done)
    })
    // The watchdog must not keep this process running.
    child.unref()
    child.channel?.unref()
    return new JvmWatchdog(child)
  }

  watch(jvm: WatchedJvm): void {
    if (this.#child.connected) this.#child.send(jvm, () => undefined)
  }

  async close(): Promise<void> {
    if (this.#child.exitCode !== null || this.#child.signalCode !== null) return
    const exited = new Promise((resolve) => this.#child.once('exit', resolve))
    this.#child.ref()
    this.#child.kill('SIGKILL')
    await exited
  }
}
