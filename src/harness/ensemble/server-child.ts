import type { ChildProcess } from 'node:child_process'
import type { Exit } from './local-process.ts'
import type { ServerOrder } from '../../engine/process/server-message.ts'

/** A server process started by zktune, with its exit status and methods to stop it. */
export class ServerChild {
  readonly id: number
  readonly pid: number
  readonly exited: Promise<Exit>
  readonly #child: ChildProcess
  #exit: Exit | null = null

  /** @param pid of `child`, known after a successful start */
  constructor(id: number, child: ChildProcess, pid: number) {
    this.id = id
    this.pid = pid
    this.#child = child
    this.exited = new Promise((resolve) => {
      child.once('exit', (code, signal) => {
        this.#exit = { code, signal }
        resolve(this.#exit)
      })
    })
  }

  /** Null while the process is running. */
  get exit(): Exit | null {
    return this.#exit
  }

  get isAlive(): boolean {
    return this.#exit === null
  }

  /** Asks the process to stop, and kills it after `deadlineMs`. */
  async stop(deadlineMs: number): Promise<void> {
    if (!this.isAlive) return
    if (process.platform === 'win32' && this.#child.connected) this.#child.send('stop' satisfies ServerOrder)
    else this.#child.kill('SIGTERM')
    const deadline = setTimeout(() => this.killNow(), deadlineMs)
    await this.exited
    clearTimeout(deadline)
  }

  killNow(): void {
    if (this.isAlive) this.#child.kill('SIGKILL')
  }
}
