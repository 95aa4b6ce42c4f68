import type { ClientConnection } from '../clients/client-connection.ts'
import type { AdminFacts } from './admin-facts.ts'

/**
 * The paths on which each connection has a data watch or a persistent watch. Child watches are excluded, as in Apache:
 * its `wchs`, `wchc` and `wchp` read only one of its two watch tables.
 */
export function watchedPaths(facts: AdminFacts): ReadonlyMap<ClientConnection, ReadonlySet<string>> {
  const { watches } = facts.sessions.service.tree
  const byConnection = new Map<ClientConnection, ReadonlySet<string>>()
  for (const connection of facts.sessions.connections()) {
    const paths = new Set<string>()
    for (const index of [watches.data, watches.persistent, watches.recursive]) {
      for (const path of index.pathsOf(connection) ?? []) paths.add(path)
    }
    if (paths.size > 0) byConnection.set(connection, paths)
  }
  return byConnection
}

/** The connections that watch each path; see `watchedPaths`. */
export function watchersByPath(facts: AdminFacts): ReadonlyMap<string, readonly ClientConnection[]> {
  const byPath = new Map<string, ClientConnection[]>()
  for (const [connection, paths] of watchedPaths(facts)) {
    for (const path of paths) {
      const connections = byPath.get(path)
      if (connections === undefined) byPath.set(path, [connection])
      else connections.push(connection)
    }
  }
  return byPath
}

export function watchSummary(facts: AdminFacts): Readonly<Record<'connections' | 'paths' | 'watches', number>> {
  const byConnection = watchedPaths(facts)
  const watched = [...byConnection.values()].flatMap((paths) => [...paths])
  return { connections: byConnection.size, paths: new Set(watched).size, watches: watched.length }
}
