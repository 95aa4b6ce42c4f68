import type { History } from './history.ts'
import type { NodeStore } from '../node-store.ts'
import type { SessionTable } from '../session-table.ts'
import { TreeView } from './tree-view.ts'

interface WindowedState {
  readonly history: History
  readonly store: NodeStore
  readonly sessions: SessionTable
  readonly lastZxid: () => number
}

/**
 * All states of the tree from one zxid on. The holder raises the window's floor over time; the limits given to
 * `openWindow` can raise it too. While the window is open, each change stores the previous state. The holder must close
 * it.
 */
export class HistoryWindow {
  readonly #state: WindowedState

  /** Use `DataTree.openWindow`. */
  constructor(state: WindowedState) {
    this.#state = state
  }

  /** The lowest readable zxid. */
  get floorZxid(): number {
    return this.#state.history.windowFloor ?? this.#state.lastZxid() + 1
  }

  /** Number of earlier states held. */
  get versionCount(): number {
    return this.#state.history.size
  }

  /** Drops all states before `zxid`. */
  raiseFloor(zxid: number): void {
    this.#state.history.raiseFloor(zxid)
  }

  /**
   * The tree after the last command up to `zxid`.
   *
   * @returns a view valid until the next command; null outside the window and for a future zxid
   */
  viewAt(zxid: number): TreeView | null {
    const { history, store, sessions, lastZxid } = this.#state
    if (zxid < this.floorZxid || zxid > lastZxid()) return null
    return new TreeView({ zxid, history, store, sessions })
  }

  close(): void {
    this.#state.history.closeWindow()
  }
}
