import type { Clock, Timer } from '../../../base/kernel/ports.ts'
import type { Prng } from '../../../base/kernel/prng.ts'
import type { Slot } from '../../paxos/entry.ts'
import type { Replica } from '../../paxos/replica.ts'
import type { LogRecord } from '../../storage/log-recovery.ts'
import type { SnapshotStore } from '../../storage/snapshot-store.ts'
import type { SnapshotWriter } from '../../storage/snapshot-writer.ts'
import type { WriteAheadLog } from '../../storage/write-ahead-log.ts'
import type { DataTree } from '../../tree/data-tree.ts'
import type { StorageSettings } from '../../../config/zoocfg/settings/storage-settings.ts'
import type { ReplicationCounters } from '../admin/replication-counters.ts'
import type { Pin } from '../../tree/snapshot/pin.ts'
import { serialiseTree } from '../../tree/snapshot/serialise-tree.ts'
import { installedRecord, preambleOf } from './replica-log.ts'
import { SnapshotPieces } from './snapshot-pieces.ts'

interface SnapshotterOptions {
  readonly store: SnapshotStore
  readonly log: WriteAheadLog
  readonly replica: Replica
  readonly clock: Clock
  readonly prng: Prng
  readonly settings: StorageSettings
  readonly counters: ReplicationCounters
  /** False: there is no log to purge, and snapshots are written only when a peer sends them. */
  readonly keepsLog: boolean
  readonly onNote: (note: string) => void
  readonly onFatal: (error: Error) => void
}

/** Small enough that serialising one chunk does not delay clients noticeably. */
const CHUNK_BYTES = 16 * 1024
/** Long timers are split into steps, because `setTimeout` is limited to 2^31 - 1 ms (about 25 days). */
const PURGE_TIMER_MAX_MS = 24 * 3_600_000

/**
 * Writes a snapshot after enough new commands: after snapCount/2 plus a random part of the same size, or after a number
 * of log bytes chosen in the same way from snapSizeLimitInKb. The random part prevents all servers of an ensemble from
 * writing at the same time (as in ZooKeeper's SyncRequestProcessor). The tree is pinned and written in pieces between
 * turns, so writes continue and the snapshot shows exactly one slot.
 *
 * Like ZooKeeper's FileTxnLog, both size limits count the length of the log files, which includes preallocated space.
 *
 * Old snapshots, and the log before the oldest one that is kept, are deleted after each new snapshot. If
 * autopurge.purgeInterval is set, they are deleted only at that interval, as in ZooKeeper.
 */
export class Snapshotter {
  readonly #options: SnapshotterOptions
  #appliedSince = 0
  #threshold: number
  #bytesThreshold: number
  /** Length of the log files that have ended since the last snapshot was started. */
  #endedFilesBytes = 0
  #newestSizeBytes: number | null
  #purgeTimer: Timer | null = null
  #current: { readonly writer: SnapshotWriter; readonly pin: Pin } | null = null
  #last: { readonly zxid: number; readonly wallMs: number } | null = null
  #onWritten: ((tookMs: number) => void) | null = null

  constructor(options: SnapshotterOptions) {
    this.#options = options
    this.#threshold = this.#nextThreshold()
    this.#bytesThreshold = this.#nextBytesThreshold()
    this.#newestSizeBytes = options.store.newestSizeBytes
    if ((options.settings.purgeIntervalMs ?? 0) > 0) this.#purgeByClock()
  }

  /** The newest snapshot that this process wrote: its zxid, and when it was complete. */
  get last(): { readonly zxid: number; readonly wallMs: number } | null {
    return this.#last
  }

  /** Size of the newest snapshot on disk; null if there is none. */
  get newestSizeBytes(): number | null {
    return this.#newestSizeBytes
  }

  onApplied(slot: Slot, tree: DataTree): void {
    const { keepsLog, log, settings } = this.#options
    if (!keepsLog) return
    this.#appliedSince++
    const fileBytes = log.segmentFileBytes
    const isDue = this.#appliedSince > this.#threshold || this.#endedFilesBytes + fileBytes > this.#bytesThreshold
    if (isDue && this.#current === null) {
      this.take(slot, tree)
    } else if (fileBytes > (settings.txnLogSizeLimitBytes ?? Infinity)) {
      this.#endedFilesBytes += fileBytes
      this.#startSegment()
    }
  }

  /** The state was replaced by a snapshot that is already on disk. */
  onInstalled(slot: Slot): void {
    this.#abandon()
    this.#restartCounts()
    this.#startSegment([installedRecord(slot)])
    this.#newestSizeBytes = this.#options.store.newestSizeBytes
    this.#options.onNote(`installed a snapshot of slot ${slot} from another server`)
  }

  stop(): void {
    this.#purgeTimer?.cancel()
    this.#abandon()
  }

  /** As `take`, but a snapshot that is being written counts instead. @param onWritten gets its duration */
  takeNow(slot: Slot, tree: DataTree, onWritten: (tookMs: number) => void): void {
    this.#onWritten = onWritten
    if (this.#current === null) this.take(slot, tree)
  }

  /** @param slot the last slot applied to `tree` */
  take(slot: Slot, tree: DataTree): void {
    this.#restartCounts()
    this.#startSegment()
    const writer = beginSnapshot(this.#options, slot)
    if (writer === null) return
    const pin = tree.pin()
    const current = { writer, pin }
    this.#current = current
    const startMs = this.#options.clock.nowMs()
    const pieces = new SnapshotPieces(serialiseTree(pin, CHUNK_BYTES), this.#options.clock)
    let isWriting = false
    let isMakingDue = false
    const makeLater = (): void => {
      // When enough pieces are ready, wait for the disk.
      if (isMakingDue || pieces.isAtEnd || pieces.isFull) return
      isMakingDue = true
      this.#options.clock.afterTurn(make)
    }
    const make = (): void => {
      isMakingDue = false
      if (this.#current !== current) return
      pieces.makeSome()
      if (pieces.isAtEnd) pin.release()
      if (!isWriting) write()
      makeLater()
    }
    const write = (): void => {
      const piece = pieces.take()
      if (piece === null) {
        if (pieces.isAtEnd) finish()
        return
      }
      isWriting = true
      writer.write(piece, (error) => {
        isWriting = false
        if (this.#current !== current) return
        if (error !== null) {
          this.#abandon()
          return this.#options.onFatal(error)
        }
        write()
        makeLater()
      })
    }
    const finish = (): void => {
      writer.finish((error) => {
        if (this.#current !== current) return
        this.#current = null
        if (error !== null) return this.#options.onFatal(error)
        this.#last = { zxid: pin.zxid, wallMs: this.#options.clock.wallMs() }
        this.#newestSizeBytes = this.#options.store.newestSizeBytes
        const exactMs = this.#options.clock.nowMs() - startMs
        this.#onWritten?.(exactMs)
        this.#onWritten = null
        const tookMs = Math.round(exactMs)
        this.#options.counters.snapshotTime.add(tookMs)
        this.#options.onNote(`wrote a snapshot of slot ${slot} in ${tookMs} ms`)
        if (this.#options.settings.purgeIntervalMs === null) this.purge()
      })
    }
    make()
  }

  /** Starts a new log segment. Earlier ones can then be deleted together with the older snapshots. */
  #startSegment(more: readonly LogRecord[] = []): void {
    const { keepsLog, log, replica } = this.#options
    if (!keepsLog) return
    log.roll([...preambleOf(replica), ...more])
  }

  #restartCounts(): void {
    this.#appliedSince = 0
    this.#endedFilesBytes = 0
    this.#threshold = this.#nextThreshold()
    this.#bytesThreshold = this.#nextBytesThreshold()
  }

  /** Purges now and then every purgeIntervalMs. */
  #purgeByClock(): void {
    this.purge()
    this.#purgeAfter(this.#options.settings.purgeIntervalMs ?? 0)
  }

  #purgeAfter(leftMs: number): void {
    const stepMs = Math.min(leftMs, PURGE_TIMER_MAX_MS)
    this.#purgeTimer = this.#options.clock.setTimer(stepMs, () => {
      if (leftMs > stepMs) this.#purgeAfter(leftMs - stepMs)
      else this.#purgeByClock()
    })
  }

  purge(retainCount = this.#options.settings.snapRetainCount): void {
    const { store, log } = this.#options
    try {
      store.purge(retainCount)
      // Keep the log back to the oldest snapshot, so that the server can start from each of them.
      const oldestSlot = store.slots().at(-1)
      if (oldestSlot !== undefined) log.purge(oldestSlot)
    } catch (error) {
      this.#options.onFatal(error instanceof Error ? error : new Error(String(error)))
    }
  }

  #abandon(): void {
    this.#current?.pin.release()
    this.#current?.writer.abort()
    this.#current = null
  }

  #nextThreshold(): number {
    return this.#drawUpperHalf(this.#options.settings.snapCount)
  }

  #nextBytesThreshold(): number {
    const { snapSizeLimitBytes } = this.#options.settings
    return snapSizeLimitBytes === null ? Infinity : this.#drawUpperHalf(snapSizeLimitBytes)
  }

  #drawUpperHalf(limit: number): number {
    const half = Math.floor(limit / 2)
    return half + Math.floor(this.#options.prng.float() * half)
  }
}

/** @returns null after a call of `onFatal`: the file cannot be created, for example because the disk is full */
export function beginSnapshot(
  { store, onFatal }: { readonly store: SnapshotStore; readonly onFatal: (error: Error) => void },
  slot: number,
): SnapshotWriter | null {
  try {
    return store.begin(slot)
  } catch (error) {
    onFatal(error instanceof Error ? error : new Error(String(error)))
    return null
  }
}
