import { cpuLimitOf } from '../../config/deployment/cpu-limit.ts'
import type { Deployment } from '../../config/deployment/deployment.ts'
import { ownView, type ServerView } from '../../config/deployment/server-view.ts'
import type { DelayingValues, ExplainedLatency, PlacedValue } from '../../config/production/latency/cause.ts'
import { explainLatency } from '../../config/production/latency/explain-latency.ts'
import type { Observed } from '../../config/production/production.ts'
import { snapshotLimitsIn, transactionBytesIn } from '../../advice/sizing/demand.ts'
import { provisionOf } from '../../advice/sizing/provision-of.ts'
import { withValues } from '../../advice/sizing/provision.ts'
import { fullLogTransactions } from '../../advice/sizing/snapshot-model.ts'

/** Names the causes, with their lines in the user's files. @returns null if no input has counted requests */
export function explainedLatency(
  production: Observed | null,
  deployments: readonly Deployment[],
  shownPath: (path: string) => string = (path) => path,
): ExplainedLatency | null {
  if (production?.latency === undefined) return null
  const values = delayingValues(deployments, shownPath)
  if (values.snapCount === null) return explainLatency(production.latency, values, production)
  const provision = withValues(provisionOf(deployments[0] ?? null, production), { snapCount: values.snapCount.value })
  const writesPerSnapshot = fullLogTransactions(transactionBytesIn(production), snapshotLimitsIn(provision))
  return explainLatency(production.latency, { ...values, writesPerSnapshot }, production)
}

function delayingValues(deployments: readonly Deployment[], shownPath: (path: string) => string): DelayingValues {
  const servers = deployments.flatMap((deployment) => deployment.servers)
  const views = servers.map(ownView)
  const placed = (key: string): PlacedValue | null => {
    const [first] = views.flatMap((view) => placedIn(view, key) ?? [])
    return first === undefined ? null : { ...first, file: shownPath(first.file) }
  }
  const [limit] = servers.flatMap((server) => cpuLimitOf(server) ?? []).sort((one, other) => one.cores - other.cores)
  return {
    flushDelay: placed('flushDelay'),
    maxBatchSize: placed('maxBatchSize'),
    maxRequests: placed('request_throttle_max_requests'),
    snapCount: placed('snapCount'),
    cpuLimit:
      limit === undefined
        ? null
        : { key: 'container.cores', value: limit.cores, file: shownPath(limit.file), line: null },
  }
}

function placedIn(view: ServerView, key: string): PlacedValue | null {
  const setting = view.setting(key)
  const value = view.number(key) ?? 0
  if (setting.kind !== 'known' || value <= 0) return null
  const { kind, file, line } = setting.source
  return { key, value, file, line: kind === 'running server' ? null : line }
}
