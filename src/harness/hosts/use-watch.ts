import type { MachineUse } from './agent/agent-message.ts'
import type { HostUseWatch } from '../measure/run/run-hosts.ts'
import type { AgentConnection } from './agent-connection.ts'

/** Measures the load of whole hosts, because other programs can take CPU time from the servers. */
export function watchHostUse(agents: readonly AgentConnection[]): HostUseWatch {
  const sums = agents.map((agent) => ({ agent, idleMs: 0, totalMs: 0, memoryUsedBytes: null as number | null }))
  const read = (): Promise<readonly (MachineUse | null)[]> =>
    Promise.all(agents.map((agent) => agent.call('machineUse').catch(() => null)))
  let atStart: readonly (MachineUse | null)[] = []
  return {
    async begin() {
      atStart = await read()
    },
    async end() {
      const atEnd = await read()
      for (const [index, sum] of sums.entries()) {
        const before = atStart[index]
        const now = atEnd[index]
        sum.memoryUsedBytes = now?.memoryUsedBytes ?? null
        if (!now || !before) continue
        sum.idleMs += now.idleMs - before.idleMs
        sum.totalMs += now.totalMs - before.totalMs
      }
    },
    results: () =>
      sums.map(({ agent: { host: name, error }, idleMs, totalMs, memoryUsedBytes }) =>
        error === null && totalMs > 0
          ? { name, cpuShare: Math.min(1, 1 - idleMs / totalMs), memoryUsedBytes }
          : { name, cpuShare: null, memoryUsedBytes: null },
      ),
  }
}
