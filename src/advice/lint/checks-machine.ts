/** Rules about servers that share a machine. */
import { outsideOf } from '../../config/deployment/volumes.ts'
import { isWildcard, isLoopback } from '../../config/zoocfg/host-name.ts'
import type { Site } from '../../config/deployment/site.ts'
import type { ServerView } from '../../config/deployment/server-view.ts'
import { inFile, type EnsembleChecks, type EnsembleSite } from './check.ts'
import { hostList } from './ensembles.ts'
import { listenersOf, type Listener } from './listeners.ts'

const THIS_MACHINE = 'localhost'

export const MACHINE_CHECKS: EnsembleChecks = {
  'one-machine-clash': eachPair(function* (server, other) {
    if (isOneProject(server, other)) yield* sharedVolumes(server, other)
    if (!sharesPorts(server, other)) return
    for (const { own, theirs } of clashesOf(server, other))
      if (own.kind !== 'admin' && theirs.kind !== 'admin') yield clashSite(server, own, other, theirs)
    // A container has its own folders.
    if (server.files.container !== undefined || other.files.container !== undefined) return
    for (const key of server.each(['dataDir', 'dataLogDir'])) {
      const path = server.written(key)
      if (path !== null && path === other.written(key))
        yield server.at(key, `${key} is ${path}, the same as in ${other.name}`)
    }
  }),
  'admin-port-shared': eachPair(function* (server, other) {
    if (!sharesPorts(server, other)) return
    for (const { own, theirs } of clashesOf(server, other))
      if (own.kind === 'admin' || theirs.kind === 'admin') yield clashSite(server, own, other, theirs)
  }),
  'host-port-used-twice': eachPair(function* (server, other) {
    const own = server.files.container
    const theirs = other.files.container
    if (own === undefined || theirs === undefined || !isOneProject(server, other)) return
    // With host networking, Docker ignores `ports`.
    if (own.hasHostNetwork || theirs.hasHostNetwork) return
    for (const { hostPort, hostAddress = null, place } of own.ports ?? []) {
      if (
        hostPort === null ||
        theirs.ports?.some((each) => each.hostPort === hostPort && overlap(hostAddress, each.hostAddress ?? null)) !==
          true
      )
        continue
      const what = `port ${hostPort} of the host is also published by ${theirs.name ?? 'another service'}`
      yield { ...inFile(own.file, place), what }
    }
  }),
}

/** Compares each server with the earlier ones, and reports each place once. */
function eachPair(look: (server: ServerView, other: ServerView) => Iterable<Site>) {
  return function* (servers: readonly ServerView[], neighbours: readonly ServerView[]): Iterable<EnsembleSite> {
    for (const [index, server] of servers.entries()) {
      const seen = new Set<string>()
      const near = neighbours.filter((other) => isInOneFile(server, other) || isOnSameHosts(server, other))
      for (const other of server.each([...near, ...servers.slice(0, index)])) {
        for (const site of look(server, other)) {
          const place = `${site.key} ${site.at?.line} ${site.at?.column}`
          if (!seen.has(place)) yield { server, site }
          seen.add(place)
        }
      }
    }
  }
}

/** Services with `profiles` can be alternatives. */
function isInOneFile({ files: one }: ServerView, { files: other }: ServerView): boolean {
  if (one.container?.isOptional === true || other.container?.isOptional === true) return false
  return one.container?.platform === 'compose' && one.container.file === other.container?.file
}

/** One Compose file can also describe the servers of several machines; the server list then has their addresses. */
function isOneProject(server: ServerView, other: ServerView): boolean {
  if (!isInOneFile(server, other)) return false
  const hosts = server.detail(() => [hostOf(server, other), hostOf(other, server)])
  if (hosts === null) return false
  return hosts[0] === hosts[1] || !hosts.every((host) => host !== null && /[.:]/.test(host))
}

/** Two ensembles on the same machines. Files with the same client port can be alternatives instead. */
function isOnSameHosts(server: ServerView, other: ServerView): boolean {
  const both = [server, other]
  if (both.some(({ files }) => files.container !== undefined)) return false
  const differ = (factOf: (view: ServerView) => unknown): boolean => factOf(server) !== factOf(other)
  const isBeside = (): boolean =>
    hostList(server) !== null &&
    !differ(hostList) &&
    differ((view) => view.written('clientPort')) &&
    differ(
      ({ members }) => members.servers.find(({ id }) => id === server.members.servers[0]?.id)?.endpoints[0].quorumPort,
    )
  return server.detail(isBeside) === true
}

function sharesPorts(server: ServerView, other: ServerView): boolean {
  const containers = [server.files.container, other.files.container]
  // Running servers have got their ports.
  if (server.files.isRunning === true || containers.some((each) => each?.hasHostNetwork === false)) return false
  if (isOnSameHosts(server, other)) return true
  const own = hostOf(server, other)
  const theirs = hostOf(other, server)
  if (own === null && theirs === null) return isInOneFile(server, other) && !server.isDistributed
  // The rule myid-used-twice reports two servers with one id.
  return own === theirs && (server.id === null || server.id !== other.id || !server.isDistributed)
}

/**
 * The machine of a server; null: unknown.
 *
 * @param peer knows the address of a server that calls itself 0.0.0.0
 */
function hostOf(server: ServerView, peer: ServerView): string | null {
  const lines = [...server.possibleLines, ...peer.members.servers.filter(({ id }) => id === server.id)]
  const hosts = lines.flatMap(({ endpoints: [{ host }] }) => (isWildcard(host) && server.id !== null ? [] : host))
  const [host = null, ...others] = new Set(hosts.map((each) => (isLoopback(each) ? THIS_MACHINE : each.toLowerCase())))
  return others.length === 0 && !isWildcard(host) ? host : null
}

function* sharedVolumes(server: ServerView, other: ServerView): Iterable<Site> {
  for (const key of server.each(['dataDir', 'dataLogDir'])) {
    const [own = null, theirs] = [server, other].map((each) => outsideOf(each, each.written(key)))
    if (own === null || own.path !== theirs?.path) continue
    const what = `${key} is in ${own.source}, the same as in ${other.name}`
    const file = server.files.container?.file ?? server.files.file
    yield { ...inFile(file, own.place), what, mend: 'Give each server its own volume.' }
  }
}

function* clashesOf(server: ServerView, other: ServerView): Iterable<{ own: Listener; theirs: Listener }> {
  const taken = listenersOf(other, other.ownLine)
  for (const own of listenersOf(server, server.ownLine)) {
    // The rule duplicate-server-address compares the server lines of an ensemble.
    const isInList = ({ memberOf }: Listener): boolean => memberOf !== null && server.isDistributed
    const theirs = taken.find(
      (each) => own.port === each.port && overlap(own.address, each.address) && !(isInList(own) && isInList(each)),
    )
    if (theirs !== undefined) yield { own, theirs }
  }
}

function overlap(address: string | null, other: string | null): boolean {
  return address === other || isWildcard(address) || isWildcard(other)
}

function clashSite(server: ServerView, own: Listener, other: ServerView, theirs: Listener): Site {
  const what = `${own.key} is ${own.port}, the same as ${own.key === theirs.key ? '' : `${theirs.key} `}in ${other.name}`
  const texts = own.kind === 'admin' ? {} : { mend: 'Give each server its own port.' }
  return own.memberOf === null ? server.at(own.key, what, texts) : server.atMember(own.memberOf, what, texts)
}
