import type { MachineUse } from './agent/agent-message.ts'
import type { HostUse } from '../measure/result/bench-result.ts'
import type { HostUseWatch } from '../measure/run/run-hosts.ts'
import type { AgentConnection } from './agent-connection.ts'

interface Sum {
  idleMs: number
  totalMs: number
  memoryUsedBytes: number | null
}

/** Measures the load of whole hosts, because other programs can take CPU time from the servers. */
export class UseWatch implements HostUseWatch {
  readonly #agents: readonly AgentConnection[]
  readonly #sums: readonly Sum[]
  #atStart: readonly (MachineUse | null)[] = []

  constructor(agents: readonly AgentConnection[]) {
    this.#agents = agents
    this.#sums = agents.map(() => ({ idleMs: 0, totalMs: 0, memoryUsedBytes: null }))
  }

  async begin(): Promise<void> {
    this.#atStart = await this.#read()
  }

  async end(): Promise<void> {
    for (const [index, now] of (await this.#read()).entries()) {
      const sum = this.#sums[index]
      const before = this.#atStart[index] ?? null
      if (sum === undefined) continue
      sum.memoryUsedBytes = now?.memoryUsedBytes ?? null
      if (now === null || before === null) continue
      sum.idleMs += now.idleMs - before.idleMs
      sum.totalMs += now.totalMs - before.totalMs
    }
  }

  results(): readonly HostUse[] {
    return this.#agents.map(({ host, error }, index) => {
      const { idleMs = 0, totalMs = 0, memoryUsedBytes = null } = this.#sums[index] ?? {}
      const isKnown = error === null && totalMs > 0
      return {
        name: host,
        cpuShare: isKnown ? Math.min(1, 1 - idleMs / totalMs) : null,
        memoryUsedBytes: isKnown ? memoryUsedBytes : null,
      }
    })
  }

  #read(): Promise<readonly (MachineUse | null)[]> {
    return Promise.all(this.#agents.map((agent) => agent.call('machineUse').catch(() => null)))
  }
}
