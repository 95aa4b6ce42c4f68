/**
 * The time from the start of a stopped follower until it serves. All writes that it misses come before its start, because in production
 * the other servers and the clients do not take its cores.
 */
import { durationText } from '../../../base/kernel/duration-text.ts'
import { ZktuneError } from '../../../base/kernel/errors.ts'
import type { Ensemble } from '../../ensemble/ensemble.ts'
import { comeBack, settledServers } from '../run/server-return.ts'
import { STEADY_CLIENTS, SteadyClients } from '../generators/steady-clients.ts'
import { numberOf } from '../../ensemble/server-figures.ts'
import { measuredCost, medianCost, missingCost, type CostName, type CostResult } from './cost-metrics.ts'
import { OtherClient } from './other-client.ts'

interface RestartOptions {
  readonly servers: { readonly withData: number; readonly withoutData: number }
  readonly repeats: number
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
  { servers, repeats, writesPerSecond, onPhase, signal }: RestartOptions,
): Promise<readonly CostResult[]> {
  // The server without data can be stopped already. If it is the only one, it needs its log first.
  const order = servers.withData === servers.withoutData ? RESTARTS : RESTARTS.toReversed()
  const wanted = order.filter(({ name }) => names.includes(name))
  const { control } = ensemble
  if (wanted.length === 0 || control === null) return []
  const timeoutMs = returnPatienceMs(ensemble)
  // The number of missed writes decides whether the leader sends them, or its whole tree.
  const evenMs = (1_000 * STEADY_CLIENTS) / (writesPerSecond ?? Infinity) / MISSED_FACTOR
  const pauseMs = Math.min(WRITE_PAUSE_MS.most, Math.max(WRITE_PAUSE_MS.least, evenMs))
  const costs: CostResult[] = []
  for (const { name, lost, phase } of wanted) {
    const server = lost === 'data' ? servers.withoutData : servers.withData
    onPhase(phase)
    try {
      const startsMs: number[] = []
      // The server misses no write in these, so it keeps its log.
      while (lost === 'nothing' && startsMs.length < repeats - 1) {
        await control.stop(server)
        startsMs.push((await control.start(server, { timeoutMs, signal })).startMs)
      }
      const { leader } = await settledServers(ensemble, signal)
      await using writers = await SteadyClients.open(ensemble, signal, { pauseMs })
      await using other = server === leader ? null : await OtherClient.open(ensemble, leader, signal)
      const { startMs, syncMs } = await comeBack({ control, writers, signal, timeoutMs }, server, lost)
      const noticed = other && { othersWaitMs: Math.round(other.longestWaitMs) }
      const costOf = (ms: number): CostResult => measuredCost(name, ms + syncMs)
      const log = lost === 'nothing' ? await replayedLog(ensemble, server) : {}
      costs.push({ ...medianCost([costOf(startMs), ...startsMs.map(costOf)]), ...noticed, ...log })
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

export function returnPatienceMs({ bootMs }: Ensemble): number {
  return RETURN_PATIENCE_MS + 10 * bootMs
}

async function replayedLog(ensemble: Ensemble, server: number): Promise<Pick<CostResult, 'log'>> {
  const counters = (await ensemble.counters()).get(server) ?? new Map<string, string>()
  const transactions = numberOf(counters, 'sum_startup_txns_loaded') ?? 0
  const loadMs = numberOf(counters, 'sum_startup_txns_load_time')
  return loadMs === null || transactions === 0 ? {} : { log: { transactions, msPerTransaction: loadMs / transactions } }
}
