/** Selects the ports of all servers of an ensemble. */
import { holdFreePorts, holdPortsFrom } from './ports.ts'
import type { ServerPaths } from './run-folders.ts'
import type { ServerPorts } from './server-config.ts'

/** Client, peer, election, admin and gateway port. */
const PORTS_PER_SERVER = 5

/** Reserves all ports together, so that no two servers get the same one, and releases them just before the start. */
export async function choosePorts(
  replicas: number,
  firstClientPort: number | null,
  hasGateway: boolean,
): Promise<readonly ServerPorts[]> {
  await using clients = firstClientPort === null ? null : await holdPortsFrom(firstClientPort, replicas)
  await using others = await holdFreePorts(replicas * PORTS_PER_SERVER)
  return Array.from({ length: replicas }, (_, index) => {
    const [client = 0, peer = 0, election = 0, admin = 0, gateway = 0] = others.ports.slice(index * PORTS_PER_SERVER)
    return { client: clients?.ports[index] ?? client, peer, election, admin, gateway: hasGateway ? gateway : null }
  })
}

/** @throws RangeError for an unknown server */
export function portsOf(ports: readonly ServerPorts[], paths: ServerPaths): ServerPorts {
  const own = ports[paths.id - 1]
  if (own === undefined) throw new RangeError(`server ${paths.id} has no ports`)
  return own
}
