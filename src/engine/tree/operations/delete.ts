import { Permission } from '../../../protocol/wire/acl.ts'
import type { DeleteRequest } from '../../../protocol/wire/delete.ts'
import { WatchEventType } from '../../../protocol/wire/watch-event.ts'
import { WireError } from '../../../protocol/wire/wire-error.ts'
import { SPECIAL_PATHS } from '../node-store.ts'
import { permits } from '../access/permissions.ts'
import { updateQuotaUsage } from '../quota/quota.ts'
import type { Transaction } from '../transaction.ts'
import { versionMatches } from './version.ts'
import type { Znode } from '../znode.ts'

/** delete: requires DELETE permission on the parent. The znode's own ACL is not checked. */
export function deleteZnode(tx: Transaction, request: DeleteRequest): number {
  const { path } = request
  const slash = path.lastIndexOf('/')
  if (!isDeletable(path, slash)) return WireError.badArguments
  const parent = tx.store.get(path.slice(0, slash))
  if (parent === null) return WireError.noNode
  if (!permits(parent.acl, Permission.delete, tx.header)) return WireError.noAuth
  const node = tx.store.get(path)
  if (node === null) return WireError.noNode
  if (!versionMatches(request.version, node.version)) return WireError.badVersion
  if (node.numChildren > 0) return WireError.notEmpty
  removeZnode(tx, node)
  return WireError.ok
}

/**
 * deleteContainer, which the leader proposes for an unused container or an expired TTL znode. The znode may have
 * changed since the leader checked it, so all conditions are checked again. Any other kind of znode at the path stays
 * (Apache protects only ephemerals).
 */
export function reapZnode(tx: Transaction, path: string): number {
  if (!isDeletable(path, path.lastIndexOf('/'))) return WireError.badArguments
  const node = tx.store.get(path)
  if (node === null) return WireError.noNode
  if (node.numChildren > 0) return WireError.notEmpty
  const isOver = node.kind === 'container' || (node.kind === 'ttl' && tx.header.timeMs - node.mtime > node.ttlMs)
  if (!isOver) return WireError.badVersion
  removeZnode(tx, node)
  return WireError.ok
}

/** Removes a leaf from the tree and adds its events. The parent's count of creations stays; its pzxid changes. */
export function removeZnode(tx: Transaction, node: Znode): void {
  const { store, zxid } = tx
  const { parent } = node
  if (parent === null) return
  store.touch(parent, zxid)
  parent.pzxid = zxid
  store.unlink(node, zxid)
  if (store.hasQuotas) updateQuotaUsage(tx, node.path, { count: -1, bytes: -node.dataLength })
  tx.addEvent(WatchEventType.nodeDeleted, node.path, node.acl)
  tx.addEvent(WatchEventType.nodeChildrenChanged, parent.path, parent.acl)
  tx.mixNode(parent)
}

/** Apache's only checks here. No znode has a malformed path, so other errors appear as NONODE. */
function isDeletable(path: string, slash: number): boolean {
  return slash !== -1 && !path.includes('\0') && !SPECIAL_PATHS.has(path)
}
