/** Rules that compare the files of several servers of one ensemble. */
import { isWildcard } from '../../config/zoocfg/host-name.ts'
import type { EnsembleChecks, EnsembleSite } from './check.ts'
import type { ServerLine } from '../../config/zoocfg/server-line.ts'
import type { ServerView } from '../../config/deployment/server-view.ts'

const EQUAL_KEYS = [
  'tickTime',
  'initLimit',
  'syncLimit',
  'reconfigEnabled',
  'jute.maxbuffer',
  'DigestAuthenticationProvider.digestAlg',
  'fips-mode',
]

export const ENSEMBLE_CHECKS: EnsembleChecks = {
  'quorum-settings-differ': function* (servers) {
    const [first, ...others] = servers
    if (first === undefined) return
    for (const server of first.each(others)) {
      for (const key of server.each(EQUAL_KEYS)) {
        const own = effective(server, key)
        const theirs = effective(first, key)
        if (own !== theirs) yield differs(server, key, `${key} is ${own}, but ${theirs} in ${first.name}`)
      }
      yield* differingLists(server, first)
    }
  },
  'observer-master-differs': function* (servers) {
    const [first, ...others] = servers
    for (const server of first === undefined ? [] : others) {
      const own = effective(server, 'observerMasterPort')
      const theirs = first && effective(first, 'observerMasterPort')
      if (own !== theirs) {
        yield differs(server, 'observerMasterPort', `observerMasterPort is ${own}, but ${theirs} in ${first?.name}`)
      }
    }
  },
  'myid-used-twice': function* (servers) {
    const taken = new Map<number, string>()
    for (const server of servers) {
      const { myid } = server
      if (myid === null || server.id === null) continue
      const other = taken.get(server.id)
      taken.set(server.id, server.files.made === undefined ? myid.file : server.name)
      const what = `the server id ${server.id} is also in ${other}`
      if (other !== undefined) yield { server, site: { entry: null, key: null, file: myid.file, what } }
    }
  },
}

function differs(server: ServerView, key: string | null, what: string): EnsembleSite {
  return { server, site: key === null ? { entry: null, key, what } : server.at(key, what) }
}

function effective(server: ServerView, key: string): string {
  return server.written(key) ?? String(server.defaultOf(key) ?? 'not set')
}

/**
 * Compares two server lists. Client parts and the order of the lines may differ, and a server may use a wildcard for its own
 * address.
 */
function* differingLists(server: ServerView, first: ServerView): Iterable<EnsembleSite> {
  const what = `differs from ${first.name}`
  const ids = new Set([...server.members.servers, ...first.members.servers].map(({ id }) => id))
  for (const id of [...ids].sort((one, other) => one - other)) {
    const [own, theirs] = [server, first].map((each) => each.members.servers.find((line) => line.id === id))
    if (own !== undefined && theirs !== undefined && isSameServer(own, theirs)) continue
    const key = `server.${id}`
    if (own !== undefined) yield { server, site: server.atMember(key, `${key} ${what}`) }
    else yield { server, site: { entry: null, key, what: `${key} is missing, but ${first.name} has it` } }
  }
  const [own, theirs] = [server, first].map(({ members: { groups, weights } }) =>
    JSON.stringify([[...groups], [...weights]]),
  )
  if (own !== theirs) yield differs(server, null, `the list of groups and weights ${what}`)
}

function isSameServer(one: ServerLine, other: ServerLine): boolean {
  const hosts = [one, other].map(({ endpoints }) => endpoints.map(({ host }) => host.toLowerCase()).join())
  const ports = [one, other].map(({ endpoints }) =>
    endpoints.map(({ quorumPort, electionPort }) => `${quorumPort}:${electionPort}`).join(),
  )
  const isHostSame = hosts[0] === hosts[1] || hosts.some((host) => isWildcard(host ?? null))
  return one.role === other.role && ports[0] === ports[1] && isHostSame
}
