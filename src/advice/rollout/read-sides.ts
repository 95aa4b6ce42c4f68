/** Finds the members of two deployments, and the files of each member. */
import { RELEASE_ASSUMED, type Release } from '../../config/catalogue/release.ts'
import type { Deployment } from '../../config/deployment/deployment.ts'
import { ServerView } from '../../config/deployment/server-view.ts'
import { isWildcard } from '../../config/zoocfg/host-name.ts'
import type { Members } from '../../config/zoocfg/members.ts'
import type { ServerLine } from '../../config/zoocfg/server-line.ts'
import type { NoPlan } from './change-plan.ts'
import { changedLines, idsOf, noPlan, standInList, withId } from './ensemble.ts'
import type { ConfiguredEnsemble, Server, Sides } from './ensemble.ts'
import { serverValues } from './server-values.ts'

type Views = readonly [ServerView, ...ServerView[]]

/** The time for a plan grows with the third power of the number of servers. */
const PLANNED_SERVERS_MAX = 62
const UNKNOWN_LIST = standInList(3)

/** `members` lacks a line that is unknown, or that Apache refuses. */
export function hasWholeList({ whyListUnknown, effectiveListLines, members }: ServerView): boolean {
  const lines = effectiveListLines.filter(({ key }) => key.startsWith('server.'))
  return whyListUnknown === null && lines.length === members.servers.length
}

export function hasKnownList({ members }: ConfiguredEnsemble): boolean {
  return members !== UNKNOWN_LIST
}

export function readSides(
  before: Deployment,
  after: Deployment,
  releases?: readonly [Release, Release],
): Sides | NoPlan {
  const old = viewsOf(before, releases?.[0])
  const next = viewsOf(after, releases?.[1])
  const count = Math.max(...[...old, ...next].map(({ members }) => members.servers.length))
  if (count > PLANNED_SERVERS_MAX)
    return noPlan(
      `The ensemble has ${count} servers, and zktune plans a rollout for at most ${PLANNED_SERVERS_MAX}.`,
      'Check the server lines. If they are right, plan with a copy of the file that lists fewer servers.',
    )
  const isKnown = [...old, ...next].every(hasWholeList)
  if (!isKnown && listText(old[0]) !== listText(next[0])) {
    const view = [...old, ...next].find((each) => !hasWholeList(each)) ?? old[0]
    return noPlan(
      `The server list may change, and that of ${view.name} is not complete: ${view.whyListUnknown ?? 'a line is invalid'}.`,
      'Specify files with all server lines. The conf command shows those of a running server.',
    )
  }
  const [was, is] = [old, next].map(([{ files }]) => files.container?.replicaCount ?? null)
  if (!isKnown && was !== null && is !== null && was !== is)
    return noPlan(
      'The number of replicas changes, and the files do not have the server list.',
      'Specify the zoo.cfg of a running server, and a copy with the new list.',
    )
  const split = isKnown ? [old, next].find((views) => !isOneEnsemble(views)) : undefined
  if (split !== undefined) {
    return noPlan(
      `The servers of ${(split === old ? before : after).name} have no common server list.`,
      'Give them the same list, or select one server with FILE#NAME.',
    )
  }
  // A release that only one side states is no change.
  const hasReleases = releases !== undefined || [old, next].every(([{ files }]) => files.release !== undefined)
  const ensembleOf = (side: Server['side'], views: Views, others: Views): ConfiguredEnsemble => {
    const members = isKnown ? commonList(views) : UNKNOWN_LIST
    const serverOf = (id: number): Server => {
      const own = ownView(views, id, members)
      const view = own ?? views[0]
      const values = serverValues(view, hasReleases ? view.release : null)
      const written = { values, members: isKnown ? view.members : members }
      // The pods of a StatefulSet all run with the same files.
      const isStandIn = own === undefined && isKnown && view.files.container?.statefulSet === undefined
      const list = own === undefined ? members : written.members
      return { id, side, source: view.files, written, values, members: list, isStandIn }
    }
    const [first = standaloneId(views[0], others), ...rest] = idsOf(members.servers)
    return {
      servers: [serverOf(first), ...rest.map(serverOf)],
      members,
      release: hasReleases ? views[0].release : null,
    }
  }
  return { before: ensembleOf('before', old, next), after: ensembleOf('after', next, old) }
}

function viewsOf({ servers }: Deployment, release: Release | undefined): Views {
  const [first, ...rest] = servers.map((server) => new ServerView(server, release ?? server.release ?? RELEASE_ASSUMED))
  if (first === undefined) throw new TypeError('a deployment has at least one server')
  return [first, ...rest]
}

function listText({ listLines, whyListUnknown }: ServerView): string {
  return JSON.stringify([
    whyListUnknown === null,
    listLines.map(({ key, value }) => [key, value.replace(/\s*#.*/, '').trim()]),
  ])
}

function isOneEnsemble([first, ...others]: Views): boolean {
  const roles = ({ members }: ServerView): string => members.servers.map(({ id, role }) => `${id} ${role}`).join()
  const hasSameGroups = ({ members }: ServerView): boolean =>
    changedLines(first.members, members).every((key) => key.startsWith('server.'))
  return others.every((view) => view.members.servers.length > 1 && roles(view) === roles(first) && hasSameGroups(view))
}

function commonList(views: Views): Members {
  const asOthersHaveIt = (line: ServerLine): ServerLine =>
    views
      .flatMap((view) => (view.id === line.id ? [] : (withId(view.members.servers, line.id) ?? [])))
      .find(({ endpoints }) => !isWildcard(endpoints[0].host)) ?? line
  return { ...views[0].members, servers: views[0].members.servers.map(asOthersHaveIt) }
}

/** By myid, by the name of the container, or by the order. Undefined: the files of another server stand for it. */
function ownView(views: Views, id: number, { servers }: Members): ServerView | undefined {
  const host = withId(servers, id)?.endpoints[0].host
  const open = views.filter((view) => view.id === null)
  return (
    views.find((view) => view.id === id) ??
    open.find(({ files }) => host !== undefined && files.container?.name === host) ??
    (open.length === servers.length ? open[idsOf(servers).indexOf(id)] : undefined)
  )
}

/** The id that the same server has on the other side. */
function standaloneId(view: ServerView, others: Views): number {
  const name = view.files.container?.name ?? null
  const only = (fits: (other: ServerView) => boolean): number | null => {
    const found = others.filter(fits)
    return found.length === 1 && others.length > 1 ? (found[0]?.id ?? null) : null
  }
  const candidates = [
    only(({ files }) => name !== null && files.container?.name === name),
    view.id,
    only((other) => other.written('dataDir') === view.written('dataDir')),
  ]
  const listed = idsOf(others[0].members.servers)
  return candidates.find((id) => id !== null && listed.includes(id)) ?? others[0].voters[0]?.id ?? 1
}
