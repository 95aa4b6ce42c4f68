import type { Ensemble, ServerUse } from '../../ensemble/ensemble.ts'
import type { ProcessTotals } from '../../../base/io/process-totals.ts'
import { measuredCost, missingCost, type CostResult } from '../costs/cost-metrics.ts'
import { warmCpuSeconds } from './phase-use.ts'

/** Resources that one server used during the measured phases. */
interface ServerCost extends ProcessTotals {
  /** Resident memory at the end of the last phase. */
  readonly memoryBytes: number | null
}

interface Sum extends ServerCost {
  readonly pid: number
}

const NOTHING_KNOWN: ServerCost = { cpuSeconds: null, bytesWritten: null, memoryBytes: null }

/** CPU time, memory and written bytes of each server during the measured phases. */
export class ServerCosts {
  readonly #ensemble: Pick<Ensemble, 'usage'>
  readonly #sums = new Map<number, Sum>()
  #atStart: ReadonlyMap<number, ServerUse> = new Map()
  #warmCpuSeconds = 0

  constructor(ensemble: Pick<Ensemble, 'usage'>) {
    this.#ensemble = ensemble
  }

  async begin(): Promise<void> {
    this.#atStart = await this.#ensemble.usage()
  }

  async end(): Promise<void> {
    const atEnd = await this.#ensemble.usage()
    this.#warmCpuSeconds += atEnd.size === this.#atStart.size ? warmCpuSeconds(this.#atStart, atEnd) : NaN
    for (const [id, now] of atEnd) {
      const before = this.#atStart.get(id)
      const sum = this.#sums.get(id) ?? { pid: now.pid, cpuSeconds: 0, bytesWritten: 0 }
      // The totals of another process say nothing about the whole time.
      const isSame = before?.pid === now.pid && sum.pid === now.pid
      this.#sums.set(id, {
        pid: sum.pid,
        cpuSeconds: isSame ? grown(sum.cpuSeconds, now.cpuSeconds, before.cpuSeconds) : null,
        bytesWritten: isSame ? grown(sum.bytesWritten, now.bytesWritten, before.bytesWritten) : null,
        memoryBytes: isSame ? now.memoryBytes : null,
      })
    }
  }

  /** The time of all servers together, without their JIT compilers. */
  cpuPerRequest(requests: number): CostResult {
    const isKnown = this.#warmCpuSeconds > 0 && [...this.#sums.values()].every(({ cpuSeconds }) => cpuSeconds !== null)
    if (!isKnown) return missingCost('cpu.perRequest', 'a server has stopped, or its CPU time cannot be read')
    if (requests === 0) return missingCost('cpu.perRequest', 'no request was answered')
    return measuredCost('cpu.perRequest', (1e6 * this.#warmCpuSeconds) / requests)
  }

  /** All null when nothing was measured, or when another process has replaced the server. */
  costOf(id: number, pid: number | null): ServerCost {
    const sum = this.#sums.get(id)
    if (sum?.pid !== pid || sum === undefined) return NOTHING_KNOWN
    const { cpuSeconds, bytesWritten, memoryBytes } = sum
    return { cpuSeconds, bytesWritten, memoryBytes }
  }
}

/** Null after one failed reading, because the sum would be incomplete. */
function grown(sum: number | null, now: number | null, before: number | null): number | null {
  return sum === null || now === null || before === null ? null : sum + now - before
}
