import { assert } from '../../base/kernel/assert.ts'
import type { Disk, OpenFile } from '../../base/kernel/ports.ts'
import { gzipMember } from './gzip-member.ts'
import { SnapshotEncoder } from './snapshot-file.ts'

/** Sync interval. One large sync at the end would delay the log's syncs on the same device. */
const SYNC_EVERY_BYTES = 8 * 1024 * 1024

type SnapshotCallback = (error: Error | null) => void

/**
 * Writes one snapshot to a temporary file. Wait for the callback of each call before the next `write` or `finish`, so
 * that only one chunk is in memory. After a failure the file is removed and the writer cannot be used again. Existing
 * snapshots are not affected.
 */
export class SnapshotWriter {
  readonly #disk: Disk
  readonly #folder: string
  readonly #path: string
  readonly #finalPath: string
  readonly #encoder = new SnapshotEncoder()
  readonly #isCompressed: boolean
  readonly #file: OpenFile
  readonly #onFinished: () => void
  #pendingHeader: Buffer | null
  #position = 0
  #unsyncedBytes = 0
  #callback: SnapshotCallback | null = null
  #state: 'open' | 'finishing' | 'ended' = 'open'

  /** Use `SnapshotStore.begin`. */
  constructor(
    disk: Disk,
    target: {
      readonly folder: string
      readonly temporary: string
      readonly final: string
      readonly slot: number
      readonly isCompressed: boolean
    },
    onFinished: () => void,
  ) {
    this.#disk = disk
    this.#folder = target.folder
    this.#path = `${target.folder}/${target.temporary}`
    this.#finalPath = `${target.folder}/${target.final}`
    this.#isCompressed = target.isCompressed
    this.#onFinished = onFinished
    this.#file = disk.open(this.#path)
    this.#pendingHeader = this.#encoder.header(target.slot)
  }

  /** Copies the chunk. @param onReady called when the next chunk may be written */
  write(chunk: Uint8Array, onReady: SnapshotCallback): void {
    this.#start('open', onReady)
    this.#put(this.#encoder.chunk(chunk), false)
  }

  /** @param onDone called with null once the snapshot is durable: complete, synced, renamed, folder synced */
  finish(onDone: SnapshotCallback): void {
    this.#start('finishing', onDone)
    this.#put(this.#encoder.trailer(), true)
  }

  /** Discards the snapshot. A pending callback is not called. No effect after the end. */
  abort(): void {
    if (this.#state === 'ended') return
    this.#state = 'ended'
    const isWriting = this.#callback !== null
    this.#callback = null
    if (!isWriting) this.#discard()
  }

  #start(state: 'open' | 'finishing', callback: SnapshotCallback): void {
    assert(this.#state === 'open' && this.#callback === null, 'a snapshot is written one chunk at a time')
    this.#state = state
    this.#callback = callback
  }

  #put(part: Buffer, isLast: boolean): void {
    const plain = this.#pendingHeader === null ? part : Buffer.concat([this.#pendingHeader, part])
    const bytes = this.#isCompressed ? gzipMember(plain) : plain
    this.#pendingHeader = null
    const position = this.#position
    this.#position += bytes.length
    this.#unsyncedBytes += bytes.length
    if (!isLast && this.#unsyncedBytes < SYNC_EVERY_BYTES) {
      this.#file.write(bytes, position, this.#onWritten)
    } else {
      this.#unsyncedBytes = 0
      this.#file.writeAndSync(bytes, position, this.#onWritten)
    }
  }

  readonly #onWritten = (error: Error | null): void => {
    const callback = this.#callback
    this.#callback = null
    if (callback === null) {
      this.#discard() // aborted during the write
      return
    }
    let failure = error
    try {
      if (failure === null && this.#state === 'finishing') {
        this.#file.closeNow()
        this.#state = 'ended'
        this.#disk.rename(this.#path, this.#finalPath)
        this.#disk.syncFolder(this.#folder)
        this.#onFinished()
      }
    } catch (thrown) {
      failure = thrown instanceof Error ? thrown : new Error(String(thrown))
    }
    if (error !== null) {
      this.#state = 'ended'
      this.#discard()
    }
    callback(failure)
  }

  #discard(): void {
    try {
      this.#file.closeNow()
      this.#disk.remove(this.#path)
    } catch {
      // The disk is already failing and the caller knows it. The next start removes the temporary file.
    }
  }
}
