/**
 * The value of a `server.N` line (QuorumPeer.QuorumServer):
 *
 *   line     address ('|' address)* [';' [client] [';' secureClient]]      secureClient: from release 3.10 on
 *   address  host ':' quorumPort ':' electionPort [':' ('participant' | 'observer')]
 *   client   port | host ':' port
 *   host     a name, an IPv4 address, or an IPv6 address in brackets
 */
import { javaInt } from './java-number.ts'

type PeerRole = 'participant' | 'observer'

interface PeerEndpoint {
  /** Without brackets. */
  readonly host: string
  /** The followers connect to the leader on this port. */
  readonly quorumPort: number
  readonly electionPort: number
}

export interface HostPort {
  /** Without brackets; null if there is only a port, which means all interfaces. */
  readonly host: string | null
  readonly port: number
}

export interface ServerLine {
  readonly id: number
  /** At least one. */
  readonly endpoints: readonly [PeerEndpoint, ...PeerEndpoint[]]
  readonly role: PeerRole
  readonly client: HostPort | null
  readonly secureClient: HostPort | null
}

/** Why a line cannot be read: `what` and `mend` of an error. */
export interface LineProblem {
  readonly problem: 'format' | 'port' | 'equal-ports' | 'role'
  readonly what: string
  readonly mend: string
}

const FORM = 'Write host:2888:3888, host:2888:3888:observer or host:2888:3888;2181.'

/** @returns the line, or what Apache refuses about it */
export function readServerLine(id: number, value: string): ServerLine | LineProblem {
  const [addresses = '', ...clients] = javaSplit(value, ';')
  if (clients.length > 2) return { problem: 'format', what: `"${value}" has more than two client parts`, mend: FORM }
  const endpoints: PeerEndpoint[] = []
  let role: PeerRole | null = null
  for (const address of javaSplit(addresses, '|')) {
    const endpoint = readAddress(address)
    if ('what' in endpoint) return endpoint
    if (endpoint.role !== null && role !== null && endpoint.role !== role) {
      const what = `"${value}" has addresses with different roles`
      return { problem: 'format', what, mend: 'Give every address the same role.' }
    }
    role = role ?? endpoint.role
    endpoints.push({ host: endpoint.host, quorumPort: endpoint.quorumPort, electionPort: endpoint.electionPort })
  }
  const [first, ...others] = endpoints
  if (first === undefined) return { problem: 'format', what: `"${value}" has no address`, mend: FORM }
  const [client, secureClient] = clients.map((part, index) =>
    part === '' && index === 0 && clients.length === 2 ? undefined : readClient(part),
  )
  if (client !== undefined && 'what' in client) return client
  if (secureClient !== undefined && 'what' in secureClient) return secureClient
  return {
    id,
    endpoints: [first, ...others],
    role: role ?? 'participant',
    client: client ?? null,
    secureClient: secureClient ?? null,
  }
}

/** The inverse of `readServerLine`. */
export function serverLineText(line: Omit<ServerLine, 'id'>): string {
  const role = line.role === 'observer' ? ':observer' : ''
  const addresses = line.endpoints.map(
    ({ host, quorumPort, electionPort }) => `${bracketed(host)}:${quorumPort}:${electionPort}${role}`,
  )
  const { client, secureClient } = line
  const secure = secureClient === null ? [] : [hostPortText(secureClient)]
  const clients =
    client === null && secureClient === null ? [] : [client === null ? '' : hostPortText(client), ...secure]
  return [addresses.join('|'), ...clients].join(';')
}

/** A client part: `2181` or `[::]:2181`. */
export function hostPortText({ host, port }: HostPort): string {
  return host === null ? String(port) : `${bracketed(host)}:${port}`
}

export function bracketed(host: string): string {
  return host.includes(':') ? `[${host}]` : host
}

function readAddress(address: string): (PeerEndpoint & { readonly role: PeerRole | null }) | LineProblem {
  const parts = hostAndParts(address)
  if (parts === null || parts.length < 3 || parts.length > 4) {
    return { problem: 'format', what: `"${address}" is not host:quorumPort:electionPort[:role]`, mend: FORM }
  }
  const [host = '', quorumText = '', electionText = '', roleText] = parts
  const quorumPort = readPort(quorumText)
  const electionPort = readPort(electionText)
  if (quorumPort === null || electionPort === null) {
    const wrong = quorumPort === null ? quorumText : electionText
    const what = `"${wrong}" in "${address}" is not a port`
    return { problem: 'port', what, mend: 'Write a number from 0 to 65535, without spaces.' }
  }
  if (quorumPort === electionPort) {
    const what = `"${address}" uses port ${quorumPort} twice`
    return { problem: 'equal-ports', what, mend: 'Use different quorum and election ports.' }
  }
  const role = roleText === undefined ? null : readRole(roleText)
  if (role === undefined) {
    const what = `"${roleText}" in "${address}" is not a role`
    return { problem: 'role', what, mend: 'Write participant or observer.' }
  }
  return { host, quorumPort, electionPort, role }
}

function readClient(text: string): HostPort | LineProblem {
  const parts = hostAndParts(text)
  const portText = parts?.at(-1) ?? ''
  const port = readPort(portText)
  if (parts === null || parts.length > 2) {
    return { problem: 'format', what: `the client part "${text}" is not [host:]port`, mend: FORM }
  }
  if (port === null) {
    const what = `"${portText}" in the client part "${text}" is not a port`
    return { problem: 'port', what, mend: 'Write a number from 0 to 65535.' }
  }
  return { host: parts.length === 2 ? (parts[0] ?? null) : null, port }
}

/** @returns undefined if the word is not a role */
function readRole(text: string): PeerRole | undefined {
  const word = text.trim().toLowerCase()
  return word === 'participant' || word === 'observer' ? word : undefined
}

function readPort(text: string): number | null {
  const port = javaInt(text)
  return port === null || port < 0 || port > 65_535 ? null : port
}

/** The host without its brackets, then the parts between the colons; null for an unclosed bracket. */
function hostAndParts(text: string): readonly string[] | null {
  if (!text.startsWith('[')) return javaSplit(text, ':')
  const match = /^\[([^\]]+)\](?::(.*))?$/.exec(text)
  if (match === null) return null
  const [, host = '', rest] = match
  return rest === undefined ? [host] : [host, ...javaSplit(rest, ':')]
}

/** `String.split` of Java: empty parts at the end are dropped. */
function javaSplit(text: string, separator: string): readonly string[] {
  const parts = text.split(separator)
  while (parts.length > 1 && parts.at(-1) === '') parts.pop()
  return parts
}
