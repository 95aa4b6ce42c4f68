import { WatcherType } from '../../../protocol/wire/remove-watches.ts'
import { WatchEventType } from '../../../protocol/wire/watch-event.ts'
import type { AclList } from '../access/acl-list.ts'
import { WatchIndex, type Watcher } from './watch-index.ts'

/**
 * The watches of this server's connections. They are not replicated.
 *
 * | kind                 | set by                    | removed when fired | fires when its path is
 *   |
 * |----------------------|---------------------------|--------------------|-----------------------------------------------|
 * | data                 | getData, exists           | yes                | created, deleted, data changed
 *   |
 * | child                | getChildren, getChildren2 | yes                | deleted, children changed
 *   |
 * | persistent           | addWatch mode 0           | no                 | all four
 *   |
 * | persistent recursive | addWatch mode 1           | no                 | created, deleted, data changed; also for
 * descendants |
 *
 * The kinds are independent: setting one does not affect the others. A watcher with several matching watches is
 * notified once per change. Source: DataTree, WatchManager (Apache ZooKeeper 3.10).
 */
export class WatchTable {
  readonly data = new WatchIndex()
  readonly child = new WatchIndex()
  readonly persistent = new WatchIndex()
  readonly recursive = new WatchIndex()
  /** Called for each change that had watchers, with its type and the number of notified watchers. */
  onFired: ((type: number, watcherCount: number) => void) | null = null
  readonly #notified = new Set<Watcher>()

  get count(): number {
    return this.data.count + this.child.count + this.persistent.count + this.recursive.count
  }

  /** Notifies all watchers of this change. */
  trigger(type: number, path: string, zxid: number, acl: AclList): void {
    const notified = this.#notified
    addAll(notified, type === WatchEventType.nodeChildrenChanged ? this.child.take(path) : this.data.take(path))
    if (type === WatchEventType.nodeDeleted) addAll(notified, this.child.take(path))
    addAll(notified, this.persistent.at(path))
    if (type !== WatchEventType.nodeChildrenChanged && this.recursive.count > 0) this.#addRecursive(notified, path)
    if (notified.size === 0) return
    this.onFired?.(type, notified.size)
    for (const watcher of notified) watcher.onWatchEvent(type, path, zxid, acl)
    notified.clear()
  }

  /**
   * @param type one of WatcherType
   * @returns whether the watcher has a watch of this type on the path
   */
  has(path: string, watcher: Watcher, type: number): boolean {
    return this.#indexes(type).some((index) => index.has(path, watcher))
  }

  /**
   * The watcher is not notified, because its client made the request.
   *
   * @param type one of WatcherType
   * @returns whether any watch existed
   */
  remove(path: string, watcher: Watcher, type: number): boolean {
    let hadAny = false
    for (const index of this.#indexes(type)) hadAny = index.remove(path, watcher) || hadAny
    return hadAny
  }

  /** Removes all watches of a closed connection. The cost is proportional to their number. */
  removeWatcher(watcher: Watcher): void {
    for (const index of this.#indexes(WatcherType.any)) index.removeWatcher(watcher)
  }

  #addRecursive(notified: Set<Watcher>, path: string): void {
    addAll(notified, this.recursive.at(path))
    for (let end = path.lastIndexOf('/'); end > 0; end = path.lastIndexOf('/', end - 1)) {
      addAll(notified, this.recursive.at(path.slice(0, end)))
    }
    if (path !== '/') addAll(notified, this.recursive.at('/'))
  }

  #indexes(type: number): readonly WatchIndex[] {
    switch (type) {
      case WatcherType.children:
        return [this.child]
      case WatcherType.data:
        return [this.data]
      case WatcherType.persistent:
        return [this.persistent]
      case WatcherType.persistentRecursive:
        return [this.recursive]
      case WatcherType.any:
        return [this.data, this.child, this.persistent, this.recursive]
      default:
        return []
    }
  }
}

function addAll(notified: Set<Watcher>, watchers: ReadonlySet<Watcher> | null): void {
  if (watchers !== null) for (const watcher of watchers) notified.add(watcher)
}
