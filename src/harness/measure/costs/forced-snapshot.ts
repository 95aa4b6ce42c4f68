/** At an ordinary rate, a trial would end long before the next snapshot. So it forces one, under load. */
import { setTimeout as sleep } from 'node:timers/promises'
import { untilAborted } from '../../../base/io/until-aborted.ts'
import type { ServerControl, ServerFootprint } from '../../ensemble/ensemble.ts'
import type { RecordedPhase } from '../../load/generator-message.ts'
import { machineMs } from '../../load/machine-clock.ts'
import type { GeneratorPool, PoolPhase } from '../generators/generator-pool.ts'
import { latencyWhere, type Recording } from './cycle-latency.ts'

export interface ForcedSnapshot {
  /** Null: the server has no snapshot file afterwards. */
  readonly sizeBytes: number | null
  readonly durationMs: number
  /** p99 of the requests in that time, or the maximum of fewer than 100; null: none was answered. */
  readonly latencyUs: number | null
}

/** The load runs in steps until the snapshot is complete. A step of this length has intervals of 50 ms. */
const STEP_MS = 1_500
/** The load is flowing by then. */
const LEAD_MS = 300

/** @param under null: the servers are idle, so the snapshot is faster and has no latency */
export async function forceSnapshot(
  control: ServerControl,
  server: number,
  under: { readonly pool: GeneratorPool; readonly phase: Omit<PoolPhase, 'durationMs'> } | null,
  signal: AbortSignal,
): Promise<ForcedSnapshot> {
  const recorded: RecordedPhase[] = []
  let isWritten = false
  const load = async (): Promise<void> => {
    if (under === null) return
    while (!isWritten && !signal.aborted)
      recorded.push(...(await under.pool.run({ ...under.phase, durationMs: STEP_MS })))
  }
  const write = async (): Promise<{ durationMs: number; endMs: number }> => {
    await sleep(LEAD_MS)
    const durationMs = await untilAborted(control.probe(server, 'snapshot'), signal).finally(() => (isWritten = true))
    if (durationMs === null) throw signal.reason
    return { durationMs, endMs: machineMs() }
  }
  const [{ durationMs, endMs }] = await Promise.all([write(), load()])
  const { snapshots } = await control.footprint(server)
  const sizeBytes = forcedSize(snapshots, machineMs() - (endMs - durationMs))
  return { sizeBytes, durationMs, latencyUs: latencyBetween(recorded, endMs - durationMs, endMs) }
}

/**
 * The server can have begun a snapshot of its own, which is then the newest file but not complete.
 *
 * @param sinceMs the time since the forced snapshot began
 */
export function forcedSize(snapshots: ServerFootprint['snapshots'], sinceMs: number): number | null {
  const recent = snapshots.filter(({ ageMs }, at) => at === 0 || ageMs <= sinceMs)
  return recent.length === 0 ? null : Math.max(...recent.map(({ bytes }) => bytes))
}

/** An interval has the replies that arrived in it, so the one after the end has the requests that waited until then. */
export function latencyBetween(recorded: Recording, fromMs: number, toMs: number): number | null {
  const intervalMs = recorded[0]?.intervalMs ?? 0
  const isWithin = (atMs: number): boolean =>
    atMs + intervalMs / 2 >= fromMs && atMs - intervalMs / 2 <= toMs + intervalMs
  return latencyWhere(recorded, isWithin).nearestRankUs(990)
}
