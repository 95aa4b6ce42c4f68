import type { Breakdown } from '../../../config/production/latency/breakdown.ts'
import { breakdownOf, type StageCounters } from '../../../config/production/latency/stage-counters.ts'
import type { ServerCounters } from '../../ensemble/ensemble.ts'
import { increaseOf, numberOf } from '../../ensemble/server-figures.ts'

/** The breakdown between two readings of test servers; null: they have counted no request. */
export function breakdownBetween(before: ServerCounters, after: ServerCounters): Breakdown | null {
  const servers = [...after].flatMap(([id, later]): readonly StageCounters[] => {
    const earlier = before.get(id) ?? null
    if (earlier === null || later === null) return []
    const hadElection = ['looking_count', 'sum_election_time'].some((name) => earlier.get(name) !== later.get(name))
    const hasRestarted = hadElection && Number(later.get('looking_count')) <= Number(earlier.get('looking_count'))
    const server = {
      id,
      file: `server ${id}`,
      role: later.get('server_state') ?? null,
      connections: numberOf(later, 'num_alive_connections'),
      increase: (counter: string) => increaseOf(later, counter, hasRestarted ? undefined : earlier),
      hadElection,
    }
    return [server]
  })
  const breakdown = breakdownOf(servers)
  return (breakdown.write ?? breakdown.read) === null ? null : breakdown
}
