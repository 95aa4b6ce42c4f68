import type { ByteReader } from '../../base/kernel/bytes.ts'

/**
 * WatcherEvent: notifies a client that a watch fired. The server sends it after a ReplyHeader with xid -1.
 *
 *   type: int · state: int · path: ustring
 *
 * Source: zookeeper.jute, WatcherEvent; Watcher.Event (Apache ZooKeeper 3.9).
 */
export interface WatchEvent {
  /** One of WatchEventType. */
  readonly type: number
  /** One of KeeperState; always `syncConnected` on the wire. */
  readonly state: number
  readonly path: string
}

/** Clients create the types below 1 and above 4 themselves; servers never send them. */
export const WatchEventType = {
  none: -1,
  nodeCreated: 1,
  nodeDeleted: 2,
  nodeDataChanged: 3,
  nodeChildrenChanged: 4,
  dataWatchRemoved: 5,
  childWatchRemoved: 6,
  persistentWatchRemoved: 7,
} as const

export const KeeperState = {
  expired: -112,
  disconnected: 0,
  syncConnected: 3,
  authFailed: 4,
  connectedReadOnly: 5,
  saslAuthenticated: 6,
  closed: 7,
} as const

export function readWatchEvent(from: ByteReader): WatchEvent {
  return { type: from.int32('event.type'), state: from.int32('event.state'), path: from.string('event.path') }
}
