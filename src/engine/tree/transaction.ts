import type { AclList } from './access/acl-list.ts'
import type { CommandHeader } from './command.ts'
import type { NodeStore } from './node-store.ts'
import type { QuotaExcess } from './quota/quota-excess.ts'
import type { Session } from './session.ts'
import type { SessionTable } from './session-table.ts'
import { mixInt, mixZnode } from './state-hash.ts'
import type { WatchTable } from './watches/watch-table.ts'
import type { Znode } from './znode.ts'

interface PendingEvent {
  readonly type: number
  readonly path: string
  readonly acl: AclList
}

/**
 * The context in which operations apply one command: the state, the command's header and fields for results. One object
 * serves all commands of a tree.
 *
 * An operation is a function that makes all checks before any change and returns a WireError. Unless the result is
 * `ok`, it has changed nothing. Only multi, which runs several operations, must undo changes.
 */
export class Transaction {
  readonly store: NodeStore
  readonly sessions: SessionTable
  readonly header: CommandHeader
  zxid = 0
  /** The session of the command; null when it is closed or unknown. */
  session: Session | null = null
  /** Results for the outcome: the created path, and the znode that was created or changed. */
  path = ''
  node: Znode | null = null
  /** A quota that the command exceeds, whether or not it is rejected; null for nearly all commands. */
  quotaExcess: QuotaExcess | null = null
  /** The tree's rolling hash. Operations add their results to it. */
  hash = 0
  readonly #watches: WatchTable
  readonly #events: PendingEvent[] = []

  constructor(store: NodeStore, sessions: SessionTable, watches: WatchTable, header: CommandHeader) {
    this.store = store
    this.sessions = sessions
    this.header = header
    this.#watches = watches
  }

  begin(zxid: number): void {
    this.zxid = zxid
    this.session = this.sessions.get(this.header.sessionHigh, this.header.sessionLow)
    this.path = ''
    this.node = null
    this.quotaExcess = null
  }

  /** Adds an event for `fireEvents`. Events fire in order. */
  addEvent(type: number, path: string, acl: AclList): void {
    if (this.#watches.count > 0) this.#events.push({ type, path, acl })
  }

  clearEvents(): void {
    this.#events.length = 0
  }

  /** Notifies the watchers. Call it once the whole command has succeeded. */
  fireEvents(): void {
    if (this.#events.length === 0) return
    for (const { type, path, acl } of this.#events) this.#watches.trigger(type, path, this.zxid, acl)
    this.#events.length = 0
  }

  mixNode(node: Znode): void {
    this.hash = mixZnode(this.hash, node)
  }

  mixNumber(value: number): void {
    this.hash = mixInt(this.hash, value)
  }
}
