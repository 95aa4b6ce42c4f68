import { spawn, type ChildProcess } from 'node:child_process'

import { signalProcess } from '../../base/io/signal-process.ts'

/** Waits for the end of its input, which closes when this process ends in any way, and wakes the processes. */
const GUARD = 'read -r line; for pid; do kill -CONT "$pid" 2>/dev/null; done'

/** Null: this system can stop a process and continue it. */
export function pauseObstacle(): { readonly what: string; readonly mend: string } | null {
  return process.platform === 'win32'
    ? { what: 'Windows has no signal that freezes a server', mend: 'Run zktune on Linux, such as WSL.' }
    : null
}

/**
 * Stops and continues processes with signals. A stopped server cannot detect that its parent has ended, so a small guard process
 * continues all of them in that case.
 */
export class ProcessPauses implements Disposable {
  readonly #pids: readonly number[]
  readonly #paused = new Set<number>()
  /** Null without processes, as for running servers. */
  readonly #guard: ChildProcess | null

  constructor(pids: readonly number[]) {
    this.#pids = pids
    // A group of its own, so that Ctrl-C in the terminal does not end the guard.
    this.#guard =
      pids.length === 0
        ? null
        : spawn('/bin/sh', ['-c', GUARD, 'guard', ...pids.map(String)], {
            stdio: ['pipe', 'ignore', 'ignore'],
            detached: true,
          })
    this.#guard?.on('error', () => undefined) // without a shell, only this process continues them
    this.#guard?.stdin?.on('error', () => undefined)
  }

  isPaused(pid: number): boolean {
    return this.#paused.has(pid)
  }

  pause(pid: number): void {
    if (!this.#paused.has(pid)) signalProcess(pid, 'SIGSTOP')
    this.#paused.add(pid)
  }

  resume(pid: number): void {
    if (this.#paused.delete(pid)) signalProcess(pid, 'SIGCONT')
  }

  pauseAll(): void {
    for (const pid of this.#pids) this.pause(pid)
  }

  resumeAll(): void {
    for (const pid of this.#pids) this.resume(pid)
  }

  [Symbol.dispose](): void {
    this.resumeAll()
    this.#guard?.kill('SIGKILL')
  }
}
