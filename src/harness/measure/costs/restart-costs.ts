/**
 * The time from the start of a stopped follower until it serves. All writes that it misses come before its start, because in production
 * the other servers and the clients do not take its cores.
 */
import { durationText } from '../../../base/kernel/duration-text.ts'
import { ZktuneError } from '../../../base/kernel/errors.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import type { Ensemble } from '../../ensemble/ensemble.ts'
import { comeBack, hasQuorumWithout, settledServers } from '../run/recovery.ts'
import { STEADY_CLIENTS, SteadyClients } from '../generators/steady-clients.ts'
import { measuredCost, missingCost, type CostName, type CostResult, type LogParts } from './cost-metrics.ts'
import type { ProductionLog } from './production-log.ts'
import { OtherClient } from './other-client.ts'

interface RestartOptions {
  readonly plan: RunPlan
  readonly log: ProductionLog | null
  /** In production; null: unknown. */
  readonly writesPerSecond: number | null
  readonly onPhase: (name: string) => void
  readonly signal: AbortSignal
}

const RESTARTS = [
  { name: 'restart.withData', lost: 'nothing', phase: 'restarting a server' },
  { name: 'restart.withoutData', lost: 'data', phase: 'restarting a server without its data' },
] as const
/** A server gets this long to come back, and ten times the start of the ensemble. */
const RETURN_PATIENCE_MS = 60_000
/** The writers must not make the way back longer than an ordinary load does. */
const WRITE_PAUSE_MS = { least: 20, most: 500 }
/** The writes of the pause stand for those of the start too. */
const MISSED_FACTOR = 2

/** @throws ZktuneError Interrupted; Timeout when the ensemble does not settle */
export async function measureRestarts(
  ensemble: Ensemble,
  names: readonly CostName[],
  { plan, log, writesPerSecond, onPhase, signal }: RestartOptions,
): Promise<readonly CostResult[]> {
  const wanted = RESTARTS.filter(({ name }) => names.includes(name))
  const { control } = ensemble
  if (wanted.length === 0 || control === null) return []
  const { leader, followers } = await settledServers(ensemble, signal)
  const server = followers.find((id) => hasQuorumWithout(plan, id)) ?? followers[0] ?? leader
  const timeoutMs = RETURN_PATIENCE_MS + 10 * ensemble.bootMs
  const partsOf = names.includes('restart.withData') ? await log?.beforeRestart(server) : undefined
  // The number of missed writes decides whether the leader sends them, or its whole tree.
  const evenMs = (1_000 * STEADY_CLIENTS) / (writesPerSecond ?? Infinity) / MISSED_FACTOR
  const pauseMs = Math.min(WRITE_PAUSE_MS.most, Math.max(WRITE_PAUSE_MS.least, evenMs))
  const costs: CostResult[] = []
  for (const { name, lost, phase } of wanted) {
    onPhase(phase)
    await using writers = await SteadyClients.open(ensemble, signal, { pauseMs })
    await using other = server === leader ? null : await OtherClient.open(ensemble, leader, signal)
    try {
      const { startMs, syncMs } = await comeBack({ control, writers, isQuiet: true, signal, timeoutMs }, server, lost)
      const noticed = other && { othersWaitMs: Math.round(other.longestWaitMs) }
      const parts = lost === 'nothing' ? ((await partsOf?.(startMs + syncMs)) ?? null) : null
      const cost = parts === null ? measuredCost(name, startMs + syncMs) : withLog(name, parts)
      costs.push({ ...cost, ...noticed })
    } catch (error) {
      if (!(error instanceof ZktuneError) || (error.code !== 'Timeout' && error.code !== 'ServerFailed')) throw error
      const problem =
        error.code === 'Timeout'
          ? `server ${server} did not serve again within ${durationText(Math.round(timeoutMs / 1_000) * 1_000)}`
          : `server ${server} ended during its start`
      return [...costs, ...wanted.slice(costs.length).map((each) => missingCost(each.name, problem))]
    }
  }
  return costs
}

function withLog(name: CostName, log: LogParts): CostResult {
  return { ...measuredCost(name, log.withoutLogMs + log.transactions * log.msPerTransaction), log }
}
