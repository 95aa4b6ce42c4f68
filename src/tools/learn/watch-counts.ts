import { WatchEventType, type WatchEvent } from '../../protocol/wire/watch-event.ts'

/** The notifications of one write arrive within this time. */
const TOGETHER_MS = 1_000
/** Changes whose notified clients are remembered. */
const CHANGES_MAX = 10_000

export type WatchTotals = Readonly<Record<'ofValues' | 'ofLists', Totals>>

interface Totals {
  /** Writes that notified at least one client. */
  readonly writes: number
  readonly notifications: number
}

interface Change {
  readonly sinceMs: number
  readonly notified: Set<object>
}

/** Counts notifications of clients, and the writes that caused them. */
export class WatchCounts implements WatchTotals {
  readonly ofValues = { writes: 0, notifications: 0 }
  readonly ofLists = { writes: 0, notifications: 0 }
  readonly #changes = new Map<string, Change>()

  /** @param client identifies the connection. One write notifies it once, so a second notification is from another write */
  add(client: object, { type, path }: WatchEvent, nowMs: number): void {
    // Other types report the end of a watch.
    if (type < WatchEventType.nodeCreated || type > WatchEventType.nodeChildrenChanged) return
    const totals = type === WatchEventType.nodeChildrenChanged ? this.ofLists : this.ofValues
    totals.notifications++
    const key = `${type} ${path}`
    const latest = this.#changes.get(key)
    if (latest !== undefined && nowMs - latest.sinceMs < TOGETHER_MS && !latest.notified.has(client)) {
      latest.notified.add(client)
      return
    }
    totals.writes++
    if (this.#changes.size >= CHANGES_MAX) this.#changes.clear()
    this.#changes.set(key, { sinceMs: nowMs, notified: new Set([client]) })
  }
}
