import { spawn, type ChildProcess } from 'node:child_process'

/** Waits for the end of its input, which closes when this process ends in any way, and wakes the paused process. */
const GUARD = 'read -r line; kill -CONT "$0" 2>/dev/null'

/**
 * A process stopped with SIGSTOP. A stopped server cannot detect that its parent has ended, so a small guard process
 * continues it in that case.
 */
export class PausedProcess {
  readonly #pid: number
  readonly #guard: ChildProcess

  constructor(pid: number) {
    this.#pid = pid
    // A group of its own, so that Ctrl-C in the terminal does not end the guard.
    this.#guard = spawn('/bin/sh', ['-c', GUARD, String(pid)], {
      stdio: ['pipe', 'ignore', 'ignore'],
      detached: true,
    })
    this.#guard.on('error', () => undefined) // without a shell, the server is only continued by `end`
    this.#guard.stdin?.on('error', () => undefined)
    signal(pid, 'SIGSTOP')
  }

  end(): void {
    signal(this.#pid, 'SIGCONT')
    this.#guard.kill('SIGKILL')
  }
}

function signal(pid: number, name: NodeJS.Signals): void {
  try {
    process.kill(pid, name)
  } catch {
    // the process has ended
  }
}
