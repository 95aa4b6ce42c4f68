import { ZktuneError } from '../../base/kernel/errors.ts'
import { validatePath } from '../wire/path.ts'

/**
 * Servers and root znode of a connect string such as `host1:2181,host2:2181/app`. IPv6 addresses need brackets:
 * `[::1]:2181`. The default port is 2181.
 */
export interface ConnectString {
  readonly hosts: readonly Endpoint[]
  /** Starts with `/`; empty when the client sees the whole tree. */
  readonly chroot: string
}

export interface Endpoint {
  readonly host: string
  readonly port: number
}

const PORT_DEFAULT = 2181

/** @throws ZktuneError BadConfigValue, naming the invalid part */
export function parseConnectString(text: string): ConnectString {
  const slash = text.indexOf('/')
  const hostsText = slash === -1 ? text : text.slice(0, slash)
  const chroot = slash === -1 ? '' : text.slice(slash)
  const hosts = hostsText
    .split(',')
    .map((part) => part.trim())
    .filter((part) => part !== '')
    .map((part) => parseEndpoint(part, text))
  if (hosts.length === 0) throw badConnectString(text, 'contains no server')
  if (chroot === '' || chroot === '/') return { hosts, chroot: '' }
  const problem = validatePath(chroot)
  if (problem !== null) throw badConnectString(text, `has an invalid root "${chroot}": it ${problem}`)
  return { hosts, chroot }
}

export function endpointText(endpoint: Endpoint): string {
  return endpoint.host.includes(':') ? `[${endpoint.host}]:${endpoint.port}` : `${endpoint.host}:${endpoint.port}`
}

function parseEndpoint(part: string, text: string): Endpoint {
  const match = /^(?:\[([^\]]+)\]|([^:[\]]+))(?::(\d+))?$/.exec(part)
  const host = match?.[1] ?? match?.[2]
  if (match === null || host === undefined) throw badConnectString(text, `contains "${part}", which is not host:port`)
  const port = match[3] === undefined ? PORT_DEFAULT : Number(match[3])
  if (port < 1 || port > 65_535) throw badConnectString(text, `has port ${port}, which is not between 1 and 65535`)
  return { host, port }
}

function badConnectString(text: string, problem: string): ZktuneError {
  return new ZktuneError('BadConfigValue', {
    where: `connect string "${text}"`,
    what: `it ${problem}`,
    mend: 'Use comma-separated host:port pairs and an optional root znode: 127.0.0.1:2181,127.0.0.1:2182/app.',
  })
}
