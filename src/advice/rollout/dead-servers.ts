/**
 * The first stage of a plan with members that are down: each one gets a replacement under its id, or leaves the list. The running
 * servers are a quorum and outnumber the empty ones, so every quorum has the data.
 */
import { isWithin } from '../../config/catalogue/release.ts'
import { isWildcard } from '../../config/zoocfg/host-name.ts'
import { voterCount, type Members } from '../../config/zoocfg/members.ts'
import { isQuorumOf } from '../../config/zoocfg/quorum-rule.ts'
import type { ServerLine } from '../../config/zoocfg/server-line.ts'
import type { NoPlan } from './change-plan.ts'
import {
  changedLines,
  idsOf,
  listOf,
  noPlan,
  serversText,
  withId,
  type ConfiguredEnsemble,
  type Sides,
} from './ensemble.ts'
import { hasSameAddress, isRefusedHost } from './member-change.ts'
import { joinByReconfig, type MemberWork } from './member-stages.ts'
import { isDispensable } from './stage-builder.ts'

export function quorumRefusal({ before, downIds = [] }: Sides): NoPlan | null {
  const running = idsOf(before.servers).filter((id) => !downIds.includes(id))
  if (downIds.length === 0 || isQuorumOf(before.members, running)) return null
  return noPlan(
    `Without ${serversText(downIds)} there is no quorum, so the others may lack acknowledged writes.`,
    'Bring back a quorum with its data first. zktune doctor finds the cause in the logs.',
  )
}

/** @returns the ensemble afterwards, in which all members run */
export function replaceDead(work: MemberWork, way: 'restarts' | 'reconfig'): ConfiguredEnsemble {
  const { builder, before, after, downIds = [] } = work
  if (downIds.length === 0) return before
  const lines = before.members.servers.flatMap((line) => {
    const next = withId(after.members.servers, line.id)
    if (!downIds.includes(line.id)) return line
    if (next === undefined) return []
    return hasSameAddress(line, next) ? line : { ...next, role: line.role }
  })
  const members = (way === 'reconfig' ? byReconfig : byRestarts)(work, { ...before.members, servers: lines })
  const [first = before.servers[0], ...others] = builder.running
  builder.moveClients({ ids: idsOf(builder.running) })
  const isReplaced = members.servers.length > before.servers.length - downIds.length
  builder.finish(`${isReplaced ? 'Replace' : 'Remove'} the dead ${serversText(downIds)}`)
  return { ...before, members, servers: [first, ...others] }
}

function byRestarts(work: MemberWork, list: Members): Members {
  const { builder, before, serverWith } = work
  const { running } = builder
  const lines = linesToStart(work, list)
  const replacements = lines.map(({ id }) => serverWith(id, list))
  if (changedLines(before.members, list).length === 0) {
    builder.start(replacements)
    return list
  }
  const survivors = running.map(({ id }) => serverWith(id, list))
  const startsLast = lines.some((line) => isRefusedHost(line, running) || needsCallBack(work, line, list))
  const ids = idsOf(startsLast ? running : list.servers)
  if (![...running, ...survivors].every((server) => isDispensable(server, ids))) return byOutage(work, list)
  if (!startsLast) builder.start(replacements)
  builder.restart(survivors)
  if (startsLast) builder.start(replacements)
  return list
}

/**
 * In an election, the server with the higher id dials. It takes the address from its own list if the other one sends none: before
 * 3.5, and for 0.0.0.0 (ZOOKEEPER-2164).
 */
function needsCallBack({ before, builder, serverWith }: MemberWork, line: ServerLine, list: Members): boolean {
  const own = withId(serverWith(line.id, list).members.servers, line.id) ?? line
  const sendsNoAddress =
    isWildcard(own.endpoints[0].host) || (before.release !== null && isWithin(before.release, '<3.5'))
  return sendsNoAddress && !before.members.servers.includes(line) && builder.running.some(({ id }) => id > line.id)
}

/** New voters take the places of the dead ones at once, which saves a second outage. */
function byOutage(work: MemberWork, remaining: Members): Members {
  const { builder, before, after, serverWith } = work
  const { running } = builder
  const joining = after.members.servers
    .filter(({ id, role }) => role === 'participant' && withId(before.servers, id) === undefined)
    .slice(0, voterCount(before.members) - voterCount(remaining))
  const list = listOf([...remaining.servers, ...joining])
  const empty = linesToStart(work, list)
  const canKeepId = joining.length > 0 && !joining.some((line) => isRefusedHost(line, running))
  const advice = canKeepId ? ' A replacement with the id of the dead server can avoid this outage.' : ''
  builder.stopAll(`The running voters have no quorum while one of them restarts.${advice}`)
  builder.start(running.map(({ id }) => serverWith(id, list)))
  builder.start(empty.map(({ id }) => serverWith(id, list)))
  return list
}

function byReconfig(work: MemberWork, list: Members): Members {
  const { builder, before, serverWith } = work
  const gone = before.members.servers.filter((line) => !list.servers.includes(line))
  for (const { id } of gone) builder.add({ kind: 'reconfig', id, line: null })
  builder.assume(builder.running.map((server) => ({ ...server, members: list })))
  for (const line of linesToStart(work, list)) {
    const server = serverWith(line.id, list)
    builder.start([server])
    if (withId(gone, line.id) !== undefined) builder.add(joinByReconfig(server, line))
  }
  return list
}

function linesToStart({ builder }: MemberWork, { servers }: Members): readonly ServerLine[] {
  return servers.filter(({ id }) => withId(builder.running, id) === undefined)
}
