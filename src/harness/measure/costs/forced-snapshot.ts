/** At an ordinary rate, a trial would end long before the next snapshot. So it forces one, under load. */
import { setTimeout as sleep } from 'node:timers/promises'
import { untilAborted } from '../../../base/io/until-aborted.ts'
import type { ServerControl } from '../../ensemble/ensemble.ts'
import type { RecordedPhase } from '../../load/generator-message.ts'
import { machineMs } from '../../load/machine-clock.ts'
import type { GeneratorPool, PoolPhase } from '../generators/generator-pool.ts'
import { latencyWhere, type RecordedSnapshot, type Recording } from './cycle-of.ts'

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
export const LEAD_MS = 300

interface SnapshotLoad {
  /** Sends the load for so long. Null: the servers are idle. */
  readonly run: ((durationMs: number) => Promise<void>) | null
  /** The length of the first step, and of each further one. */
  readonly firstMs: number
  readonly laterMs: number
  /** The load goes on for this time after the snapshot. */
  readonly tailMs: number
  /** The file goes to the disk after the spike, and not when the system chooses. */
  readonly flushes: boolean
}

/** Has a server write a snapshot, and keeps up the load until it is complete. */
export async function snapshotUnderLoad(
  control: ServerControl,
  server: number,
  { run, firstMs, laterMs, tailMs, flushes }: SnapshotLoad,
  signal: AbortSignal,
): Promise<RecordedSnapshot> {
  let loadEndMs = Infinity
  const write = async (): Promise<RecordedSnapshot> => {
    await sleep(LEAD_MS)
    const durationMs = await untilAborted(control.probe(server, 'snapshot'), signal)
    if (durationMs === null) throw signal.reason
    const writtenMs = machineMs()
    if (flushes) await sleep(tailMs).then(() => control.flushSnapshots(server))
    return { server, startMs: writtenMs - durationMs, durationMs, flushMs: machineMs() - writtenMs }
  }
  const keepLoading = async (): Promise<void> => {
    if (run === null) return
    await run(firstMs)
    while (machineMs() < loadEndMs && !signal.aborted) await run(Math.min(laterMs, loadEndMs - machineMs()))
  }
  const [snapshot] = await Promise.all([write().finally(() => (loadEndMs = machineMs() + tailMs)), keepLoading()])
  return snapshot
}

/** @param under null: the servers are idle, so the snapshot is faster and has no latency */
export async function forceSnapshot(
  control: ServerControl,
  server: number,
  under: { readonly pool: GeneratorPool; readonly phase: Omit<PoolPhase, 'durationMs'> } | null,
  signal: AbortSignal,
): Promise<ForcedSnapshot> {
  const recorded: RecordedPhase[] = []
  const run: SnapshotLoad['run'] =
    under && (async (durationMs) => void recorded.push(...(await under.pool.run({ ...under.phase, durationMs }))))
  const load = { run, firstMs: STEP_MS, laterMs: STEP_MS, tailMs: 0, flushes: false }
  const { startMs, durationMs } = await snapshotUnderLoad(control, server, load, signal)
  const { snapshots } = await control.footprint(server)
  const sizeBytes = forcedSize(snapshots, machineMs() - startMs)
  return { sizeBytes, durationMs, latencyUs: latencyBetween(recorded, startMs, startMs + durationMs) }
}

/**
 * The server can have begun a snapshot of its own, which is then the newest file but not complete.
 *
 * @param sinceMs the time since the forced snapshot began
 */
export function forcedSize(snapshots: readonly { bytes: number; ageMs: number }[], sinceMs: number): number | null {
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
