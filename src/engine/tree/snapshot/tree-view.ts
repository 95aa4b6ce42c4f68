import type { History } from './history.ts'
import type { NodeStore } from '../node-store.ts'
import type { Session } from '../session.ts'
import type { SessionTable } from '../session-table.ts'
import { childPath, nameOf, type Znode } from '../znode.ts'

const NO_CHILDREN: ReadonlyMap<string, Znode> = new Map()

export interface ViewedState {
  readonly zxid: number
  readonly history: History
  readonly store: NodeStore
  readonly sessions: SessionTable
}

/** The tree at one zxid. It is readable while a pin holds its history, or in a window until the next command. */
export class TreeView {
  readonly zxid: number
  readonly #state: ViewedState

  constructor(state: ViewedState) {
    this.zxid = state.zxid
    this.#state = state
  }

  /** @returns the znode at the view's zxid, valid until the next command; use `childNames` for its children */
  getNode(path: string): Znode | null {
    const now = this.#state.store.get(path)
    return now === null ? this.#state.history.nodeAt(path === '' ? '/' : path, this.zxid) : this.stateOf(now)
  }

  /**
   * Like `getNode`, without the lookup by path.
   *
   * @param node the current znode, or one that existed at the view's zxid
   */
  stateOf(node: Znode): Znode | null {
    return node.changedZxid <= this.zxid ? node : this.#state.history.nodeAt(node.path, this.zxid)
  }

  /** Names of the znode's children at the view's zxid, unordered; empty when the znode did not exist. */
  childNames(path: string): string[] {
    const { present, removed } = this.candidates(path)
    const there = present.filter((child) => this.stateOf(child) !== null).map((child) => nameOf(child.path))
    return [...there, ...removed.filter((name) => this.getNode(childPath(path, name)) !== null)]
  }

  /**
   * A cheap superset of the children at the view's zxid, for callers that read the state of each child anyway. The
   * arrays belong to the caller, so writes may continue during the iteration.
   *
   * @returns existing children, and the names of removed ones
   */
  candidates(path: string): { readonly present: readonly Znode[]; readonly removed: readonly string[] } {
    const { store, history } = this.#state
    const children = store.get(path)?.children ?? NO_CHILDREN
    const removed: string[] = []
    for (const name of history.removedNames(path)) if (!children.has(name)) removed.push(name)
    return { present: Array.from(children.values()), removed }
  }

  /** The sessions that were open at the view's zxid. Their lists of ephemerals show the current state. */
  openSessions(): Session[] {
    const { history, sessions } = this.#state
    const open = history.closedSessionsAt(this.zxid)
    for (const session of sessions) if (session.createdZxid <= this.zxid) open.push(session)
    return open
  }
}
