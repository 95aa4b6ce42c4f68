/** The number of servers, from their answers. */
import { highest } from '../../base/kernel/amounts.ts'
import { SERVERS_MAX, type Fact, type Facts } from '../../config/production/production.ts'
import type { InputAnswer } from '../inputs/read-inputs.ts'
import { countIn, periodUntil, type Reading } from './reading.ts'
import type { ReportingServer } from './reporting-servers.ts'

type Members = Pick<Facts, 'voters' | 'observers'>

/** The smallest ensemble that has followers and survives a failure. */
const USUAL_SERVERS = 3
/** More answers without a name are a series. */
const USUAL_SERVERS_MAX = 9

/** @param configured the number of servers in the user's files; null: unknown */
export function servingCount(
  servers: readonly ReportingServer[],
  { voters, observers }: Members,
  configured: number | null,
): number {
  if (servers.every(({ newest }) => newest.role === 'standalone')) return 1
  const learners = servers.flatMap(({ readings }) =>
    readings.flatMap((each) =>
      each.role === 'leader' ? (serversIn(each, 'learners') ?? serversIn(each, 'followers') ?? []) : [],
    ),
  )
  const most = highest(learners, (count) => count)
  const listed = voters === undefined ? configured : voters.value + (observers?.value ?? 0)
  const hasLeader = servers.some(({ newest }) => newest.role === 'leader')
  const assumed = Math.max(
    USUAL_SERVERS,
    hasLeader && servers.every(({ isNamed }) => !isNamed) && servers.length <= USUAL_SERVERS_MAX ? servers.length : 0,
  )
  // A leader does not count the observers that follow an observer master.
  return Math.max(most === undefined ? (listed ?? assumed) : most + 1, namedAtOnce(servers))
}

/** A pod gets a new address at each restart, so a history has more names than servers. */
function namedAtOnce(servers: readonly ReportingServer[]): number {
  const ranges = servers
    .filter(({ isNamed }) => isNamed)
    .map(({ readings, newest }) => {
      // A sample is older than its step, so the last step of an old address can be the first one of its successor.
      const last = newest.isStepped ? (readings.at(-2) ?? newest) : newest
      return { fromMs: readings[0]?.timeMs ?? 0, toMs: last.timeMs ?? 0 }
    })
  const countAt = (ms: number): number => ranges.filter(({ fromMs, toMs }) => fromMs <= ms && ms <= toMs).length
  return Math.max(0, ...ranges.map(({ fromMs, toMs }) => countAt((fromMs + toMs) / 2)))
}

export function memberFacts(servers: readonly ReportingServer[], answers: readonly InputAnswer[]): Members {
  const latest = servers.map(({ newest }) => newest).sort((one, other) => (other.timeMs ?? 0) - (one.timeMs ?? 0))
  const reading = latest.find(({ role }) => role === 'leader') ?? latest[0]
  if (reading === undefined) return {}
  const fact = (value: number, basis: Fact['basis'] = 'measured'): Fact => ({
    value,
    basis,
    source: reading.source,
    period: periodUntil(reading, 'moment'),
  })
  if (reading.role === 'standalone') return { voters: fact(1), observers: fact(0) }
  const lists = answers.filter(({ answer }) => answer.members.length > 0)
  const list = lists.findLast(({ file }) => file === reading.source) ?? lists.at(-1)
  const lines = [...new Set(list?.answer.members)].filter((line) => line.startsWith('server.'))
  const observing = lines.filter((line) => /:observer\b/i.test(line)).length
  if (lines.length > observing) return { voters: fact(lines.length - observing), observers: fact(observing) }
  const voters = serversIn(reading, 'quorum_size') ?? 0
  const observers = reading.role === 'leader' ? serversIn(reading, 'synced_observers') : null
  if (voters > 0) return { voters: fact(voters), ...(observers === null ? {} : { observers: fact(observers) }) }
  // Before 3.6, a follower that is down is not counted, and `followers` includes the observers.
  const followers = serversIn(reading, 'synced_followers')
  if (followers === null) return {}
  const others = (serversIn(reading, 'followers') ?? 0) - followers
  return { voters: fact(followers + 1, 'estimated'), ...(others > 0 ? { observers: fact(others, 'estimated') } : {}) }
}

/** Null also for a number that no ensemble can have. */
function serversIn(reading: Reading, name: string): number | null {
  const count = countIn(reading, name)
  return count !== null && Number.isInteger(count) && count < SERVERS_MAX ? count : null
}
