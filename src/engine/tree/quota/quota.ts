/**
 * Quotas. A path has a quota when `/zookeeper/quota<path>/zookeeper_limits` exists. `zookeeper_stats` next to it
 * contains the usage, which clients can read. Clients create both like any znode. The server updates the usage in
 * place, without a new version, zxid or watch event. A write counts only towards the quota of its path or, without one,
 * of the nearest ancestor.
 *
 * | limit                          | a create or setData that exceeds it                                          |
 * |--------------------------------|------------------------------------------------------------------------------|
 * | count, bytes                   | succeeds and is reported (`Transaction.quotaExcess`)                         |
 * | countHardLimit, byteHardLimit  | is rejected if its command has quotas enforced; otherwise succeeds, reported |
 *
 * The usage is part of the replicated state: it is in every snapshot and equal on every replica. It is recomputed when
 * a client writes one of the two znodes. Apache counts again at each restart instead, and its servers may reach
 * different numbers.
 *
 * Source: DataTree, Quotas, ZooKeeperServer.checkQuota (Apache ZooKeeper 3.8).
 */
import type { NodeStore } from '../node-store.ts'
import type { QuotaExcess } from './quota-excess.ts'
import { QUOTA_LIMITS, QUOTA_PATH, QUOTA_STATS, quotaPathOf } from './quota-paths.ts'
import { readQuotaText, writeUsageText } from './quota-text.ts'
import type { Transaction } from '../transaction.ts'
import { childPath, type Znode } from '../znode.ts'

/** The change in usage caused by a write; negative when it decreases. */
interface QuotaChange {
  readonly count: number
  readonly bytes: number
}

/**
 * Whether a quota rejects the write. Call it only if the tree `hasQuotas`.
 *
 * @param path of the znode to create or set
 */
export function isRejectedByQuota(tx: Transaction, path: string, change: QuotaChange): boolean {
  const quota = quotaAbove(tx.store, path)
  const stats = quota === null ? null : tx.store.get(QUOTA_PATH + quota + QUOTA_STATS)
  const limits = quota === null ? null : tx.store.get(QUOTA_PATH + quota + QUOTA_LIMITS)
  if (quota === null || stats === null || limits === null) return false
  const limit = readQuotaText(limits.dataBytes)
  const used = readQuotaText(stats.dataBytes)
  const isEnforced = tx.header.hasEnforcedQuotas
  const isOver = (what: QuotaExcess['what'], isHard: boolean, limitValue: number): boolean => {
    const usage = used[what] + change[what]
    if (change[what] === 0 || limitValue <= -1 || usage <= limitValue) return false
    const isRefused = isHard && isEnforced
    tx.quotaExcess = { path: quota, what, isHard, isRefused, usage, limit: limitValue }
    return isRefused
  }
  // Check the limits that only report first, so that a rejection overwrites their report.
  isOver('bytes', false, limit.bytes)
  isOver('count', false, limit.count)
  return isOver('count', true, limit.countHardLimit) || isOver('bytes', true, limit.byteHardLimit)
}

/**
 * Adds a finished change to the usage. Call it only if the tree `hasQuotas`.
 *
 * @param path of the znode that was created, set or deleted
 */
export function updateQuotaUsage(tx: Transaction, path: string, change: QuotaChange): void {
  const written = quotaPathOf(path)
  if (written !== null) {
    if (change.count >= 0) recomputeUsage(tx, written.path)
    return
  }
  const quota = quotaAbove(tx.store, path)
  const stats = quota === null ? null : tx.store.get(QUOTA_PATH + quota + QUOTA_STATS)
  if (stats === null) return
  const used = readQuotaText(stats.dataBytes)
  writeUsage(tx, stats, { count: used.count + change.count, bytes: used.bytes + change.bytes })
}

/** A client wrote the limits or the usage, so the usage is recomputed. */
function recomputeUsage(tx: Transaction, path: string): void {
  const stats = tx.store.get(QUOTA_PATH + path + QUOTA_STATS)
  if (stats !== null) writeUsage(tx, stats, usageBelow(tx.store, path))
}

function writeUsage(tx: Transaction, stats: Znode, usage: QuotaChange): void {
  tx.store.touch(stats, tx.zxid)
  tx.store.replaceData(stats, writeUsageText(usage))
  tx.mixNumber(usage.count)
  tx.mixNumber(usage.bytes)
}

/** The nearest path with a quota: `path` itself or an ancestor. */
function quotaAbove(store: NodeStore, path: string): string | null {
  for (let end = path.length; end > 0; end = path.lastIndexOf('/', end - 1)) {
    const prefix = path.slice(0, end)
    if (store.quotaPaths.has(prefix)) return prefix
  }
  return null
}

/**
 * Usage of the whole subtree, including parts with quotas of their own. Uses its own stack, because a tree may be
 * deeper than the call stack.
 */
function usageBelow(store: NodeStore, path: string): QuotaChange {
  const top = store.get(path)
  const waiting: Znode[] = top === null ? [] : [top]
  let count = 0
  let bytes = 0
  for (let node = waiting.pop(); node !== undefined; node = waiting.pop()) {
    count++
    bytes += node.dataLength
    for (const name of node.children?.keys() ?? []) {
      const child = store.get(childPath(node.path, name))
      if (child !== null) waiting.push(child)
    }
  }
  return { count, bytes }
}
