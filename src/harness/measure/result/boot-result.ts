/** The result of one ensemble, from its phases and the counters of its servers. */
import type { Ensemble, ServerCounters } from '../../ensemble/ensemble.ts'
import { serverFigures, numberOf } from '../../ensemble/server-figures.ts'
import type { BootResult } from './bench-result.ts'
import { machineOffsetMs } from '../../load/machine-clock.ts'
import type { HostUseWatch } from '../run/run-hosts.ts'
import type { ServerCosts } from '../run/server-costs.ts'
import type { BootRun } from '../run/boot-run.ts'

/**
 * @param times `startMs`: start of the load by `performance.now()`, the zero of all times in the result; `counters`: of the servers after
 *   the last phase
 */
export async function bootResultOf(
  ensemble: Ensemble,
  costs: ServerCosts,
  run: BootRun,
  {
    startMs: zeroMs,
    counters,
    hostUse,
  }: { readonly startMs: number; readonly counters: ServerCounters; readonly hostUse: HostUseWatch | null },
): Promise<BootResult> {
  const { phases, operations, countersBefore, warmup } = run
  const ownMs = (atMs: number): number => atMs - zeroMs - run.awayMs(zeroMs, atMs)
  const servers = await ensemble.servers()
  return {
    engine: ensemble.kind,
    software: ensemble.software,
    bootMs: ensemble.bootMs,
    failover: null,
    ...(warmup === null ? {} : { warmup }),
    ...(hostUse === null ? {} : { hosts: hostUse.results() }),
    servers: servers.map(({ id, pid, role, clientPort, machine }) => {
      const { cpuSeconds, bytesWritten, memoryBytes } = costs.costOf(id, pid)
      const now = counters.get(id) ?? null
      const before = countersBefore?.get(id) ?? null
      const figures = now === null || before === null ? null : serverFigures(now, before)
      const each = (total: number | null): number | null =>
        total === null || operations === 0 ? null : total / operations
      return {
        id,
        ...(machine === undefined ? {} : { host: machine }),
        pid,
        role,
        clientPort,
        cpuSeconds,
        cpuUsPerOperation: each(cpuSeconds === null ? null : cpuSeconds * 1e6),
        memoryBytes,
        bytesWritten,
        bytesWrittenPerOperation: each(bytesWritten),
        syncsPerOperation: each(figures?.syncs ?? null),
        figures,
      }
    }),
    znodes: znodesOf(countersBefore, counters),
    phases: phases.map((phase) => ({ ...phase, startMs: ownMs(phase.startMs - machineOffsetMs()) })),
    events: (await ensemble.events())
      .map(({ atMs, durationMs, ...event }) => ({
        ...event,
        atMs: ownMs(atMs),
        durationMs: durationMs && durationMs - run.awayMs(atMs, atMs + durationMs),
      }))
      .filter(({ atMs, durationMs }) => atMs + (durationMs ?? 0) >= 0),
  }
}

/** From the server with the highest count, because the others may lag behind. */
function znodesOf(before: ServerCounters | null, after: ServerCounters): BootResult['znodes'] {
  const most = (counters: ServerCounters | null): number =>
    Math.max(
      ...[...(counters?.values() ?? [])].map((each) => (each === null ? null : numberOf(each, 'znode_count')) ?? -1),
      -1,
    )
  const first = most(before)
  const last = most(after)
  return first < 0 || last < 0 ? null : { before: first, after: last }
}
