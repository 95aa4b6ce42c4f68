import { assert } from '../../base/kernel/assert.ts'
import type { Disk, OpenFile } from '../../base/kernel/ports.ts'
import type { LogGroup } from './log-group.ts'
import type { RecoveredLog } from './log-recovery.ts'
import { type Segment, segmentName } from './log-segment.ts'

const NOTHING = Buffer.alloc(0)

/** The file being written. */
interface OpenSegment {
  readonly segment: Segment
  readonly file: OpenFile
  /** Offset of the next group. */
  end: number
  allocatedBytes: number
}

/**
 * Writes groups to segment files. It extends files in steps, creates new ones and removes old ones. Recovery relies on
 * the order of syncs, which this class and its caller maintain.
 */
export class SegmentWriter {
  readonly #disk: Disk
  readonly #folder: string
  readonly #preallocBytes: number
  readonly #onDone: (group: LogGroup, error: Error | null) => void
  /** The durable segments, oldest first. A new segment is added when it becomes durable. */
  readonly #segments: Segment[]
  #open: OpenSegment | null
  /** The previous segment, already synced. It is closed once the next segment is durable. */
  #leaving: OpenSegment | null = null
  /** The open file contains groups that were written without a sync. */
  #isDirty = false

  /**
   * @param onDone called when the group passed to `start` is written, and synced if required; never within that call
   */
  constructor(
    disk: Disk,
    options: { readonly folder: string; readonly preallocBytes: number },
    recovered: RecoveredLog,
    onDone: (group: LogGroup, error: Error | null) => void,
  ) {
    this.#disk = disk
    this.#folder = options.folder
    this.#preallocBytes = options.preallocBytes
    this.#onDone = onDone
    this.#segments = recovered.segments
    const segment = recovered.segments.at(-1)
    this.#open = segment === undefined || recovered.tail === null ? null : { ...recovered.tail, segment }
  }

  get segmentCount(): number {
    return this.#segments.length
  }

  /** Sequence number of the open segment; 0 before the first one. */
  get sequence(): number {
    return this.#open?.segment.sequence ?? 0
  }

  /** Whether a group of this size fits into the open file without extending it. */
  hasRoomFor(sizeBytes: number): boolean {
    const open = this.#open
    return open !== null && (this.#preallocBytes === 0 || open.end + sizeBytes <= open.allocatedBytes)
  }

  /**
   * Writes a sealed group, and syncs it if required. Several writes may run in parallel when all groups are plain and
   * the file has room for them.
   *
   * @throws ZktuneError `DiskFailed` from blocking calls
   */
  start(group: LogGroup): void {
    if (!group.startsSegment || this.#open === null || !this.#isDirty) {
      this.#startWrite(group)
      return
    }
    this.#open.file.sync((error) => {
      this.#isDirty = error !== null
      const failure = error ?? failureOf(() => this.#startWrite(group))
      if (failure !== null) this.#onDone(group, failure)
    })
  }

  /** Writes and syncs a sealed group. Blocks until the disk has finished. @throws ZktuneError `DiskFailed` */
  writeNow(group: LogGroup): void {
    if (group.startsSegment) {
      if (this.#open !== null && this.#isDirty) this.#open.file.writeAndSyncNow(NOTHING, this.#open.end)
      this.#beginSegment(group)
    }
    const { open, at } = this.#place(group)
    open.file.writeAndSyncNow(group.bytes, at)
    this.#finish(group, open)
  }

  /**
   * Removes the oldest segments whose marks are all at most `mark`, provided that a later segment is durable. Blocks.
   *
   * @throws ZktuneError `DiskFailed`
   */
  purge(mark: number): void {
    for (;;) {
      const [oldest, next] = this.#segments
      if (oldest === undefined || next === undefined || oldest.maxMark > mark) return
      this.#disk.remove(oldest.path)
      // Sync after each removal. Otherwise a crash could undo only the first of two removals and leave a gap.
      this.#disk.syncFolder(this.#folder)
      this.#segments.shift()
    }
  }

  /** Call it only when no write is in progress. */
  close(): void {
    for (const open of [this.#leaving, this.#open]) open?.file.closeNow()
    this.#leaving = null
    this.#open = null
  }

  #startWrite(group: LogGroup): void {
    if (group.startsSegment) this.#beginSegment(group)
    const { open, at } = this.#place(group)
    const onWritten = (error: Error | null): void => {
      this.#onDone(group, error ?? failureOf(() => this.#finish(group, open)))
    }
    if (group.isSynced) open.file.writeAndSync(group.bytes, at, onWritten)
    else open.file.write(group.bytes, at, onWritten)
  }

  /** The previous segment is synced before the new file is created, so the new file proves that sync. */
  #beginSegment(group: LogGroup): void {
    const sequence = (this.#segments.at(-1)?.sequence ?? 0) + 1
    const path = `${this.#folder}/${segmentName(group.firstMark, sequence, group.salt)}`
    this.#leaving = this.#open
    const segment = { path, sequence, salt: group.salt, maxMark: 0 }
    this.#open = { segment, file: this.#disk.open(path), end: 0, allocatedBytes: 0 }
  }

  /** Reserves the position of the group, and extends the file if necessary. */
  #place(group: LogGroup): { readonly open: OpenSegment; readonly at: number } {
    const open = this.#open
    assert(open !== null, 'a segment is open before a group is written')
    const at = open.end
    const end = at + group.size
    const step = this.#preallocBytes
    if (step > 0 && end > open.allocatedBytes) {
      open.allocatedBytes = Math.ceil(end / step) * step
      open.file.resizeNow(open.allocatedBytes)
    }
    open.end = end
    return { open, at }
  }

  #finish(group: LogGroup, open: OpenSegment): void {
    open.segment.maxMark = Math.max(open.segment.maxMark, group.maxMark)
    this.#isDirty = !group.isSynced
    if (!group.startsSegment) return
    // The new file is durable only after a sync of its folder.
    this.#disk.syncFolder(this.#folder)
    this.#segments.push(open.segment)
    const left = this.#leaving
    if (left === null) return
    this.#leaving = null
    left.file.resizeNow(left.end) // frees the unused preallocated space
    left.file.closeNow()
  }
}

/** @returns the error that `work` threw, or null */
function failureOf(work: () => void): Error | null {
  try {
    work()
    return null
  } catch (error) {
    return error instanceof Error ? error : new Error(String(error))
  }
}
