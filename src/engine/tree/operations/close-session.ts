import { WireError } from '../../../protocol/wire/wire-error.ts'
import { removeZnode } from './delete.ts'
import type { Transaction } from '../transaction.ts'

/**
 * closeSession: deletes the session and all its ephemeral znodes in one transaction. Requested by the client, or by the
 * leader when the session expires.
 */
export function closeSession(tx: Transaction): number {
  const { session, store } = tx
  if (session === null) return WireError.sessionExpired
  // Sorted, because a replica that loaded a snapshot may hold the set in another order.
  for (const path of [...session.ephemerals].sort()) {
    const node = store.get(path)
    if (node !== null) removeZnode(tx, node)
  }
  tx.sessions.remove(session, tx.zxid)
  return WireError.ok
}
