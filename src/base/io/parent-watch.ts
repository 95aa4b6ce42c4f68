import { Worker } from 'node:worker_threads'

/** Runs in a thread of its own, so it works while the event loop of the process is busy or out of memory. */
const WATCH = `
const { rmSync } = require('node:fs')
const { workerData: { parent, graceMs, removes } } = require('node:worker_threads')
// Windows keeps the id of a parent that has ended.
const exists = () => { try { return process.kill(parent, 0) } catch (error) { return error.code !== 'ESRCH' } }
const timer = setInterval(() => {
  if (process.ppid === parent && exists()) return
  clearInterval(timer)
  setTimeout(() => {
    for (const folder of removes) try { rmSync(folder, { recursive: true, force: true }) } catch {}
    process.kill(process.pid, 'SIGKILL')
  }, graceMs)
}, 250)
`

/**
 * Kills this process when its parent has ended and the event loop does not react to it in time.
 *
 * @param graceMs time for the event loop to end the process in the usual way
 * @param removes folders to remove before the kill
 */
export function endWithParent(graceMs: number, removes: readonly string[] = []): void {
  const worker = new Worker(WATCH, {
    eval: true,
    execArgv: [],
    workerData: { parent: process.ppid, graceMs, removes },
    resourceLimits: { maxOldGenerationSizeMb: 16, maxYoungGenerationSizeMb: 2 },
  })
  worker.on('error', () => undefined) // without this thread, the IPC channel still reports the end of the parent
  worker.unref()
}
