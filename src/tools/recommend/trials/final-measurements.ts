/**
 * Measurements of the recommended configuration after the search: the basis for limits and for the capacity section. Each result is saved
 * in the journal, so a resumed tuning does not measure it again.
 */
import { ZktuneError } from '../../../base/kernel/errors.ts'
import { counted } from '../../../base/text/numbers.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import { serversPerMachine } from '../../../plan/model/planned-hosts.ts'
import type { BenchProgress } from '../../../harness/measure/result/bench-progress.ts'
import { isLatency } from '../../../harness/measure/result/metric.ts'
import {
  measureRecovery,
  RECOVERY_VOTERS_MIN,
  type RecoveryResult,
  type TreeSize,
} from '../../../harness/measure/run/recovery.ts'
import type { RunBenchOptions } from '../../../harness/measure/run/run-bench.ts'
import type { RunHosts } from '../../../harness/measure/run/run-hosts.ts'
import type { Threshold } from '../../../harness/measure/result/threshold.ts'
import { TIME_OVER } from '../facts/budget.ts'
import { type CarriedLoad, measureLosses, measureSaturation, type SaturationSweep } from './capacity.ts'
import type { Journal } from './journal.ts'
import type { DisturbanceLog } from '../../../harness/measure/machine/disturbance-log.ts'
import { Disturbed } from '../../../base/kernel/disturbance.ts'

/** The load generator counts as one process. With fewer cores, a stopped server gives its CPU time to the others. */
const CORES_PER_PROCESS = 2

export type Measured<T> =
  | { readonly kind: 'measured'; readonly value: T }
  /** The reason, as a clause without a full stop. */
  | { readonly kind: 'not-measured'; readonly why: string; readonly lackedTime?: true }

/** Measured by releases before 0.8.0, once each. `targetPrices` has the paired price. */
export interface SecurityPrice {
  /** `clients`: TLS with certificates on both sides; `servers`: the same between the servers. */
  readonly protection: 'clients' | 'servers'
  /** Throughput with it, divided by that without it. */
  readonly throughputRatio: number
  /** The same for the CPU time of all servers for each operation; null: not reported. */
  readonly cpuRatio: number | null
}

export interface FinalMeasurements {
  /** How long a server takes to rejoin after a restart. */
  readonly recovery: Measured<RecoveryResult>
  /** The load that the ensemble sustains, first without a lost server. */
  readonly losses: Measured<readonly CarriedLoad[]>
  /** The saturation point: the concurrency beyond which more load adds latency but no throughput. Results and journals fix the name. */
  readonly knee: Measured<SaturationSweep>
  /** The costs of encryption; absent if nothing is open, or without a starting file whose risks it belongs to. */
  readonly security?: Measured<readonly SecurityPrice[]>
}

interface FinalMeasurementsTask {
  /** The plan of the recommended configuration. */
  readonly plan: RunPlan
  readonly tree: TreeSize
  /** Number of servers to lose at the same time; null for as many as the ensemble tolerates. */
  readonly tolerate: number | null
  readonly constraints: readonly Threshold[]
  /** The cores of this machine. */
  readonly cores: number
  /** Whether the result says how to get the price of encryption. */
  readonly pricesSecurity: boolean
  /** See `TrialMethod`. Default true. */
  readonly measuresSaturation?: boolean
}

export interface FinalMeasurementsOptions {
  /** Whether the budget has time for another measurement. */
  readonly hasTime: () => boolean
  /** Aborted at the end of a time budget, which also ends a running measurement. Absent: no limit. */
  readonly deadline?: AbortSignal
  readonly signal: AbortSignal
  readonly onProgress: (progress: BenchProgress) => void
  readonly onLeftBehind: (error: Error) => void
  /** The machines of a plan with hosts. */
  readonly hosts?: RunHosts
  /** See `RunBenchOptions`. The recovery is always measured with new processes. */
  readonly opens?: NonNullable<RunBenchOptions['opens']>
}

/** Tests pass fakes. */
export interface Measurements {
  readonly recovery: typeof measureRecovery
  readonly losses: typeof measureLosses
  readonly saturation: typeof measureSaturation
}

export const MEASUREMENTS: Measurements = {
  recovery: measureRecovery,
  losses: measureLosses,
  saturation: measureSaturation,
}

export async function runFinalMeasurements(
  { plan, tree, tolerate, constraints, cores, pricesSecurity, measuresSaturation = true }: FinalMeasurementsTask,
  kept: SavedMeasurements,
  measurements: Measurements,
  options: FinalMeasurementsOptions,
): Promise<FinalMeasurements> {
  const { signal, hasTime, deadline } = options
  const limited = deadline === undefined ? options : { ...options, signal: AbortSignal.any([signal, deadline]) }
  const inTime = async <T>(name: string, measure: () => Promise<T>): Promise<Measured<T>> => {
    try {
      return kept.find<T>(name) ?? (hasTime() ? await kept.once(name, limited.signal, measure) : notMeasured(TIME_OVER))
    } catch (error) {
      if (signal.aborted || deadline?.aborted !== true) throw error
      return notMeasured(TIME_OVER)
    }
  }
  const recovery =
    plan.voters < RECOVERY_VOTERS_MIN
      ? notMeasured(`with fewer than ${RECOVERY_VOTERS_MIN} voters there is no quorum while one is stopped`)
      : await inTime('recovery', () => measurements.recovery(plan, tree, limited))
  // HTTP clients have no request rate and no adjustable concurrency.
  const byHttp = plan.workload.shape.via === 'sessions' ? null : notMeasured('the workload uses HTTP clients')
  // With hosts, the load usually comes from other machines.
  const processes = serversPerMachine(plan) + (plan.hosts === undefined ? 1 : 0)
  const hasCores = cores >= CORES_PER_PROCESS * processes
  const lost = hasCores ? Math.min(tolerate ?? Infinity, Math.floor((plan.voters - 1) / 2)) : 0
  // Without a limit, the trials have measured the complete ensemble.
  const isShown = hasCores || constraints.some(isLatency)
  const losses =
    byHttp ??
    (isShown
      ? null
      : notMeasured(`servers and clients share ${counted(cores, 'core')}, so fewer servers look faster`)) ??
    (await inTime('losses', () => measurements.losses(plan, { lost, constraints }, limited)))
  const forLargeTree = measuresSaturation
    ? null
    : notMeasured('with a large tree, it is measured only if you give a --budget')
  const saturation = byHttp ?? forLargeTree ?? (await inTime('knee', () => measurements.saturation(plan, limited)))
  const security = notMeasured('to measure it, run zktune recommend again with --profile tls-client')
  return { recovery, losses, knee: saturation, ...(pricesSecurity && plan.clients.tls === 'none' && { security }) }
}

function notMeasured(why: string): { readonly kind: 'not-measured'; readonly why: string } {
  return { kind: 'not-measured', why }
}

/** The measurements saved in the journal. */
export class SavedMeasurements {
  readonly #journal: Pick<Journal, 'append'>
  readonly #disturbances: DisturbanceLog | undefined
  readonly #known = new Map<string, unknown>()

  /** @param entries entries of the journal when it was opened */
  constructor(journal: Pick<Journal, 'append'>, entries: readonly unknown[], disturbances?: DisturbanceLog) {
    this.#disturbances = disturbances
    this.#journal = journal
    for (const entry of entries) {
      const { kind, name, outcome } = entry as { kind?: unknown; name?: unknown; outcome?: unknown }
      if (kind === 'measurement' && typeof name === 'string') this.#known.set(name, outcome)
    }
  }

  /** The result of an earlier process; null: none. */
  find<T>(name: string): Measured<T> | null {
    return (this.#known.get(name) as Measured<T> | undefined) ?? null
  }

  /**
   * Runs a measurement unless the journal has its result. A failure is recorded as the reason and does not affect the other measurements.
   *
   * @throws ZktuneError Interrupted; then nothing is saved
   */
  async once<T>(name: string, signal: AbortSignal, measure: () => Promise<T>): Promise<Measured<T>> {
    if (this.#known.has(name)) return this.#known.get(name) as Measured<T>
    signal.throwIfAborted()
    return this.save(name, await attempt(() => this.#disturbances?.undisturbed(measure) ?? measure(), signal))
  }

  save<T>(name: string, outcome: Measured<T>): Measured<T> {
    this.#journal.append({ kind: 'measurement', name, outcome })
    this.#known.set(name, outcome)
    return outcome
  }
}

async function attempt<T>(measure: () => Promise<T>, signal: AbortSignal): Promise<Measured<T>> {
  try {
    return { kind: 'measured', value: await measure() }
  } catch (error) {
    if (signal.aborted || error instanceof Disturbed || !(error instanceof ZktuneError)) throw error
    return notMeasured(`${error.where}: ${error.what}`)
  }
}
