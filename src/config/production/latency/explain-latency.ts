/** Ranks the causes by their share of a request's time. The rules are listed in docs/reference/doctor.md. */
import type { Facts } from '../production.ts'
import type { DelayingValues, ExplainedLatency, LatencyCause, TailEvent } from './cause.ts'
import type { ObservedLatency } from './observed-latency.ts'
import { sceneOf, sumOf, type Scene } from './scene.ts'
import { SPREAD_RULES } from './spread-causes.ts'
import { stageCauses } from './stage-causes.ts'

export const NO_VALUES: DelayingValues = { flushDelay: null, maxBatchSize: null, maxRequests: null, cpuLimit: null }
const SHARE_MIN = 0.15
const TAIL = [
  { kind: 'pause', fact: 'longestPauseMs', leastMs: 100 },
  { kind: 'sync', fact: 'longestSyncMs', leastMs: 100 },
  // A snapshot runs beside the requests, and only competes with them.
  { kind: 'snapshot', fact: 'longestSnapshotMs', leastMs: 2_000 },
] as const

export function explainLatency(latency: ObservedLatency, values: DelayingValues, facts: Facts): ExplainedLatency {
  const { slowest } = latency
  return {
    ...latency,
    causes: causesOf(latency, values),
    // The logs are of another time.
    slowestCauses: slowest === null ? [] : causesOf({ ...latency, ...slowest, pauses: [], debugLogs: [] }, values),
    tail: tailOf(facts),
  }
}

/** The causes in the disk and the network that reach their share only when the larger ones are gone. */
export function furtherCauses(latency: ExplainedLatency): readonly LatencyCause[] {
  const { causes } = latency
  const scene = sceneOf(latency, NO_VALUES)
  if (scene === null || causes.some(({ stage }) => stage === null)) return []
  const leftMs = scene.time.meanMs - sumOf(causes, ({ ms }) => ms)
  return stageCauses(scene).filter(
    ({ kind, ms }) => ms >= SHARE_MIN * leftMs && !causes.some((cause) => cause.kind === kind),
  )
}

function causesOf(latency: ObservedLatency, values: DelayingValues): readonly LatencyCause[] {
  const scene = sceneOf(latency, values)
  if (scene === null) return []
  const causes = [...stageCauses(scene)]
  for (const rule of SPREAD_RULES) {
    const cause = rule(scene, openMs(scene, causes))
    if (cause !== null) causes.push(cause)
  }
  // Most requests wait for a pause in the socket, where no counter sees them.
  return causes
    .filter(({ kind, ms }) => kind === 'gc-pauses' || ms >= SHARE_MIN * scene.time.meanMs)
    .sort((one, other) => other.ms - one.ms)
}

/** A usual sync is no cause, and no other cause explains it. */
function openMs({ time, stallMs }: Scene, causes: readonly LatencyCause[]): number {
  const syncMs = causes.some(({ kind }) => kind === 'slow-disk') ? 0 : Math.max(0, (time.stagesMs?.sync ?? 0) - stallMs)
  const ms = time.meanMs - syncMs - sumOf(causes, (cause) => cause.ms)
  return ms < 0.001 ? 0 : ms
}

function tailOf(facts: Facts): readonly TailEvent[] {
  return TAIL.flatMap(({ kind, fact, leastMs }) => {
    const { value = 0, source = '', basis } = facts[fact] ?? {}
    return basis === 'measured' && value >= leastMs ? [{ kind, longestMs: value, file: source }] : []
  })
}
