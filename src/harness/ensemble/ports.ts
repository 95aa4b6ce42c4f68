import { createServer, type Server, type Socket, type AddressInfo } from 'node:net'
import { randomInt } from 'node:crypto'
import { ZktuneError } from '../../base/kernel/errors.ts'
import { LOOPBACK } from './server-config.ts'

/**
 * Free ports are chosen below the range that systems use for outgoing connections (from 32768 on Linux, 49152 on
 * macOS). Otherwise an outgoing connection could take the port while its server restarts, and a peer that connects to a
 * stopped server could be connected to itself.
 */
export const FREE_PORTS = { first: 15_000, last: 32_000 } as const
const ATTEMPTS_PER_PORT = 200
/** A port of a starting server looks free, and so does the quorum port of a follower. So this process avoids its latest choices. */
const recentPorts: number[] = []
const RECENT_PORTS_MAX = 2_000

/** Ports that are reserved on this machine until they are released. */
interface HeldPorts extends AsyncDisposable {
  readonly ports: readonly number[]
  /** Releases all ports, so that the servers can use them. Further calls have no effect. */
  release(): Promise<void>
}

/** Where ports are reserved. */
interface HoldOptions {
  /** An address of this machine. Default: the loopback address. */
  readonly host?: string
  /** The ports to choose from. Default `FREE_PORTS`. */
  readonly range?: { readonly first: number; readonly last: number }
  /** Called for each connection. Default: closes it. */
  readonly onConnection?: (socket: Socket) => void
}

/**
 * Reserves free ports by listening on them. Port 0 is not an option, because the ports must be known before the servers
 * start and stay the same after restarts.
 * @throws ZktuneError PortInUse when too few ports are free
 */
export async function holdFreePorts(count: number, options: HoldOptions = {}): Promise<HeldPorts> {
  const { first, last } = options.range ?? FREE_PORTS
  const held: Server[] = []
  for (let attempt = 0; held.length < count; attempt++) {
    if (attempt > count * ATTEMPTS_PER_PORT) {
      await closeAll(held)
      throw new ZktuneError('PortInUse', {
        where: options.host ?? LOOPBACK,
        what: `fewer than ${count} free ports found between ${first} and ${last}`,
        mend: 'Stop some of the programs that use these ports.',
      })
    }
    const port = randomInt(first, last + 1)
    // A range of the user can be too small for that.
    if (options.range === undefined && recentPorts.includes(port)) continue
    if (recentPorts.push(port) > RECENT_PORTS_MAX) recentPorts.shift()
    const server = await listenOn(port, options)
    if (server !== null) held.push(server)
  }
  return heldPorts(held)
}

/**
 * Reserves `count` consecutive ports, starting at `first`.
 * @throws ZktuneError PortInUse, naming the first port that is taken; no port stays reserved
 */
export async function holdPortsFrom(first: number, count: number): Promise<HeldPorts> {
  const held: Server[] = []
  for (let port = first; port < first + count; port++) {
    const server = await listenOn(port)
    if (server === null) {
      await closeAll(held)
      throw new ZktuneError('PortInUse', {
        where: `${LOOPBACK}:${port}`,
        what: 'the port is already in use',
        mend: `Use a first port that starts a range of ${count} free ports, or omit it to use any free ports.`,
      })
    }
    held.push(server)
  }
  return heldPorts(held)
}

function heldPorts(held: readonly Server[]): HeldPorts {
  const ports = held.map((server) => (server.address() as AddressInfo).port)
  const release = (): Promise<void> => closeAll(held)
  return { ports, release, [Symbol.asyncDispose]: release }
}

/** @returns null when the port is not available */
function listenOn(port: number, { host = LOOPBACK, onConnection }: HoldOptions = {}): Promise<Server | null> {
  return new Promise((resolve) => {
    if (port > 65_535) return resolve(null)
    const server = createServer({ noDelay: true }, onConnection ?? ((socket) => socket.destroy()))
    server.once('error', () => resolve(null))
    server.listen({ host, port, exclusive: true }, () => resolve(server))
  })
}

async function closeAll(servers: readonly Server[]): Promise<void> {
  await Promise.all(servers.map((server) => new Promise((resolve) => server.close(resolve))))
}
