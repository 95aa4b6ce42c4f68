/** The changes of members that stop the whole ensemble once. */
import { voterCount } from '../../config/zoocfg/members.ts'
import { idsOf, isObserver, serversText, withId, type Server } from './ensemble.ts'
import { hasSameAddress } from './member-change.ts'
import { carryData, type MemberWork } from './member-stages.ts'
import { manual } from './sequence.ts'

/** The first quorum must need the vote of the server with the data, which then wins the election. */
export function growFromOne(work: MemberWork): void {
  const { builder, before, after } = work
  const servers = finalServers(work)
  const voters = servers.filter((server) => !isObserver(server))
  const fromId = keeperOf(work)
  const heir = withId(voters, fromId) ?? voters[0] ?? after.servers[0]
  const helpers = voters.filter((server) => server !== heir).slice(0, Math.floor(voters.length / 2))
  if (before.members.servers.length === 0) builder.add(sameMachine('existing', fromId, work.after))
  builder.stopAll('A single server joins an ensemble only by a restart.')
  carryData(builder, movedIds(work))
  if (heir.id !== fromId) builder.add({ kind: 'copy-data', fromId, toIds: [heir.id] })
  builder.start([heir, ...helpers], [heir.id])
  builder.start(servers.filter((server) => server !== heir && !helpers.includes(server)))
  builder.moveClients({ ids: idsOf(servers) })
  builder.finish(`Grow from one voter to ${voterCount(after.members)}`)
}

/** Without writes all servers have the same tree, and the new ones get a copy. So any quorum has the data. */
export function changeAllAtOnce(work: MemberWork, why: string): void {
  const { builder, before, after } = work
  const servers = finalServers(work)
  const toIds = idsOf(servers.filter(({ id }) => withId(builder.running, id) === undefined))
  const fromId = keeperOf(work)
  if (after.members.servers.length === 0) builder.add(sameMachine('remaining', after.servers[0].id, before))
  builder.moveClients({ ids: [] })
  builder.warn({ kind: 'expiry', key: null, text: 'The clients stop, so their sessions and ephemeral znodes end.' })
  builder.stopAll(why)
  carryData(builder, movedIds(work))
  if (toIds.length > 0) builder.add({ kind: 'copy-data', fromId, toIds })
  builder.start(servers, toIds)
  builder.moveClients({ ids: idsOf(servers) })
  builder.finish(`Start ${serversText(idsOf(servers))} with the new list`)
}

function finalServers({ after, serverWith }: MemberWork): readonly Server[] {
  return after.servers.map(({ id }) => serverWith(id, after.members))
}

function keeperOf({ before: { servers }, downIds = [] }: MemberWork): number {
  return (servers.find((server) => !isObserver(server) && !downIds.includes(server.id)) ?? servers[0]).id
}

function movedIds({ before, after }: MemberWork): readonly number[] {
  return idsOf(
    after.members.servers.filter((line) => !hasSameAddress(withId(before.members.servers, line.id) ?? line, line)),
  )
}

/** A standalone file does not say on which machine it runs. */
function sameMachine(which: string, id: number, { members }: MemberWork['after']): ReturnType<typeof manual> {
  const host = withId(members.servers, id)?.endpoints[0].host
  return manual(
    null,
    `Check that the ${which} server is server ${id} (${host}). If it is another machine, copy the data folders across after the stop, or all znodes are lost.`,
  )
}
