import { Socket, createServer, type AddressInfo, type Server } from 'node:net'
import { ElectionGreeting } from './apache/election-greeting.ts'
import { LinkDirection } from './link-direction.ts'
import { PreciseTimers } from '../../base/io/precise-timers.ts'
import { Prng } from '../../base/kernel/prng.ts'
import type { PlannedLink } from '../../plan/model/plan.ts'
import { type RelayTls, relayTls } from './relay-tls.ts'
import { RelayedLink } from './relayed-link.ts'
import type { PeerStores } from './run-certificates.ts'
import type { ServerPorts } from './server-config.ts'

const HOST = '127.0.0.1'
const RETRY_MS = 20
/**
 * Time limit for the target server to accept a relayed connection. The relay must accept a connection before it knows
 * whether the target listens, so it could report a refusal only by closing the connection. An Apache follower gives up
 * on a leader after a closed connection, but retries a refused one for some seconds. The relay therefore retries on its
 * behalf.
 */
const CONNECT_TIMEOUT_MS = 5_000

interface RelayOptions {
  /** Seed of the random numbers for jitter and losses. */
  readonly seed: number
  /** Set if the servers connect to each other with TLS. */
  readonly peerStores?: PeerStores | null
  /** In milliseconds; for tests. */
  readonly connectTimeoutMs?: number
}

/** Ports on which one server reaches another. */
export type PeerPorts = Pick<ServerPorts, 'peer' | 'election'>

/**
 * Simulates network links between the servers of a local ensemble. The servers connect to each other through relay
 * ports, which delay all data according to the link. Client connections are not delayed, and bandwidth is not limited.
 * Opening a connection takes one round trip, as a TCP handshake would. A connection that the target does not accept
 * within some seconds is closed.
 */
export class LinkRelays {
  readonly #servers: Server[] = []
  readonly #sockets = new Set<Socket>()
  readonly #timers = new Set<NodeJS.Timeout>()
  readonly #arrivals = new PreciseTimers()
  readonly #relayPorts = new Map<number, Map<number, PeerPorts>>()
  readonly #links: RelayedLink[] = []
  readonly #prng: Prng
  readonly #connectTimeoutMs: number
  readonly #tls: RelayTls | null
  #isClosed = false

  private constructor({ seed, peerStores = null, connectTimeoutMs = CONNECT_TIMEOUT_MS }: RelayOptions) {
    this.#tls = peerStores && relayTls(peerStores)
    this.#prng = new Prng(seed)
    this.#connectTimeoutMs = connectTimeoutMs
  }

  /** @param ports listening ports of all servers, by id from 1 */
  static async start(
    ports: readonly PeerPorts[],
    links: readonly PlannedLink[],
    options: RelayOptions,
  ): Promise<LinkRelays> {
    const relays = new LinkRelays(options)
    try {
      for (const planned of links) {
        const link = new RelayedLink(planned)
        relays.#links.push(link)
        await relays.#connect(link.a, link.b, ports, link)
        await relays.#connect(link.b, link.a, ports, link)
      }
      return relays
    } catch (error) {
      relays.close()
      throw error
    }
  }

  /** @returns relay ports through which a server reaches the others, by server id; only for servers with a link */
  relayPortsOf(id: number): ReadonlyMap<number, PeerPorts> {
    return this.#relayPorts.get(id) ?? new Map<number, PeerPorts>()
  }

  /** @returns the link between two servers, in both directions; null when their traffic is not relayed */
  linkBetween(one: number, other: number): RelayedLink | null {
    const [a, b] = one < other ? [one, other] : [other, one]
    return this.#links.find((link) => link.a === a && link.b === b) ?? null
  }

  close(): void {
    this.#isClosed = true
    for (const server of this.#servers) server.close()
    for (const timer of this.#timers) clearTimeout(timer)
    for (const socket of this.#sockets) socket.destroy()
    this.#arrivals.close()
  }

  async #connect(from: number, to: number, ports: readonly PeerPorts[], link: RelayedLink): Promise<void> {
    const own = ports[to - 1]
    if (own === undefined) throw new RangeError(`server ${to} has no ports`)
    const prng = this.#prng.fork(`link ${from} ${to}`)
    const [peer, election] = await Promise.all([
      this.#open(own.peer, link, prng, () => null),
      // The relay port for the opposite direction exists before any server connects.
      this.#open(own.election, link, prng, () => {
        const back = this.#relayPorts.get(to)?.get(from)
        return back === undefined ? null : new ElectionGreeting(`${HOST}:${back.election}`)
      }),
    ])
    const relayPorts = this.#relayPorts.get(from) ?? new Map<number, PeerPorts>()
    this.#relayPorts.set(from, relayPorts.set(to, { peer, election }))
  }

  /**
   * @param greetingOf creates the rewriter for the first bytes of a connection; null: forward them unchanged
   * @returns a relay port that forwards to `target`
   */
  #open(target: number, link: RelayedLink, prng: Prng, greetingOf: () => ElectionGreeting | null): Promise<number> {
    const server = createServer({ allowHalfOpen: true, pauseOnConnect: true }, (near) => {
      if (this.#isClosed) return void near.destroy()
      this.#track(near)
      const join = (one: Socket, other: Socket, greeting: ElectionGreeting | null): void => {
        new LinkDirection(one, other, link, { prng, timers: this.#arrivals }, greeting)
        new LinkDirection(other, one, link, { prng, timers: this.#arrivals }, null)
      }
      const onConnected = (far: Socket): void => {
        const greeting = greetingOf()
        if (greeting === null || this.#tls === null) return join(near, far, greeting)
        this.#tls(near, far, (secureNear, secureFar) => join(secureNear, secureFar, greeting))
      }
      const dial = (): void => {
        if (link.isCut) this.#later(RETRY_MS, dial)
        else this.#forward(near, target, performance.now() + this.#connectTimeoutMs, onConnected)
      }
      this.#later(2 * link.delayMs, dial)
    })
    this.#servers.push(server)
    return new Promise((resolve, reject) => {
      server.once('error', reject)
      server.listen(0, HOST, () => resolve((server.address() as AddressInfo).port))
    })
  }

  #forward(near: Socket, target: number, giveUpMs: number, onConnected: (far: Socket) => void): void {
    if (near.destroyed) return
    const far = this.#track(new Socket({ allowHalfOpen: true }))
    const onRefused = (): void => {
      if (this.#isClosed) return
      if (performance.now() > giveUpMs) near.resetAndDestroy()
      else this.#later(RETRY_MS, () => this.#forward(near, target, giveUpMs, onConnected))
    }
    far.once('close', onRefused)
    far.connect({ host: HOST, port: target }, () => {
      far.off('close', onRefused)
      onConnected(far)
    })
  }

  #later(delayMs: number, act: () => void): void {
    const timer = setTimeout(() => {
      this.#timers.delete(timer)
      act()
    }, delayMs)
    this.#timers.add(timer)
  }

  #track(socket: Socket): Socket {
    socket.setNoDelay(true)
    socket.on('error', () => undefined) // `close` follows
    this.#sockets.add(socket)
    socket.once('close', () => this.#sockets.delete(socket))
    return socket
  }
}
