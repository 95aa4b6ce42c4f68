import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { ZktuneError } from '../../base/kernel/errors.ts'
import type { DiskDisturbance } from './ensemble.ts'

/** Calls with which both engines make data durable. The built-in engine writes its log to a file opened with O_DSYNC. */
const SYNCS = 'fsync,fdatasync,pwrite64,pwritev'
const DETACH_DEADLINE_MS = 5_000

/**
 * Delays the synced writes of one process, with the fault injection of strace.
 *
 * @throws ZktuneError NotSupported without strace, or without the permission to trace
 */
export async function delaySyncs(pid: number, delayMs: number): Promise<DiskDisturbance> {
  const inject = `inject=${SYNCS}:delay_exit=${Math.round(delayMs * 1_000)}`
  const words = ['-f', '-o', '/dev/null', '-e', `trace=${SYNCS}`, '-e', inject, '-p', String(pid)]
  const strace = spawn('strace', words, { stdio: ['ignore', 'ignore', 'pipe'] })
  const exited = once(strace, 'close').catch(() => undefined)
  let printed = ''
  await new Promise<void>((resolve, reject) => {
    strace.stderr.on('data', (chunk: Buffer) => {
      if (printed.length < 1_000) printed += chunk.toString()
      if (/Process \d+ attached/.test(printed)) resolve()
    })
    void exited.then(() => reject(cannotTrace(printed.trim())))
  })
  return {
    async end() {
      strace.kill('SIGTERM')
      const deadline = setTimeout(() => strace.kill('SIGKILL'), DETACH_DEADLINE_MS)
      await exited
      clearTimeout(deadline)
    },
  }
}

/** Attaches to a child process, to find a missing permission before a run. @throws ZktuneError NotSupported */
export async function requireSlowSyncs(): Promise<void> {
  const child = spawn(process.execPath, ['-e', 'setTimeout(() => {}, 60_000)'], { stdio: 'ignore' })
  child.on('error', () => undefined)
  try {
    if (child.pid !== undefined) await (await delaySyncs(child.pid, 0)).end()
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
