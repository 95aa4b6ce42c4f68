/** Where and how often a run checks the answers that clients get. */
import { hasSilentLeader } from '../../../plan/model/plan-traits.ts'
import type { RunPlan } from '../../../plan/model/plan.ts'
import { writeShareOf } from '../../../plan/model/read-or-write.ts'
import type { RunningServer } from '../../ensemble/ensemble.ts'
import type { CheckPace, CheckTask } from '../../load/generator-message.ts'
import { hasSpareConnections } from './session-room.ts'

/** A round has about four small requests, so the checks add at most 100 a second, and at most 3 % to a slower load. */
export const BESIDE_MEASUREMENT: CheckPace = { pauseMs: 40, operationsPerRound: 150 }

const READERS = [
  { role: 'standalone', check: 'syncOnLeader' },
  { role: 'leader', check: 'syncOnLeader' },
  { role: 'follower', check: 'syncOnFollower' },
  { role: 'observer', check: 'syncOnObserver' },
] as const
/** The writer and a reader can share a server. */
const SESSIONS_PER_SERVER = 2
/** Below this share of writes, the rounds get rarer too, so that their writes do not change the mix. */
const RARE_WRITES_SHARE = 0.2

/**
 * @param servers in the order of the connect string
 * @returns null without a full load, for running servers, and if the checks would add the only writes or displace sessions of the load
 */
export function checkTaskOf(plan: RunPlan, servers: readonly RunningServer[], pace: CheckPace): CheckTask | null {
  const hasFullLoad = plan.load.kind !== 'open' && plan.load.kind !== 'replay'
  const writeShare = writeShareOf(plan.workload.mix)
  if (!hasFullLoad || writeShare === 0 || plan.remote !== null || !hasSpareConnections(plan, SESSIONS_PER_SERVER))
    return null
  const roles = servers.map(({ role }) => (role === 'leader' && hasSilentLeader(plan) ? null : role))
  const readers = READERS.flatMap(({ role, check }) =>
    roles.includes(role) ? { server: roles.indexOf(role), check } : [],
  )
  // A server has applied each write that it acknowledges, so the writer uses another one than the readers.
  const writer = roles.includes('follower') ? roles.lastIndexOf('follower') : readers[0]?.server
  const operationsPerRound = pace.operationsPerRound * Math.max(1, RARE_WRITES_SHARE / writeShare)
  return writer === undefined ? null : { ...pace, operationsPerRound, writer, readers }
}
