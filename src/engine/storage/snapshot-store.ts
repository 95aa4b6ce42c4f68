import { ZktuneError } from '../../base/kernel/errors.ts'
import type { Disk } from '../../base/kernel/ports.ts'
import { readSnapshot, readSnapshotName, snapshotName } from './snapshot-file.ts'
import type { SnapshotName } from './snapshot-file.ts'
import { SnapshotWriter } from './snapshot-writer.ts'

interface Snapshot {
  /** The last slot that the snapshot includes. */
  readonly slot: number
  readonly sizeBytes: number
  /**
   * The chunks as passed to the writer, each checked before it is returned (`DamagedFile`). They are read one by one,
   * so a snapshot can be sent at the speed of the peer. If a purge removes the file in the meantime, reading fails with
   * `DiskFailed`.
   */
  readonly chunks: Iterable<Buffer>
}

/** A damaged snapshot that was skipped. */
interface DamagedSnapshot {
  readonly path: string
  readonly slot: number
  /** The error message, including the file and offset. */
  readonly reason: string
}

const TEMPORARY = /^snapshot\..*\.tmp$/

/**
 * The snapshots of one server. An unfinished snapshot has a temporary name. Only a complete and synced file gets its
 * final name, by a rename and a sync of the folder. Temporary files left by a crash are removed at the next start.
 */
export class SnapshotStore {
  readonly #disk: Disk
  readonly #folder: string
  readonly #isCompressing: boolean
  readonly #damaged = new Map<string, DamagedSnapshot>()
  #writerCount = 0

  /** @param compression for new snapshots; existing ones are read in either form @throws ZktuneError `DiskFailed` */
  constructor(disk: Disk, folder: string, compression: 'none' | 'gzip' = 'none') {
    this.#disk = disk
    this.#folder = folder
    this.#isCompressing = compression === 'gzip'
    disk.makeFolder(folder)
    const leftovers = disk.list(folder).filter((name) => TEMPORARY.test(name))
    for (const name of leftovers) disk.remove(`${folder}/${name}`)
    // Also makes a rename durable that a killed server had not synced.
    disk.syncFolder(folder)
  }

  /** The damaged snapshots that `newest` skipped. */
  get damaged(): DamagedSnapshot[] {
    return [...this.#damaged.values()]
  }

  /** Slots of the finished snapshots, newest first. Their contents are not checked. */
  slots(): number[] {
    return this.#names().map(({ slot }) => slot)
  }

  /** Size of the newest finished snapshot on disk in bytes; null when there is none. */
  get newestSizeBytes(): number | null {
    const [newest] = this.#names()
    return newest === undefined ? null : this.#disk.sizeBytes(`${this.#folder}/${newest.name}`)
  }

  /** Starts a snapshot. When finished, it replaces an existing one of the same slot. */
  begin(slot: number): SnapshotWriter {
    const { name: final } = snapshotName(slot, this.#isCompressing)
    const temporary = `${final}.${++this.#writerCount}.tmp`
    const target = { folder: this.#folder, temporary, final, slot, isCompressed: this.#isCompressing }
    return new SnapshotWriter(this.#disk, target, () => this.#damaged.delete(final))
  }

  /**
   * The newest valid snapshot. Each candidate is first read to its end, which blocks. Damaged ones are skipped and
   * listed in `damaged`.
   *
   * @returns null when there is none
   */
  newest(): Snapshot | null {
    for (const name of this.#names()) {
      const reason = this.#damageOf(name)
      if (reason === null) return this.#snapshot(name)
      this.#damaged.set(name.name, { path: `${this.#folder}/${name.name}`, slot: name.slot, reason })
    }
    return null
  }

  /**
   * Keeps the newest `retainCount` valid snapshots and removes older files. Known damaged ones do not count, and newer
   * ones stay.
   */
  purge(retainCount: number): void {
    let whole = 0
    let hasRemoved = false
    for (const { name } of this.#names()) {
      if (whole >= retainCount) {
        this.#disk.remove(`${this.#folder}/${name}`)
        this.#damaged.delete(name)
        hasRemoved = true
      } else if (!this.#damaged.has(name)) {
        whole++
      }
    }
    if (hasRemoved) this.#disk.syncFolder(this.#folder)
  }

  /** Newest first. */
  #names(): SnapshotName[] {
    const names = this.#disk.list(this.#folder).flatMap((name) => readSnapshotName(name) ?? [])
    return names.sort((one, other) => other.slot - one.slot)
  }

  #snapshot(name: SnapshotName): Snapshot {
    const disk = this.#disk
    const folder = this.#folder
    const chunks = { [Symbol.iterator]: () => readSnapshot(disk, folder, name) }
    return { slot: name.slot, sizeBytes: disk.sizeBytes(`${folder}/${name.name}`), chunks }
  }

  #damageOf(name: SnapshotName): string | null {
    try {
      for (const chunk of readSnapshot(this.#disk, this.#folder, name)) void chunk
      return null
    } catch (error) {
      if (error instanceof ZktuneError && error.code === 'DamagedFile') return error.message
      throw error
    }
  }
}
