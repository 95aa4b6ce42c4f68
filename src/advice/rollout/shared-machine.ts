/** Servers that would run side by side on one machine. */
import { storageOf, volumeOf } from '../../config/deployment/volumes.ts'
import { isSameHost } from '../../config/zoocfg/host-name.ts'
import type { ServerLine } from '../../config/zoocfg/server-line.ts'
import type { NoPlan } from './change-plan.ts'
import { clientPortOf, noPlan, withId, type Server, type Sides } from './ensemble.ts'

/** A server must not join with a folder or a port of one that still runs. */
export function sharingRefusal({ before, after, downIds = [] }: Sides): NoPlan | null {
  for (const joiner of after.servers) {
    const line = withId(after.members.servers, joiner.id)
    if (line === undefined || isOnSameHost(line, withId(before.members.servers, joiner.id))) continue
    const neighbours = before.servers.filter(({ id }) => isOnSameHost(line, withId(before.members.servers, id)))
    // One file for several servers of a machine does not have the folders and ports of each.
    const areDescribed = new Set(neighbours.map(({ source }) => source)).size === neighbours.length
    for (const old of before.servers.filter(
      ({ id }) => id !== joiner.id && (!downIds.includes(id) || withId(after.servers, id) !== undefined),
    )) {
      const isBeside = areDescribed && neighbours.includes(old) && joiner.source.container === undefined
      const placesOf = isBeside ? placesOnHost : composeVolumes
      const shared = [...placesOf(joiner)].find(([place]) => placesOf(old).has(place))?.[1]
      if (shared === undefined || (!isBeside && [before, after].some(({ servers }) => shareFiles(servers)))) continue
      return noPlan(
        `Server ${joiner.id} would use ${shared} of server ${old.id}, which still runs.`,
        `Give server ${joiner.id} folders and ports of its own. If it takes the place of server ${old.id}, keep the id ${old.id}.`,
      )
    }
  }
  return null
}

function isOnSameHost(one: ServerLine | undefined, other: ServerLine | undefined): boolean {
  return one?.endpoints.some(({ host }) => other?.endpoints.some((each) => isSameHost(each.host, host))) === true
}

function shareFiles(servers: readonly Server[]): boolean {
  return new Set(servers.map(({ source }) => source)).size < servers.length
}

/** The words for each place, by an identity that is the same for all its spellings. */
type Places = ReadonlyMap<string, string>

function foldersOf({ values }: Server): readonly string[] {
  return ['dataDir', 'dataLogDir'].flatMap((key) => values.get(key)?.shown ?? [])
}

function placesOnHost(server: Server): Places {
  const endpoints = withId(server.members.servers, server.id)?.endpoints ?? []
  const ports = [
    clientPortOf(server, 'clientPort') ?? [],
    clientPortOf(server, 'secureClientPort') ?? [],
    endpoints.flatMap(({ quorumPort, electionPort }) => [quorumPort, electionPort]),
  ].flat()
  return new Map<string, string>([
    ...foldersOf(server).map(
      (path) => [storageOf({ files: server.source }, path, null), `the folder ${path}`] as const,
    ),
    ...ports.map((port) => [`port ${port}`, `the port ${port}`] as const),
  ])
}

function composeVolumes(server: Server): Places {
  const { container } = server.source
  return new Map(
    foldersOf(server).flatMap((path) => {
      const volume = container && volumeOf(container, path)?.source
      return volume === undefined
        ? []
        : [[storageOf({ files: server.source }, path, null), `the volume ${volume}`] as const]
    }),
  )
}
