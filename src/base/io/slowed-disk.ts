import { SyncSchedule, type DiskModel } from '../kernel/disk-model.ts'
import type { OpenFile } from '../kernel/ports.ts'
import { Prng } from '../kernel/prng.ts'
import { PreciseTimers } from './precise-timers.ts'
import { RealDisk } from './real-disk.ts'
import { measureTickMs, sleepExactly } from './exact-sleep.ts'

type OnDone = (error: Error | null) => void

const NEVER_CHANGED = new Int32Array(new SharedArrayBuffer(4))

/** The real disk, with syncs that take at least as long as those of a model. Writes without a sync are not delayed. */
export class SlowedDisk extends RealDisk {
  readonly #schedule: SyncSchedule
  readonly #timers = new PreciseTimers()
  readonly #tickMs = measureTickMs()

  constructor(model: DiskModel) {
    super()
    this.#schedule = new SyncSchedule(model, new Prng(process.pid))
  }

  override open(path: string): OpenFile {
    const file = super.open(path)
    let unsyncedBytes = 0
    const endOfSync = (sizeBytes: number): number => {
      const endMs = this.#schedule.endOf(performance.now(), unsyncedBytes + sizeBytes)
      unsyncedBytes = 0
      return endMs
    }
    return {
      write: (bytes, position, onDone) => {
        unsyncedBytes += bytes.length
        file.write(bytes, position, onDone)
      },
      sync: (onDone) => file.sync(this.#notBefore(endOfSync(0), onDone)),
      writeAndSync: (bytes, position, onDone) =>
        file.writeAndSync(bytes, position, this.#notBefore(endOfSync(bytes.length), onDone)),
      writeAndSyncNow: (bytes, position) => {
        const endMs = endOfSync(bytes.length)
        file.writeAndSyncNow(bytes, position)
        blockUntil(endMs, this.#tickMs)
      },
      resizeNow: (sizeBytes) => file.resizeNow(sizeBytes),
      closeNow: () => file.closeNow(),
    }
  }

  override syncFolder(folder: string): void {
    const endMs = this.#schedule.endOf(performance.now(), 0)
    super.syncFolder(folder)
    blockUntil(endMs, this.#tickMs)
  }

  #notBefore(endMs: number, onDone: OnDone): OnDone {
    return (error) => {
      if (performance.now() >= endMs) onDone(error)
      else this.#timers.at(endMs, () => onDone(error))
    }
  }
}

function blockUntil(endMs: number, tickMs: number): void {
  const waitMs = endMs - performance.now()
  if (waitMs > 0) sleepExactly(NEVER_CHANGED, 0, 0, waitMs, tickMs)
}
