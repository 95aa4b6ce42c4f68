/** A transaction log on the disk of the snapshots. No trial shows whether that matters, because it depends on the user's disks. */
import type { DeployedServer } from '../../../../config/deployment/deployment.ts'
import type { LintFinding } from '../../../../advice/lint/lint-rule.ts'
import type { Facts } from '../../../../config/production/production.ts'
import { SLOW_SYNC_MS } from '../../../../config/signals/signal.ts'
import { ownView } from '../../../../config/deployment/server-view.ts'

export interface SharedLog {
  /** The folder of the log; null if its path is unknown, or is a path inside a container. */
  readonly folder: string | null
  /** True if the server runs on this machine, so that a command can use the path. */
  readonly isHere: boolean
}

/** A single sync of this length can be a stall behind a snapshot. */
const STALL_MS = 100

/**
 * @param findings those of the recommended files
 * @returns null if the log has its own folder, if the servers do not sync it, or if production's syncs are known to be fast
 */
export function sharedLogOf(
  findings: readonly LintFinding[],
  server: DeployedServer | null,
  production: Facts,
): SharedLog | null {
  if (server === null || !findings.some(({ rule }) => rule === 'log-dir-shared') || hasFastSyncs(production))
    return null
  const view = ownView(server)
  if (view.written('forceSync') === 'no') return null
  const path = view.written('dataLogDir') ?? view.written('dataDir') ?? ''
  const isPlain = server.container === undefined && /^[\w./-]+$/.test(path)
  return { folder: isPlain ? path : null, isHere: isPlain && Boolean(server.host?.dataDir) }
}

/** A median alone hides the syncs that wait behind a snapshot. */
function hasFastSyncs({ syncP99Ms, longestSyncMs }: Facts): boolean {
  if (longestSyncMs !== undefined && longestSyncMs.value >= STALL_MS) return false
  return ((syncP99Ms ?? longestSyncMs)?.value ?? Infinity) < SLOW_SYNC_MS
}
