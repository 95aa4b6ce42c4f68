import { spawn, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { ZktuneError } from '../../base/kernel/errors.ts'

/** Calls with which both engines make data durable. The built-in engine writes its log to a file opened with O_DSYNC. */
const SYNCS = 'fsync,fdatasync,pwrite64,pwritev'
const DETACH_DEADLINE_MS = 5_000

/** Delays the synced writes of one process, with the fault injection of strace. */
export class SlowSyncs {
  readonly #strace: ChildProcess
  readonly #exited: Promise<unknown>

  private constructor(strace: ChildProcess, exited: Promise<unknown>) {
    this.#strace = strace
    this.#exited = exited
  }

  /** @throws ZktuneError NotSupported without strace, or without the permission to trace */
  static async begin(pid: number, delayMs: number): Promise<SlowSyncs> {
    const inject = `inject=${SYNCS}:delay_exit=${Math.round(delayMs * 1_000)}`
    const words = ['-f', '-o', '/dev/null', '-e', `trace=${SYNCS}`, '-e', inject, '-p', String(pid)]
    const strace = spawn('strace', words, { stdio: ['ignore', 'ignore', 'pipe'] })
    const exited = once(strace, 'close').catch(() => undefined)
    let printed = ''
    const attached = new Promise<void>((resolve) => {
      strace.stderr.on('data', (chunk: Buffer) => {
        if (printed.length < 1_000) printed += chunk.toString()
        if (/Process \d+ attached/.test(printed)) resolve()
      })
    })
    const failed = exited.then(() => {
      throw cannotTrace(printed.trim())
    })
    failed.catch(() => undefined) // the process exits at the latest in `end`
    await Promise.race([attached, failed])
    return new SlowSyncs(strace, exited)
  }

  async end(): Promise<void> {
    this.#strace.kill('SIGTERM')
    const deadline = setTimeout(() => this.#strace.kill('SIGKILL'), DETACH_DEADLINE_MS)
    await this.#exited
    clearTimeout(deadline)
  }
}

/** Attaches to a child process, to find a missing permission before a run. @throws ZktuneError NotSupported */
export async function requireSlowSyncs(): Promise<void> {
  const child = spawn(process.execPath, ['-e', 'setTimeout(() => {}, 60_000)'], { stdio: 'ignore' })
  child.on('error', () => undefined)
  try {
    if (child.pid !== undefined) await (await SlowSyncs.begin(child.pid, 0)).end()
  } finally {
    child.kill('SIGKILL')
  }
}

function cannotTrace(printed: string): ZktuneError {
  return new ZktuneError('NotSupported', {
    where: 'slow-disk',
    what:
      printed === ''
        ? 'strace is not installed'
        : `strace cannot delay the writes of a server (${printed.split('\n')[0]})`,
    mend: printed === '' ? 'Install strace, or remove the fault.' : 'Run zktune as root, or remove the fault.',
  })
}
