import { ZktuneError } from '../../../base/kernel/errors.ts'
import { counted } from '../../../base/text/numbers.ts'
import type { RemoteAccess } from '../../../plan/model/engine.ts'
import { endpointText, parseConnectString, type Endpoint } from '../../../protocol/client/connect-string.ts'

export interface AdminPorts {
  /** Port of every server's AdminServer; null: do not query it. */
  readonly adminPort: number | null
  /** These ports replace `adminPort`. The key is the address of the server, such as `zk1:2181`. */
  readonly adminPortByServer?: ReadonlyMap<string, number>
}

/** Assigns the ports of `--admin-port` to the servers. @throws ZktuneError UsageConflict if their numbers differ */
export function adminPortsAt(connect: string, { adminPort, adminPorts }: RemoteAccess): AdminPorts {
  if (adminPorts === undefined) return { adminPort }
  const where = '--admin-port'
  if (/^k8s:\//i.test(connect))
    throw new ZktuneError('UsageConflict', { where, what: 'all pods have the same port', mend: 'Specify one port.' })
  const { hosts } = parseConnectString(connect)
  if (hosts.length !== adminPorts.length) {
    const what = `got ${adminPorts.length} ports for ${counted(hosts.length, 'server')} (${connect})`
    const mend = 'Specify one port for all servers, or one for each server in the same order.'
    throw new ZktuneError('UsageConflict', { where, what, mend })
  }
  const pairs = hosts.map((host, index) => [endpointText(host), adminPorts[index] ?? adminPort] as const)
  return { adminPort, adminPortByServer: new Map(pairs) }
}

export function adminPortOf(server: Endpoint, { adminPort, adminPortByServer }: AdminPorts): number | null {
  return adminPortByServer?.get(endpointText(server)) ?? adminPort
}
