import type { Clock, Timer } from '../../../../base/kernel/ports.ts'
import type { DataTree } from '../../../tree/data-tree.ts'
import type { HistoryWindow } from '../../../tree/snapshot/history-window.ts'
import type { TreeView } from '../../../tree/snapshot/tree-view.ts'
import type { ReplicatedService } from '../../replication/replicated-service.ts'

/** Limits of the history, whatever the window: the number of earlier znode versions, and their total size. */
const VERSIONS_MAX = 200_000
const BYTES_MAX = 128 * 1024 * 1024
/** The floor moves in steps of 1/20 of the window. */
const STEPS = 20

interface Mark {
  readonly zxid: number
  readonly atMs: number
}

/**
 * Keeps the states of this server's tree for the last `zktune.historyWindowMs`. The oldest readable zxid (the floor)
 * follows the clock. It may be more recent than the window allows if a memory limit was reached.
 */
export class StateHistory {
  readonly #service: ReplicatedService
  readonly #clock: Clock
  readonly #windowMs: number
  #open: { readonly tree: DataTree; readonly window: HistoryWindow } | null = null
  /** The newest zxid at each step; oldest first. */
  #marks: Mark[] = []
  #timer: Timer | null = null

  constructor(options: { readonly service: ReplicatedService; readonly clock: Clock; readonly windowMs: number }) {
    this.#service = options.service
    this.#clock = options.clock
    this.#windowMs = options.windowMs
  }

  /** Keeps nothing if the window is 0 ms. */
  start(): void {
    if (this.#windowMs > 0) this.#step()
  }

  stop(): void {
    this.#timer?.cancel()
    this.#open?.window.close()
    this.#open = null
  }

  /** The lowest readable zxid; null if only the current state can be read. */
  get floorZxid(): number | null {
    return this.#current()?.floorZxid ?? null
  }

  /** @returns a view valid until the next command is applied; null if the zxid is outside the window */
  viewAt(zxid: number): TreeView | null {
    return this.#current()?.viewAt(zxid) ?? null
  }

  /** Starts a new window if the tree was replaced by a leader's snapshot: its earlier states are unknown. */
  #current(): HistoryWindow | null {
    if (this.#windowMs === 0) return null
    const { tree } = this.#service
    if (this.#open?.tree !== tree) {
      this.#open?.window.close()
      this.#open = { tree, window: tree.openWindow({ versionsMax: VERSIONS_MAX, bytesMax: BYTES_MAX }) }
      this.#marks = []
    }
    return this.#open.window
  }

  #step(): void {
    this.#timer = this.#clock.setTimer(Math.max(1, this.#windowMs / STEPS), () => this.#step())
    const window = this.#current()
    const nowMs = this.#clock.nowMs()
    this.#marks.push({ zxid: this.#service.tree.lastZxid, atMs: nowMs })
    for (let next = this.#marks[1]; next !== undefined && nowMs - next.atMs >= this.#windowMs; next = this.#marks[1]) {
      this.#marks.shift()
    }
    const oldest = this.#marks[0]
    if (oldest !== undefined && nowMs - oldest.atMs >= this.#windowMs) window?.raiseFloor(oldest.zxid)
  }
}
