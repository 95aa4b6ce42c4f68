import { assert } from '../../../src/base/kernel/assert.ts'
import { ZktuneError } from '../../../src/base/kernel/errors.ts'
import type { Disk, OpenFile } from '../../../src/base/kernel/ports.ts'
import type { Prng } from '../../../src/base/kernel/prng.ts'
import type { SimFile, SyncMark } from './sim-file.ts'
import { SimFolders, type DiskImage } from './sim-folders.ts'
import type { SimProcess } from './sim-process.ts'

/** Behaviour of a disk; a world changes it at run time. Each duration is drawn from the range [low, high]. */
interface DiskConditions {
  writeMs: readonly [number, number]
  syncMs: readonly [number, number]
  /** Chance that a sync fails. The writes it covered never become durable, even if later syncs succeed. */
  syncFailureChance: number
  /** Chance that a sync takes `hangMs`. */
  syncHangChance: number
  hangMs: number
  /** Files cannot grow, and new files cannot be created. Existing data may still be overwritten. */
  isFull: boolean
}

export const HEALTHY_DISK: DiskConditions = {
  writeMs: [0, 0.25],
  syncMs: [0.125, 2],
  syncFailureChance: 0,
  syncHangChance: 0,
  hangMs: 0,
  isFull: false,
}

const ROT_ATTEMPTS = 20
const NO_SPACE = 'no space left on the device'

interface PendingWrite {
  readonly file: SimFile
  readonly bytes: Buffer
  readonly position: number
}

interface DiskHost extends Pick<SimProcess, 'isUp' | 'onCrash'> {
  later(delayMs: number, what: string, callback: () => void): void
}

/**
 * The disk of one machine. All writes survive a `kill`. After a power failure, a random part of the unsynced writes and
 * of the unsynced file creations, renames and removals survives.
 */
export class SimDisk implements Disk {
  conditions: DiskConditions = { ...HEALTHY_DISK }
  syncCount = 0
  /** Makes the next write or sync fail when it finishes. */
  failNext = false
  /** Runs at the start of every call to the disk or one of its files. It may throw. */
  onCall: (() => void) | null = null
  protected readonly folders = new SimFolders()
  readonly #process: DiskHost
  readonly #prng: Prng
  readonly #crashPrng: Prng
  readonly #writing = new Set<PendingWrite>()

  constructor(process: DiskHost, prng: Prng) {
    this.#process = process
    this.#prng = prng.fork('conditions')
    this.#crashPrng = prng.fork('crash')
    process.onCrash((kind) => {
      this.interruptWrites((length) => this.#crashPrng.pick([0, this.#crashPrng.below(length + 1), length]))
      if (kind === 'power') this.folders.losePower(this.#crashPrng)
      else this.folders.loseProcess(this.#crashPrng)
    })
  }

  list(folder: string): string[] {
    this.onCall?.()
    return this.folders.list(folder)
  }

  exists(path: string): boolean {
    this.onCall?.()
    return this.folders.get(path) !== undefined || this.folders.hasFolder(path)
  }

  makeFolder(folder: string): void {
    this.onCall?.()
    this.folders.makeFolder(folder)
  }

  sizeBytes(path: string): number {
    this.onCall?.()
    return this.existing(path, 'measured').sizeBytes
  }

  read(path: string, position = 0, length = Number.MAX_SAFE_INTEGER): Buffer {
    this.onCall?.()
    const file = this.existing(path, 'read')
    return file.read(position, Math.min(length, Math.max(0, file.sizeBytes - position)))
  }

  open(path: string): OpenFile {
    this.onCall?.()
    const folder = path.slice(0, Math.max(1, path.lastIndexOf('/')))
    if (!this.folders.hasFolder(folder)) throw diskFailed(path, 'the folder does not exist')
    if (this.conditions.isFull && this.folders.get(path) === undefined) throw diskFailed(path, NO_SPACE)
    return new SimOpenFile(this, this.folders.get(path) ?? this.folders.create(path), path)
  }

  rename(from: string, to: string): void {
    this.onCall?.()
    this.folders.rename(from, to, this.existing(from, 'renamed'))
  }

  remove(path: string): void {
    this.onCall?.()
    this.existing(path, 'removed')
    this.folders.remove(path)
  }

  syncFolder(folder: string): void {
    this.onCall?.()
    if (!this.folders.hasFolder(folder)) throw diskFailed(folder, 'cannot sync a folder that does not exist')
    this.folders.sync(folder)
  }

  /**
   * Simulates bit rot at rest: flips one bit in one file.
   *
   * @param mayRot selects the bytes that may be damaged
   * @returns the path, or null when no suitable byte was found
   */
  rot(prng: Prng, mayRot: (path: string, byteAt: number) => boolean = () => true): string | null {
    const paths = this.folders.paths().filter((path) => this.sizeBytes(path) > 0)
    for (let attempt = 0; attempt < ROT_ATTEMPTS && paths.length > 0; attempt++) {
      const path = prng.pick(paths)
      const byteAt = prng.below(this.sizeBytes(path))
      if (!mayRot(path, byteAt)) continue
      this.existing(path, 'rotted').flipBit(byteAt, prng.below(8))
      return path
    }
    return null
  }

  /** Replaces the disk with an empty one. */
  wipe(): void {
    assert(!this.#process.isUp, 'a disk can be replaced only while its process is down')
    this.folders.wipe()
  }

  /** @param isDurable true: without everything that a power failure could destroy */
  image(isDurable = false): DiskImage {
    return this.folders.image(isDurable)
  }

  /** Replaces the contents by an earlier copy, of this disk or of another one. */
  restore(image: DiskImage): void {
    assert(!this.#process.isUp, 'a disk can be restored only while its process is down')
    this.folders.restore(image)
  }

  /** Used by the open files of this disk. */
  startWrite(
    file: SimFile,
    path: string,
    bytes: Uint8Array,
    position: number,
    onDone: (error: Error | null, sequence: number) => void,
  ): void {
    const copy = Buffer.from(bytes)
    const pending: PendingWrite = { file, bytes: copy, position }
    this.#writing.add(pending)
    this.#process.later(this.#draw(this.conditions.writeMs), 'write', () => {
      assert(copy.equals(bytes), 'bytes given to a write must stay as they are until it is done')
      this.#writing.delete(pending)
      const room = this.roomFor(file, copy, position)
      const sequence = file.write(copy.subarray(0, room), position)
      onDone(room === copy.length ? null : diskFailed(path, NO_SPACE), sequence)
    })
  }

  /** @returns how many of these bytes can be written */
  roomFor(file: SimFile, bytes: Uint8Array, position: number): number {
    return this.conditions.isFull ? Math.min(bytes.length, Math.max(0, file.usedBytes - position)) : bytes.length
  }

  /** Used by the open files of this disk. */
  startSync(file: SimFile, path: string, mark: SyncMark, onDone: (error: Error | null) => void): void {
    const { conditions } = this
    const fails = this.#prng.chance(conditions.syncFailureChance)
    const hangs = this.#prng.chance(conditions.syncHangChance)
    this.#process.later(hangs ? conditions.hangMs : this.#draw(conditions.syncMs), 'sync', () => {
      this.syncCount++
      if (this.takeFailure() || fails) {
        file.failSync(mark)
        onDone(diskFailed(path, 'sync failed'))
      } else {
        file.endSync(mark)
        onDone(null)
      }
    })
  }

  /** Used by the open files of this disk. */
  takeFailure(): boolean {
    const fails = this.failNext
    this.failNext = false
    return fails
  }

  #draw([low, high]: readonly [number, number]): number {
    // Most devices are usually fast, so most durations are near the low end.
    return low + (high - low) * this.#prng.float() ** 2
  }

  /** The process died during its writes. @param keptBytesOf decides how many bytes of a write reach the file */
  protected interruptWrites(keptBytesOf: (length: number) => number): void {
    for (const { file, bytes, position } of this.#writing) {
      const keptBytes = keptBytesOf(bytes.length)
      if (keptBytes > 0) file.write(bytes.subarray(0, keptBytes), position)
    }
    this.#writing.clear()
  }

  protected existing(path: string, verb: string): SimFile {
    const file = this.folders.get(path)
    if (file === undefined) throw diskFailed(path, `cannot be ${verb}: the file does not exist`)
    return file
  }
}

class SimOpenFile implements OpenFile {
  readonly #disk: SimDisk
  readonly #file: SimFile
  readonly #path: string
  #isClosed = false

  constructor(disk: SimDisk, file: SimFile, path: string) {
    this.#disk = disk
    this.#file = file
    this.#path = path
    file.openCount++
  }

  write(bytes: Uint8Array, position: number, onDone: (error: Error | null) => void): void {
    this.#beginCall()
    this.#disk.startWrite(this.#file, this.#path, bytes, position, (error) => {
      onDone(this.#disk.takeFailure() ? diskFailed(this.#path, 'write failed') : error)
    })
  }

  sync(onDone: (error: Error | null) => void): void {
    this.#beginCall()
    this.#disk.startSync(this.#file, this.#path, this.#file.beginSync(), onDone)
  }

  writeAndSync(bytes: Uint8Array, position: number, onDone: (error: Error | null) => void): void {
    this.#beginCall()
    // As with O_DSYNC, other writes that finish during this call are not covered.
    const { before } = this.#file.beginSync()
    this.#disk.startWrite(this.#file, this.#path, bytes, position, (error, own) => {
      if (error !== null) onDone(error)
      else this.#disk.startSync(this.#file, this.#path, { before, own }, onDone)
    })
  }

  writeAndSyncNow(bytes: Uint8Array, position: number): void {
    this.#beginCall()
    if (this.#disk.roomFor(this.#file, bytes, position) < bytes.length) throw diskFailed(this.#path, NO_SPACE)
    this.#file.write(Buffer.from(bytes), position)
    this.#disk.onCall?.()
    this.#file.endSync(this.#file.beginSync())
    this.#disk.syncCount++
  }

  resizeNow(sizeBytes: number): void {
    this.#beginCall()
    this.#file.resize(sizeBytes)
  }

  closeNow(): void {
    this.#beginCall()
    this.#isClosed = true
    this.#file.openCount--
  }

  #beginCall(): void {
    this.#disk.onCall?.()
    assert(!this.#isClosed, 'a closed file cannot be used')
  }
}

function diskFailed(path: string, what: string): ZktuneError {
  return new ZktuneError('DiskFailed', { where: path, what, mend: 'None: the simulator injected this fault.' })
}
