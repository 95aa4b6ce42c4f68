import type { RunPlan } from '../../../plan/model/plan.ts'
import { serverLineText } from '../../../config/zoocfg/server-line.ts'
import { LinkRelays, type PeerPorts } from '../link-relay.ts'
import { holdFreePorts } from '../ports.ts'
import type { PeerStores } from '../run-certificates.ts'
import { LOOPBACK } from '../server-config.ts'
import type { ServerSetup, SetupMember } from './server-setup.ts'

/** The ports of this machine for all names in the setups, and the simulated links between the servers. */
export class NamedPorts {
  /** Links count the servers in this order, from 1. */
  readonly #ids: readonly number[]
  readonly #ports: ReadonlyMap<string, number | undefined>
  #relays: LinkRelays | null = null

  private constructor(ids: readonly number[], ports: ReadonlyMap<string, number | undefined>) {
    this.#ids = ids
    this.#ports = ports
  }

  /** @param peerStores set if the servers connect to each other with TLS */
  static async open(
    setups: readonly ServerSetup[],
    { links, seed }: Pick<RunPlan, 'links' | 'seed'>,
    peerStores: PeerStores | null,
  ): Promise<NamedPorts> {
    const members = setups.flatMap((setup) => setup.members)
    const ids = [...new Set([...setups, ...members].map(({ id }) => id))]
    const names = new Set([
      ...ids.flatMap((id) => ['peer', 'election', 'admin'].map((name) => `${id} ${name}`)),
      ...setups.flatMap(({ id, plainPort, securePort }) => [plainPort, securePort].flatMap((name) => keysOf(id, name))),
      ...members.flatMap(({ id, clientPort }) => keysOf(id, clientPort)),
    ])
    await using held = await holdFreePorts(names.size)
    const ports = new NamedPorts(ids, new Map([...names].map((name, index) => [name, held.ports[index]])))
    const peers = ids.map((id) => ports.#peerPorts(id))
    ports.#relays = await LinkRelays.start(peers, links, { seed, peerStores })
    return ports
  }

  indexOf(id: number): number {
    return this.#ids.indexOf(id)
  }

  client(id: number, name: string): number {
    return this.#port(id, `client ${name}`)
  }

  admin(id: number): number {
    return this.#port(id, 'admin')
  }

  /** By the id of each server to which this one has a link. */
  relayPortsOf(id: number): ReadonlyMap<number, PeerPorts> {
    const relayed = [...(this.#relays?.relayPortsOf(this.indexOf(id) + 1) ?? [])]
    return new Map(relayed.map(([number, ports]) => [this.#ids[number - 1] ?? number, ports]))
  }

  /** The value of `server.ID`. @param readerId the server whose relays the line names; null: no relays */
  lineOf({ id, role, clientPort }: SetupMember, readerId: number | null): string {
    const { peer, election } = (readerId === null ? null : this.relayPortsOf(readerId).get(id)) ?? this.#peerPorts(id)
    return serverLineText({
      endpoints: [{ host: LOOPBACK, quorumPort: peer, electionPort: election }],
      role,
      client: clientPort === null ? null : { host: LOOPBACK, port: this.client(id, clientPort) },
      secureClient: null,
    })
  }

  close(): void {
    this.#relays?.close()
  }

  #peerPorts(id: number): PeerPorts {
    return { peer: this.#port(id, 'peer'), election: this.#port(id, 'election') }
  }

  #port(id: number, name: string): number {
    const port = this.#ports.get(`${id} ${name}`)
    if (port === undefined) throw new RangeError(`server ${id} has no port "${name}"`)
    return port
  }
}

function keysOf(id: number, clientPort: string | null): readonly string[] {
  return clientPort === null ? [] : [`${id} client ${clientPort}`]
}
