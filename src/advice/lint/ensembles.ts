import { isWildcard, isLoopback } from '../../config/zoocfg/host-name.ts'
import { ServerView } from '../../config/deployment/server-view.ts'
import type { DeployedServer } from '../../config/deployment/deployment.ts'
import type { Release } from '../../config/catalogue/release.ts'

/** Groups files by ensemble: server lists with a common address belong together. A standalone server is alone. */
export function ensemblesOf(
  files: readonly DeployedServer[],
  release: Release,
): readonly (readonly DeployedServer[])[] {
  const ensembles: { readonly members: DeployedServer[]; readonly addresses: Set<string> }[] = []
  for (const each of files) {
    const addresses = addressesIn(each, release)
    const known = ensembles.filter((ensemble) => [...addresses].some((address) => ensemble.addresses.has(address)))
    const [first, ...others] = known
    if (first === undefined) {
      ensembles.push({ members: [each], addresses })
      continue
    }
    // This file can connect ensembles that looked separate.
    for (const other of others) {
      first.members.push(...other.members)
      for (const address of other.addresses) first.addresses.add(address)
      ensembles.splice(ensembles.indexOf(other), 1)
    }
    first.members.push(each)
    for (const address of addresses) first.addresses.add(address)
  }
  return ensembles.map(({ members }) => members)
}

/** For each ensemble, the servers of the earlier ones that can share a machine with it. */
export function neighboursOf(
  ensembles: readonly (readonly DeployedServer[])[],
  release: Release,
): readonly (readonly DeployedServer[])[] {
  const hosts = ensembles.map(([first]) => (first === undefined ? null : hostList(new ServerView(first, release))))
  return ensembles.map((_, index) =>
    ensembles.slice(0, index).flatMap((earlier, earlierIndex) => {
      const hasSameHosts = hosts[index] !== null && hosts[index] === hosts[earlierIndex]
      return earlier.filter(({ container }) => container !== undefined || hasSameHosts)
    }),
  )
}

/** A text that is equal for server lists with the same machines; null if the list does not name them all. */
export function hostList({ members }: ServerView): string | null {
  const hosts = members.servers.map(({ endpoints: [{ host }] }) => host.toLowerCase())
  const isNamed = hosts.length > 1 && !hosts.some((host) => isWildcard(host) || isLoopback(host))
  return isNamed ? hosts.sort().join(' ') : null
}

function addressesIn(files: DeployedServer, release: Release): Set<string> {
  const { servers } = new ServerView(files, release).members
  // The containers of the official image all have the same single line, and each server can call itself 0.0.0.0.
  const endpoints = servers.length < 2 ? [] : servers.flatMap((line) => line.endpoints)
  const named = endpoints.filter(({ host }) => !isWildcard(host))
  return new Set(
    (named.length > 0 ? named : endpoints).map(({ host, quorumPort }) => `${host.toLowerCase()}:${quorumPort}`),
  )
}
