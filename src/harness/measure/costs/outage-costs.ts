/** The costs that are measured by stopping servers: restarts, then a hang of the leader, then its crash. */
import { durationText } from '../../../base/kernel/duration-text.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import type { Ensemble } from '../../ensemble/ensemble.ts'
import type { FailoverResult } from '../result/bench-result.ts'
import { FAILOVER_PATIENCE_MS, hangPatienceMs, measureFailover, measureHang } from '../run/failover.ts'
import { settledServers } from '../run/recovery.ts'
import { hasOwnAddresses } from '../generators/standing-sessions.ts'
import { clientCosts } from './client-costs.ts'
import { clientMix, longestTimeoutMs } from './client-mix.ts'
import { clientCostsOf, faultCostsOf, measuredCost, missingCost } from './cost-metrics.ts'
import type { CostName, CostResult, LeaderFault } from './cost-metrics.ts'
import type { LogGrowth } from './log-growth.ts'
import { dependsOnLog } from './planned-costs.ts'
import { ProductionLog } from './production-log.ts'
import { measureRestarts } from './restart-costs.ts'
import { WaitingClients } from './waiting-clients.ts'

interface OutageOptions {
  readonly names: readonly CostName[]
  /** Kills the leader even if no cost needs that. */
  readonly failover: boolean
  readonly logGrowth: LogGrowth | null
  readonly onPhase: (name: string) => void
  readonly onKill: (server: number) => void
  readonly signal: AbortSignal
}

/** Its fields keep the results so far when the measurement is interrupted. */
export class OutageCosts {
  readonly costs: CostResult[] = []
  /** Null: the leader was not killed. */
  failover: FailoverResult | null = null
  readonly #plan: RunPlan
  readonly #ensemble: Ensemble
  readonly #options: OutageOptions

  constructor(plan: RunPlan, ensemble: Ensemble, options: OutageOptions) {
    this.#plan = plan
    this.#ensemble = ensemble
    this.#options = options
  }

  /** @throws ZktuneError Interrupted; Timeout when the ensemble does not settle */
  async measure(): Promise<void> {
    const { names, failover, onPhase, signal } = this.#options
    const log = await this.#productionLog()
    const writesPerSecond = this.#plan.production?.writesPerSecond?.value ?? null
    this.#add(await measureRestarts(this.#ensemble, names, { plan: this.#plan, log, writesPerSecond, onPhase, signal }))
    if (this.costs.some(({ value }) => value === null)) {
      const faults = [...faultCostsOf('hang'), ...faultCostsOf('crash')]
      return this.#add(faults.map((name) => missingCost(name, 'a restarted server did not come back')))
    }
    if (this.#wants(faultCostsOf('hang'))) await this.#measureFault('hang', log)
    if (failover || this.#wants(faultCostsOf('crash'))) this.failover = await this.#measureFault('crash', log)
  }

  /** @returns null when no cost depends on it, or the workload has no writes */
  async #productionLog(): Promise<ProductionLog | null> {
    const { names, logGrowth, onPhase, signal } = this.#options
    const { kind, control } = this.#ensemble
    const transactionBytes = logGrowth?.transactionBytes ?? 0
    if (control === null || transactionBytes <= 0 || !names.some((name) => dependsOnLog(name, this.#plan))) return null
    onPhase('reading the log')
    const { leader, followers } = await settledServers(this.#ensemble, signal)
    const log = new ProductionLog(
      this.#plan,
      { kind, control, counters: () => this.#ensemble.counters() },
      transactionBytes,
    )
    await log.measureScan(followers[0] ?? leader)
    return log
  }

  async #measureFault(fault: LeaderFault, productionLog: ProductionLog | null): Promise<FailoverResult> {
    const { onPhase, onKill, signal } = this.#options
    const plan = this.#plan
    const ensemble = this.#ensemble
    signal.throwIfAborted()
    onPhase(fault === 'hang' ? 'freezing the leader' : 'killing the leader')
    const log = (await productionLog?.beforeElection((await settledServers(ensemble, signal)).followers)) ?? null
    const mix = this.#wants(clientCostsOf(fault)) ? clientMix(plan, fault === 'hang') : []
    await using clients = new WaitingClients(ensemble, mix, hasOwnAddresses(plan))
    await clients.begin(signal)
    const patienceMs = fault === 'hang' ? hangPatienceMs(plan) : FAILOVER_PATIENCE_MS
    const addCosts = async ({ withoutWritesMs }: FailoverResult): Promise<void> => {
      if (withoutWritesMs === null) {
        const problem = `no write was acknowledged within ${durationText(patienceMs)}`
        return this.#add(faultCostsOf(fault).map((name) => missingCost(name, problem)))
      }
      this.#add([measuredCost(`outage.${fault}`, withoutWritesMs)])
      if (mix.length === 0) return
      const waits = await clients.waits(FAILOVER_PATIENCE_MS + longestTimeoutMs(plan), signal)
      const isTimeoutAssumed =
        (plan.production?.sessionTimeoutMs ?? plan.workload.shape.detail?.sessionTimeout) === undefined
      this.#add(clientCosts(waits, { fault, withoutWritesMs, isTimeoutAssumed, log }))
    }
    if (fault === 'hang') return await measureHang(ensemble, { patienceMs, signal, whileFrozen: addCosts })
    const outage = await measureFailover(ensemble, { signal, onKill })
    await addCosts(outage)
    return outage
  }

  #wants(costs: readonly CostName[]): boolean {
    return costs.some((name) => this.#options.names.includes(name))
  }

  #add(costs: readonly CostResult[]): void {
    this.costs.push(...costs.filter(({ metric }) => this.#wants([metric])))
  }
}
