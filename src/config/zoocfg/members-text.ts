import type { Members } from './members.ts'
import type { HostPort, ServerLine } from './server-line.ts'
import { bracketed } from './server-line.ts'

/** For a client part without a host. */
const ANY_HOST = '0.0.0.0'

/**
 * The server list in the format of `/zookeeper/config`, without the version line. Unlike in zoo.cfg, each line has one role
 * after all addresses, and client parts always have a host. A client port from `clientPort` is not included.
 *
 * Source: QuorumServer.toString, QuorumMaj.toString, QuorumHierarchical.toString (Apache ZooKeeper 3.8).
 */
export function membersText({ servers, groups, weights }: Members): string {
  const lines = servers.map((server) => `server.${server.id}=${lineText(server)}`)
  if (groups.size > 0) {
    for (const [group, ids] of groups) lines.push(`group.${group}=${ids.join(':')}`)
    for (const { id } of servers) lines.push(`weight.${id}=${weights.get(id) ?? 1}`)
  }
  return lines.join('\n')
}

function lineText({ endpoints, role, client, secureClient }: ServerLine): string {
  const addresses = endpoints.map(
    ({ host, quorumPort, electionPort }) => `${bracketed(host)}:${quorumPort}:${electionPort}`,
  )
  const clients = [client, secureClient].filter((part) => part !== null).map(clientText)
  return [`${addresses.join('|')}:${role}`, ...clients].join(';')
}

function clientText({ host, port }: HostPort): string {
  return `${bracketed(host ?? ANY_HOST)}:${port}`
}
