import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import { cgroupCores } from '../../../base/io/cgroup.ts'
import { SLEEP_CODE } from '../../../base/io/exact-sleep.ts'

/** Times in which the whole machine did not run, as under a CPU quota or a busy hypervisor. */
export interface MachinePauses {
  readonly count: number
  readonly totalMs: number
  readonly longestMs: number
}

/** Wake-ups every 2 ms cost the servers about 5 % on a virtual machine. So the thread sleeps that short only after a pause. */
const SLEEP_MS = { short: 2, long: 15 } as const
const ALERT_MS = 500
/** An idle machine wakes a thread up to 1 ms late. */
const PAUSE_MIN_MS = 3

/**
 * Code of a thread that only sleeps, and notes how much too late it wakes up: the method of jHiccup. The wait for a busy core is
 * no pause; Linux reports it as the second number of schedstat. Under a CPU quota, that number includes the pauses, and is not used.
 * Plain JavaScript in a string, because worker threads cannot load TypeScript.
 */
const SLEEPER = `${SLEEP_CODE}
const { parentPort, workerData } = require('node:worker_threads')
const { openSync, closeSync, readSync } = require('node:fs')
const isOn = new Int32Array(workerData.shared)
const bytes = Buffer.alloc(80)
parentPort.on('message', () => {
  let fd = null
  try {
    if (!workerData.hasQuota) fd = openSync('/proc/thread-self/schedstat', 'r')
  } catch {}
  const waitedMs = () => fd === null ? 0 : bytes.toString('latin1', 0, readSync(fd, bytes, 0, 80, 0)).split(' ')[1] / 1e6
  const pauses = { count: 0, totalMs: 0, longestMs: 0 }
  let before = performance.now() - waitedMs()
  let alertUntil = 0
  while (Atomics.load(isOn, 0) === 1) {
    const sleepMs = before < alertUntil ? ${SLEEP_MS.short} : ${SLEEP_MS.long}
    Atomics.wait(isOn, 0, 1, sleepMs)
    const now = performance.now() - waitedMs()
    const lateMs = now - before - sleepMs - tickMs
    before = now
    if (lateMs < ${PAUSE_MIN_MS}) continue
    alertUntil = now + ${ALERT_MS}
    pauses.count++
    pauses.totalMs += lateMs
    pauses.longestMs = Math.max(pauses.longestMs, lateMs)
  }
  if (fd !== null) closeSync(fd)
  parentPort.postMessage(pauses)
})
`

/** Measures the pauses of this machine between `begin` and `end`. */
export class PauseMeter implements AsyncDisposable {
  readonly #isOn = new Int32Array(new SharedArrayBuffer(4))
  readonly #thread = new Worker(SLEEPER, {
    eval: true,
    workerData: { shared: this.#isOn.buffer, hasQuota: cgroupCores() !== null },
    execArgv: [],
  })

  begin(): void {
    Atomics.store(this.#isOn, 0, 1)
    this.#thread.postMessage(0)
  }

  async end(): Promise<MachinePauses> {
    Atomics.store(this.#isOn, 0, 0)
    Atomics.notify(this.#isOn, 0)
    const [pauses] = (await once(this.#thread, 'message')) as [MachinePauses]
    return pauses
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#thread.terminate()
  }
}
