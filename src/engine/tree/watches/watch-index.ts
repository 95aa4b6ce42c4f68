import type { AclList } from '../access/acl-list.ts'

/** Receives watch events; usually a connection. It must not change the tree during the call. */
export interface Watcher {
  /**
   * @param type one of WatchEventType, 1 to 4
   * @param zxid the change; -1 for events that a reconnecting client missed
   * @param acl ACL of the changed znode (for NodeChildrenChanged, of the parent). A server that hides events from
   *   clients without READ permission checks `permits(acl, Permission.read, …)`
   */
  onWatchEvent(type: number, path: string, zxid: number, acl: AclList): void
}

/** Watches of one kind: pairs of a path and a watcher, indexed by both. */
export class WatchIndex {
  readonly #watchers = new Map<string, Set<Watcher>>()
  readonly #paths = new Map<Watcher, Set<string>>()
  #count = 0

  /** Number of pairs. */
  get count(): number {
    return this.#count
  }

  has(path: string, watcher: Watcher): boolean {
    return this.#paths.get(watcher)?.has(path) ?? false
  }

  at(path: string): ReadonlySet<Watcher> | null {
    return this.#watchers.get(path) ?? null
  }

  pathsOf(watcher: Watcher): ReadonlySet<string> | null {
    return this.#paths.get(watcher) ?? null
  }

  /** No effect when the watch exists. */
  add(path: string, watcher: Watcher): void {
    let paths = this.#paths.get(watcher)
    if (paths === undefined) this.#paths.set(watcher, (paths = new Set()))
    if (paths.has(path)) return
    paths.add(path)
    const watchers = this.#watchers.get(path)
    if (watchers === undefined) this.#watchers.set(path, new Set([watcher]))
    else watchers.add(watcher)
    this.#count++
  }

  /** @returns whether the watch existed */
  remove(path: string, watcher: Watcher): boolean {
    const paths = this.#paths.get(watcher)
    if (paths === undefined || !paths.delete(path)) return false
    if (paths.size === 0) this.#paths.delete(watcher)
    this.#removeFromPath(path, watcher)
    return true
  }

  /** Removes all watches on a path. @returns their watchers */
  take(path: string): ReadonlySet<Watcher> | null {
    const watchers = this.#watchers.get(path)
    if (watchers === undefined) return null
    this.#watchers.delete(path)
    this.#count -= watchers.size
    for (const watcher of watchers) {
      const paths = this.#paths.get(watcher)
      paths?.delete(path)
      if (paths?.size === 0) this.#paths.delete(watcher)
    }
    return watchers
  }

  removeWatcher(watcher: Watcher): void {
    const paths = this.#paths.get(watcher)
    if (paths === undefined) return
    this.#paths.delete(watcher)
    for (const path of paths) this.#removeFromPath(path, watcher)
  }

  #removeFromPath(path: string, watcher: Watcher): void {
    const watchers = this.#watchers.get(path)
    if (watchers === undefined) return
    watchers.delete(watcher)
    if (watchers.size === 0) this.#watchers.delete(path)
    this.#count--
  }
}
