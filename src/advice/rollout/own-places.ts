/**
 * One file often stands for all servers, but its addresses, ports and folders can fit only one of them. The others get theirs from
 * their server lines, or else an edit asks the operator for them.
 */
import { RELEASE_ASSUMED } from '../../config/catalogue/release.ts'
import { ServerView } from '../../config/deployment/server-view.ts'
import { isLoopback, isSameHost, isWildcard } from '../../config/zoocfg/host-name.ts'
import type { ServerLine } from '../../config/zoocfg/server-line.ts'
import type { OwnPlace } from './change-plan.ts'
import { plainValue, textOf, withId, type ConfiguredEnsemble, type Server, type Sides } from './ensemble.ts'

/** The setting with the address of each port. */
export const ADDRESS_KEYS: Readonly<Record<string, string>> = {
  clientPort: 'clientPortAddress',
  secureClientPort: 'secureClientPortAddress',
  'admin.serverPort': 'admin.serverAddress',
  'metricsProvider.httpPort': 'metricsProvider.httpHost',
}

/** All loopback addresses belong to one machine. */
export function sharesMachine(line: ServerLine, lines: readonly ServerLine[]): boolean {
  const own = hostOf(line)
  const isNeighbour = (host: string): boolean => isSameHost(own, host) || (isLoopback(own) && isLoopback(host))
  return !isWildcard(own) && lines.some((other) => other.id !== line.id && isNeighbour(hostOf(other)))
}

/** Whether other servers of the list cannot bind this address too. */
export function isOwnAddress(address: string | null, lines: readonly ServerLine[]): boolean {
  if (address === null || isWildcard(address) || new Set(lines.map(hostOf)).size < 2) return false
  return !isLoopback(address) || lines.some((line) => namesAddress(line, address))
}

export function withOwnPlaces({ before, after }: Sides): Sides {
  const placed = ({ servers: [first, ...rest], ...ensemble }: ConfiguredEnsemble): ConfiguredEnsemble => ({
    ...ensemble,
    servers: [withDerivedValues(first), ...rest.map(withDerivedValues)],
  })
  return { before: placed(before), after: placed(after) }
}

/** The settings and server lines whose value in this state fits only another server. */
export function unknownPlaces(server: Server): ReadonlyMap<string, OwnPlace> {
  const { id, members, values, isStandIn = false } = server
  const line = withId(members.servers, id)
  const places = new Map<string, OwnPlace>()
  if (!isStandIn || line === undefined) return places
  const isShared = sharesMachine(line, members.servers)
  for (const [portKey, addressKey] of Object.entries(ADDRESS_KEYS)) {
    const address = textOf(server, addressKey)
    const isOwn = isOwnAddress(address, members.servers)
    if (isOwn && !namesAddress(line, address)) places.set(addressKey, 'address')
    const port = textOf(server, portKey)
    const isFixed = port !== null && Number(port) > 0 && port !== listedPortOf(line, portKey)
    const hasOwnHost = members.servers.every((other) => other === line || !isSameHost(hostOf(other), hostOf(line)))
    if (isShared && isFixed && !(isOwn && hasOwnHost)) places.set(portKey, 'port')
  }
  for (const key of ['dataDir', 'dataLogDir'])
    if (isShared && values.has(key) && /^([/\\]|[a-z]:)/i.test(textOf(server, key) ?? '')) places.set(key, 'folder')
  for (const key of values.keys())
    if (key.endsWith('Store.location') && namesOtherServer(textOf(server, key) ?? '', line, members.servers))
      places.set(key, 'file')
  // Each server has 0.0.0.0 in its own line.
  if (members.servers.some((each) => isWildcard(hostOf(each))))
    for (const each of members.servers) places.set(`server.${each.id}`, 'host')
  return places
}

/** `/security/zk1.keystore.jks` belongs to the host `zk1.example.com`. */
function namesOtherServer(path: string, own: ServerLine, lines: readonly ServerLine[]): boolean {
  const wordsOf = (text: string): string => ` ${text.toLowerCase().replaceAll(/[^a-z\d]+/g, ' ')} `
  const isNamed = (line: ServerLine): boolean =>
    wordsOf(path).includes(wordsOf(hostOf(line).replace(/^([a-z][^.]*)\..*/i, '$1')))
  return !isNamed(own) && lines.filter(isNamed).length === 1
}

function withDerivedValues(server: Server): Server {
  const { id, members, isStandIn = false } = server
  const line = withId(members.servers, id)
  if (!isStandIn || line === undefined) return server
  const owner = ownerLine(server)
  if (owner === line) return { ...server, isStandIn: false }
  const values = new Map(server.values)
  for (const [portKey, addressKey] of Object.entries(ADDRESS_KEYS)) {
    const address = textOf(server, addressKey)
    const index = owner === undefined ? -1 : addressesIn(owner).indexOf(address)
    const own = isOwnAddress(address, members.servers) ? (addressesIn(line)[index] ?? null) : null
    if (own !== null && !isWildcard(own)) values.set(addressKey, plainValue(own))
    const port = listedPortOf(line, portKey)
    if (port !== null && owner !== undefined && textOf(server, portKey) === listedPortOf(owner, portKey))
      values.set(portKey, plainValue(port))
  }
  const hasObservers = members.servers.some(({ role }) => role === 'observer')
  if (hasObservers && textOf(server, 'peerType')?.toLowerCase() === 'observer' && line.role !== 'observer')
    values.delete('peerType')
  return { ...server, values }
}

/** The line of the server whose files these are. Undefined: the files do not tell. */
function ownerLine(server: Server): ServerLine | undefined {
  const lines = server.members.servers
  const only = (fits: (line: ServerLine) => boolean): ServerLine | undefined => {
    const [line, other] = lines.filter(fits)
    return other === undefined ? line : undefined
  }
  const { id } = new ServerView(server.source, RELEASE_ASSUMED)
  const addresses = Object.values(ADDRESS_KEYS)
    .map((key) => textOf(server, key))
    .filter((address) => isOwnAddress(address, lines))
  return (
    only((line) => line.id === id) ??
    only((line) => isWildcard(hostOf(line))) ??
    only((line) => addresses.some((address) => namesAddress(line, address))) ??
    only(({ client }) => client !== null && String(client.port) === textOf(server, 'clientPort'))
  )
}

function hostOf({ endpoints }: ServerLine): string {
  return endpoints[0].host
}

function addressesIn(line: ServerLine): readonly (string | null | undefined)[] {
  return [line.client?.host ?? undefined, line.secureClient?.host ?? undefined, hostOf(line)]
}

function namesAddress(line: ServerLine, address: string | null): boolean {
  return addressesIn(line).includes(address)
}

function listedPortOf({ client, secureClient }: ServerLine, key: string): string | null {
  const ports: Readonly<Record<string, ServerLine['client']>> = { clientPort: client, secureClientPort: secureClient }
  return ports[key]?.port.toString() ?? null
}
