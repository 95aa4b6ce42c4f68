import { assert } from '../../base/kernel/assert.ts'
import type { CompactBytes } from '../../base/kernel/byte-string.ts'
import { AclTable, OPEN_ACL_LIST, READ_ACL_LIST, type AclList } from './access/acl-list.ts'
import type { History } from './snapshot/history.ts'
import { quotaPathOf } from './quota/quota-paths.ts'
import type { SessionTable } from './session-table.ts'
import { UndoLog } from './undo-log.ts'
import { nameOf, Znode } from './znode.ts'

export const CONFIG_PATH = '/zookeeper/config'

/** These znodes always exist and cannot be deleted. */
export const SPECIAL_PATHS: ReadonlySet<string> = new Set(['/', '/zookeeper', '/zookeeper/quota', CONFIG_PATH])

/**
 * The znodes by path, with derived data: the sessions' ephemerals, containers and TTL znodes for reaping, paths with a
 * quota, and counters. It applies changes so that pins keep their state and a failed multi can be undone. The
 * transactions decide which changes are allowed.
 *
 * Invariants: every znode except the root is a child of its parent, by name; `numChildren` equals the size of the
 * parent's map of children; the session of an ephemeral znode is open and lists it.
 */
export class NodeStore {
  readonly root: Znode
  readonly acls = new AclTable()
  readonly containerPaths = new Set<string>()
  readonly ttlPaths = new Set<string>()
  /** Paths with a quota, that is with a `zookeeper_limits` znode. */
  readonly quotaPaths = new Set<string>()
  readonly #nodes = new Map<string, Znode>()
  readonly #sessions: SessionTable
  readonly #history: History
  #undo: UndoLog | null = null
  #ephemeralCount = 0
  #quotaZnodeCount = 0
  #dataSizeBytes = 0

  /** @param root without children; `addSystemNodes` or a snapshot adds the rest */
  constructor(sessions: SessionTable, history: History, root: Znode) {
    this.#sessions = sessions
    this.#history = history
    this.root = root
    this.#nodes.set('/', root)
    this.#dataSizeBytes = root.path.length + root.dataLength
  }

  get size(): number {
    return this.#nodes.size
  }

  get ephemeralCount(): number {
    return this.#ephemeralCount
  }

  /** Whether any znode of a quota exists. Without quotas, a write makes only this check. */
  get hasQuotas(): boolean {
    return this.#quotaZnodeCount > 0
  }

  /** Total length of all paths and data, as in Apache's approximate_data_size. */
  get approximateDataSizeBytes(): number {
    return this.#dataSizeBytes
  }

  /** @param path `/` or the empty string for the root, as in Apache */
  get(path: string): Znode | null {
    return this.#nodes.get(path) ?? (path === '' ? this.root : null)
  }

  /** Call it before the change `zxid` modifies any field of `node`. */
  touch(node: Znode, zxid: number): void {
    if (node.changedZxid <= this.#history.newestPin) this.#history.keep(node, zxid)
    if (this.#undo !== null) this.#undo.changed(node)
    node.changedZxid = zxid
  }

  /** Call `touch` first. */
  replaceData(node: Znode, data: CompactBytes | null): void {
    this.#dataSizeBytes -= node.dataLength
    node.data = data
    this.#dataSizeBytes += node.dataLength
  }

  /** Adds a new znode to its parent. Call `touch` on the parent first, except when restoring. */
  link(node: Znode): void {
    const { path, parent } = node
    assert(parent !== null && !this.#nodes.has(path), 'a znode is added once and has a parent')
    this.#nodes.set(path, node)
    parent.children ??= new Map()
    parent.children.set(nameOf(path), node)
    parent.numChildren++
    this.#dataSizeBytes += path.length + node.dataLength
    this.#addToIndex(node)
    if (this.#undo !== null) this.#undo.linked(node)
  }

  /** Removes a znode without children, as part of the change `zxid`. Call `touch` on its parent first. */
  unlink(node: Znode, zxid: number): void {
    const { newestPin } = this.#history
    if (newestPin !== -1) {
      if (node.changedZxid <= newestPin) this.#history.keep(node, zxid)
      // A znode created by this same change was never visible.
      const wasThere = node.czxid <= newestPin && node.czxid < zxid
      if (wasThere && node.parent !== null) this.#history.keepRemovedName(node.parent.path, nameOf(node.path))
    }
    this.#remove(node)
    if (this.#undo !== null) this.#undo.unlinked(node)
  }

  /** Records changes until `commit` or `rollback`, so that they can be undone. */
  begin(): void {
    this.#undo = new UndoLog()
  }

  commit(): void {
    this.#undo = null
  }

  /** Restores the state at `begin`, except for the order of children. */
  rollback(): void {
    const undo = this.#undo
    assert(undo !== null, 'rollback follows begin')
    this.#undo = null
    for (let step = undo.pop(); step !== null; step = undo.pop()) {
      switch (step.kind) {
        case 'linked':
          this.#remove(step.node)
          break
        case 'unlinked':
          this.link(step.node)
          break
        case 'changed':
          this.#restore(step.node, step.before)
          break
      }
    }
  }

  #remove(node: Znode): void {
    const { path, parent } = node
    assert(
      parent !== null && parent.children !== null && node.numChildren === 0,
      'a removed znode has a parent and no children',
    )
    this.#nodes.delete(path)
    parent.children.delete(nameOf(path))
    parent.numChildren--
    this.#dataSizeBytes -= path.length + node.dataLength
    this.#removeFromIndex(node)
  }

  /**
   * `changedZxid` keeps the zxid of the undone change. A state stored for a pin ends there, and the restored state is
   * equal to it. `numChildren` is updated when children are added and removed.
   */
  #restore(node: Znode, before: Znode): void {
    this.replaceData(node, before.data)
    node.acl = before.acl
    node.mzxid = before.mzxid
    node.pzxid = before.pzxid
    node.mtime = before.mtime
    node.version = before.version
    node.childCreations = before.childCreations
    node.aversion = before.aversion
  }

  #addToIndex(node: Znode): void {
    const quota = quotaPathOf(node.path)
    if (quota !== null) {
      this.#quotaZnodeCount++
      if (quota.kind === 'limits') this.quotaPaths.add(quota.path)
    }
    switch (node.kind) {
      case 'persistent':
        return
      case 'ephemeral': {
        const session = this.#sessions.get(node.ownerHigh, node.ownerLow)
        assert(session !== null, 'the session of an ephemeral znode is open')
        session.ephemerals.add(node.path)
        this.#ephemeralCount++
        return
      }
      case 'container':
        this.containerPaths.add(node.path)
        return
      case 'ttl':
        this.ttlPaths.add(node.path)
        return
    }
  }

  #removeFromIndex(node: Znode): void {
    const quota = quotaPathOf(node.path)
    if (quota !== null) {
      this.#quotaZnodeCount--
      if (quota.kind === 'limits') this.quotaPaths.delete(quota.path)
    }
    switch (node.kind) {
      case 'persistent':
        return
      case 'ephemeral': {
        const session = this.#sessions.get(node.ownerHigh, node.ownerLow)
        assert(session !== null, 'the session of an ephemeral znode is open')
        session.ephemerals.delete(node.path)
        this.#ephemeralCount--
        return
      }
      case 'container':
        this.containerPaths.delete(node.path)
        return
      case 'ttl':
        this.ttlPaths.delete(node.path)
        return
    }
  }
}

export function newRoot(): Znode {
  return systemNode('/', null, OPEN_ACL_LIST)
}

/** Adds `/zookeeper` and its initial content. As in Apache, the config znode starts with ACL version -1. */
export function addSystemNodes(store: NodeStore): void {
  const zookeeper = systemNode('/zookeeper', store.root, OPEN_ACL_LIST)
  const config = systemNode(CONFIG_PATH, zookeeper, READ_ACL_LIST)
  config.aversion = -1
  store.link(zookeeper)
  store.link(systemNode('/zookeeper/quota', zookeeper, OPEN_ACL_LIST))
  store.link(config)
}

/** No client created it: zxid and time are 0, and the parent's counter does not include it. */
function systemNode(path: string, parent: Znode | null, acl: AclList): Znode {
  return new Znode({ path, parent, data: Buffer.alloc(0), acl, ownerHigh: 0, ownerLow: 0, zxid: 0, timeMs: 0 })
}
