/** The process of `jvm-watchdog.ts`: waits until its parent has ended, then ends the JVMs that are still running. */
import { spawnSync } from 'node:child_process'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileTextSync } from '../../../base/io/file-text.ts'
import { signalProcess } from '../../../base/io/signal-process.ts'
import { removeOrphanedNow } from '../../../engine/process/orphaned-folders.ts'
import type { WatchedJvm } from './jvm-watchdog.ts'

const watched: WatchedJvm[] = []
const GONE_DEADLINE_MS = 5_000
const POLL_MS = 20

process.on('message', (jvm: WatchedJvm) => watched.push(jvm))
// These signals are meant for the parent, which then ends its servers itself.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => undefined)
process.once('disconnect', () => void endAll())
process.send?.('watching')
if (!process.connected) void endAll()

async function endAll(): Promise<void> {
  for (const jvm of watched) if (isRunning(jvm)) signalProcess(jvm.pid, 'SIGKILL')
  const untilMs = performance.now() + GONE_DEADLINE_MS
  while (watched.some(isRunning) && performance.now() < untilMs) {
    await sleep(POLL_MS)
  }
  for (const { removes } of watched) removeOrphanedNow(removes)
  process.exit(0)
}

function isRunning({ pid, mark }: WatchedJvm): boolean {
  return commandOf(pid).includes(mark)
}

/** @returns the complete command line of a process; empty when it does not exist */
function commandOf(pid: number): string {
  if (process.platform === 'linux') return fileTextSync(`/proc/${pid}/cmdline`, 'latin1')
  return spawnSync('ps', ['-o', 'command=', '-p', String(pid)], { encoding: 'latin1' }).stdout
}
