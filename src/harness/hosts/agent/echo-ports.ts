/** Ports that are reserved for the servers of this host, and measurements of the way to those of other hosts. */
import { createServer, connect, type Socket } from 'node:net'
import { networkInterfaces } from 'node:os'
import { durationText } from '../../../base/kernel/duration-text.ts'
import { holdFreePorts } from '../../ensemble/ports.ts'
import type { ServerPorts } from '../../ensemble/server-config.ts'
import { explainSystemError } from '../../../base/io/system-error.ts'
import { ZktuneError } from '../../../base/kernel/errors.ts'
import type { PortRange } from '../../../plan/profiles/hosts-file.ts'
import type { HostEndpoint, Reached } from './agent-message.ts'

/** Client, peer and election port, in addition to the AdminServer on the loopback address. */
const PORTS_PER_SERVER = 3
const PINGS = 20
const REACH_TIMEOUT_MS = 3_000

/** Until they are released, the ports answer with what they receive, so that other hosts can measure the round trip. */
export interface EchoPorts {
  readonly servers: readonly ServerPorts[]
  release(): Promise<void>
}

/** @throws ZktuneError BadConfigValue for an address that this host does not have; PortInUse */
export async function holdEchoPorts(count: number, address: string, range: PortRange | null): Promise<EchoPorts> {
  await requireOwnAddress(address)
  const sockets = new Set<Socket>()
  const onConnection = (socket: Socket): void => {
    sockets.add(socket)
    socket.on('error', () => undefined) // `close` follows
    socket.once('close', () => sockets.delete(socket))
    socket.pipe(socket)
  }
  const open = await holdFreePorts(count * PORTS_PER_SERVER, { host: address, onConnection, ...(range && { range }) })
  const own = await holdFreePorts(count)
  return {
    servers: own.ports.map((admin, index) => {
      const [client = 0, peer = 0, election = 0] = open.ports.slice(index * PORTS_PER_SERVER)
      return { host: address, client, peer, election, admin, gateway: null }
    }),
    async release() {
      for (const socket of sockets) socket.destroy()
      await Promise.all([open.release(), own.release()])
    },
  }
}

/** The addresses of this machine that others can reach, IPv4 first. */
export function ownAddresses(): readonly string[] {
  const all = Object.values(networkInterfaces()).flatMap((each) => each ?? [])
  const isLinkLocal = (address: string): boolean => address.startsWith('fe80:')
  const reachable = all.filter(({ internal, address }) => !internal && !isLinkLocal(address))
  const of = (family: string): string[] =>
    reachable.filter((each) => each.family === family).map(({ address }) => address)
  return [...of('IPv4'), ...of('IPv6')]
}

/** A port of the address could be in use, but not this one: the system chooses it. */
function requireOwnAddress(address: string): Promise<void> {
  return new Promise((resolve, reject) => {
    const server = createServer()
    server.once('error', (error) => {
      const own = ownAddresses()
      reject(
        new ZktuneError('BadConfigValue', {
          where: `address ${address}`,
          what: `servers cannot listen on it: ${explainSystemError(error).what}`,
          mend: own.length === 0 ? 'Write an address of this host.' : `This host has ${own.join(', ')}.`,
          cause: error,
        }),
      )
    })
    server.listen({ host: address, port: 0 }, () => server.close(() => resolve()))
  })
}

/** Connects to a port that another host holds, and measures the round trip of a byte. */
export function reach({ host, port }: HostEndpoint): Promise<Reached> {
  return new Promise((resolve) => {
    const socket = connect({ host, port, noDelay: true })
    const tripsMs: number[] = []
    let sentMs = 0
    const end = (reached: Reached): void => {
      clearTimeout(deadline)
      socket.destroy()
      resolve(reached)
    }
    const deadline = setTimeout(
      () => end({ kind: 'failed', why: `no answer within ${durationText(REACH_TIMEOUT_MS)}` }),
      REACH_TIMEOUT_MS,
    )
    const ping = (): void => {
      sentMs = performance.now()
      socket.write('.')
    }
    socket.once('connect', ping)
    socket.on('data', () => {
      tripsMs.push(performance.now() - sentMs)
      if (tripsMs.length < PINGS) return ping()
      // The others waited for a CPU core of one of the hosts.
      end({ kind: 'reached', roundTripMs: Math.min(...tripsMs) })
    })
    socket.on('error', (error) => end({ kind: 'failed', why: explainSystemError(error).what }))
    socket.on('close', () => end({ kind: 'failed', why: 'the connection was closed' }))
  })
}
