/** How two server lists differ, and which way leads from one to the other. */
import { VOTES_HARM } from '../../config/catalogue/precautions.ts'
import { isWildcard } from '../../config/zoocfg/host-name.ts'
import { voterCount } from '../../config/zoocfg/members.ts'
import type { ServerLine } from '../../config/zoocfg/server-line.ts'
import type { NoPlan } from './change-plan.ts'
import {
  changedLines,
  clientPortOf,
  isOn,
  noPlan,
  withId,
  type ConfiguredEnsemble,
  type Server,
  type Sides,
} from './ensemble.ts'
import { admitsOnlyListedHosts } from './peer-security.ts'
import { hasListBug, LIST_BUG } from './release-change.ts'
import { hasSeveralAddresses } from './setting-sequences.ts'
import { sharingRefusal } from './shared-machine.ts'

export type MemberChange =
  /** At most the spelling, the client ports or the further addresses of lines change. */
  | { readonly kind: 'none' }
  | { readonly kind: 'restarts' | 'reconfig' | 'grow-from-one' }
  /** `why` is a sentence. */
  | { readonly kind: 'all-at-once'; readonly why: string }

const WITHOUT_RECONFIG = 'Turn reconfigEnabled off in a change of its own, and then plan this one.'

export function hasSameAddress({ endpoints: [one] }: ServerLine, { endpoints: [other] }: ServerLine): boolean {
  const isSameHost = one.host === other.host || isWildcard(one.host) || isWildcard(other.host)
  return isSameHost && one.quorumPort === other.quorumPort && one.electionPort === other.electionPort
}

export function memberChangeOf(sides: Sides): MemberChange | NoPlan {
  const way = wayOf(sides)
  const keepsOne = sides.before.servers.some(({ id }) => withId(sides.after.servers, id) !== undefined)
  const runSideBySide = way.kind === 'restarts' || way.kind === 'reconfig' || (way.kind === 'grow-from-one' && keepsOne)
  return (runSideBySide ? (sharingRefusal(sides) ?? kerberosRefusal(sides, way)) : null) ?? way
}

/** Whether Kerberos keeps one of these servers from admitting the host of a line. */
export function isRefusedHost({ endpoints: [{ host }] }: ServerLine, servers: readonly Server[]): boolean {
  return servers.some(
    (server) =>
      admitsOnlyListedHosts(server) && !server.members.servers.some(({ endpoints }) => endpoints[0].host === host),
  )
}

function kerberosRefusal({ before, after, downIds = [] }: Sides, { kind }: MemberChange): NoPlan | null {
  const why = 'With Kerberos, a server admits only the hosts that its list had at its start.'
  const listing = before.servers.map((server) => ({ ...server, members: before.members }))
  const refused = after.members.servers.filter((line) => isRefusedHost(line, listing))
  if (kind === 'reconfig' && refused.length > 0)
    return noPlan(`${why} So reconfig cannot add a host.`, WITHOUT_RECONFIG)
  const moved = refused.find(({ id }) => withId(before.servers, id) !== undefined && !downIds.includes(id))
  return kind === 'restarts' && moved !== undefined
    ? noPlan(why, `Give the new host of server ${moved.id} a new id.`)
    : null
}

function wayOf(sides: Sides): MemberChange | NoPlan {
  const { before, after } = sides
  const lines = changedLines(before.members, after.members)
  const isSingle = [before, after].every(
    ({ servers }) => servers.length === 1 && servers[0].id === before.servers[0].id,
  )
  if (lines.length === 0 || isSingle) return { kind: 'none' }
  const hasReconfig = isDistributed(before) && before.servers.every((server) => isOn(server, 'reconfigEnabled'))
  if (!hasReconfig && lines.every((key) => key.startsWith('server.')) && hasSameMembers(sides)) return { kind: 'none' }
  const refusal = listRefusal(sides)
  if (refusal !== null) return refusal
  const why = whyAllAtOnce(sides)
  const staysDistributed =
    isDistributed(after) && (voterCount(after.members) > 1 || !isOn(before.servers[0], 'standaloneEnabled'))
  if (hasReconfig && staysDistributed) return reconfigRefusal(sides, why) ?? { kind: 'reconfig' }
  if (why !== null) return { kind: 'all-at-once', why }
  if (voterCount(after.members) <= 1)
    return {
      kind: 'all-at-once',
      why: 'A single voter accepts writes on its own, so it must not run beside other voters.',
    }
  if (voterCount(before.members) <= 1) return { kind: 'grow-from-one' }
  return hasListBug(sides)
    ? {
        kind: 'all-at-once',
        why: `Before 3.5.9 and 3.6.2, restarts with another list can leave a leader that commits nothing (${LIST_BUG}).`,
      }
    : { kind: 'restarts' }
}

function isDistributed({ members, servers }: ConfiguredEnsemble): boolean {
  return voterCount(members) > (isOn(servers[0], 'standaloneEnabled') ? 1 : 0)
}

function hasSameMembers({ before, after }: Sides): boolean {
  const isKept = (line: ServerLine): boolean => {
    const old = withId(before.members.servers, line.id)
    return old?.role === line.role && hasSameAddress(old, line)
  }
  return before.members.servers.length === after.members.servers.length && after.members.servers.every(isKept)
}

function whyAllAtOnce({ before, after, downIds = [] }: Sides): string | null {
  if (before.members.groups.size + after.members.groups.size > 0) return VOTES_HARM
  // A dead server leaves the lists before a new id joins.
  const isFreeFor = (id: number, ownerId: number): boolean =>
    downIds.includes(ownerId) &&
    withId(after.servers, ownerId) === undefined &&
    withId(before.servers, id) === undefined
  const hasAddressOfOther = ({ id, endpoints: [own] }: ServerLine): boolean =>
    before.members.servers.some(
      (line) =>
        line.id !== id &&
        !isFreeFor(id, line.id) &&
        line.endpoints.some(({ host, quorumPort }) => host === own.host && quorumPort === own.quorumPort),
    )
  return after.members.servers.some(hasAddressOfOther)
    ? 'An address gets another id, so the two lists contradict each other.'
    : null
}

function listRefusal({ before, after }: Sides): NoPlan | null {
  const unnamed = [before, after]
    .flatMap(({ members: { servers } }) => (servers.length > 1 ? servers : []))
    .find(({ endpoints }) => isWildcard(endpoints[0].host))
  if (unnamed !== undefined)
    return noPlan(
      `The members change, and no file has the host of server ${unnamed.id}.`,
      'Specify two folders with the zoo.cfg and the myid of every server.',
    )
  if (after.servers.length > 1 && voterCount(after.members) === 0)
    return noPlan('The new list has no voter.', 'Make at least one server a participant.')
  const [was, is] = [before, after].map(({ servers }) => isOn(servers[0], 'multiAddress.enabled'))
  return was !== is && before.servers.length > 1 && [before, after].some(hasSeveralAddresses)
    ? noPlan('The server list and multiAddress.enabled change together.', 'Make one change after the other.')
    : null
}

function reconfigRefusal({ before, after }: Sides, whyAtOnce: string | null): NoPlan | null {
  if (whyAtOnce !== null)
    return noPlan(`${whyAtOnce} zktune plans reconfig only for one server at a time.`, WITHOUT_RECONFIG)
  if (after.servers.some((server) => clientPortOf(server, 'clientPort') === null))
    return noPlan('The reconfig command needs a plain client port in each line.', WITHOUT_RECONFIG)
  const moves = after.members.servers.some(
    (line) => !hasSameAddress(withId(before.members.servers, line.id) ?? line, line),
  )
  return moves && voterCount(before.members) < 3
    ? noPlan(
        'With fewer than three voters, reconfig cannot take a server out to change its address.',
        'Give the new address a new id.',
      )
    : null
}
