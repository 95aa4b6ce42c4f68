import { once } from 'node:events'
import { connect, createServer, type AddressInfo, type Server as Listener, type Socket } from 'node:net'
import { frameReader } from './frames.ts'

const NOTIFICATION_XID = -1
const CLOSE_SESSION = -11
/** create, delete, setData, setACL, multi, create2, createContainer, createTTL */
const WRITES = new Set([1, 2, 5, 7, 14, 15, 19, 21])
/** Connections come from this many loopback addresses, as from the machines of a service. */
const CLIENT_HOSTS = 50

interface Session {
  readonly timeoutMs: number
  /** When a server last accepted or refused the session. */
  answeredAtMs: number
  state: 'connected' | 'disconnected' | 'closed' | 'expired'
}

export class Traffic {
  sentBytes = 0
  notifications = 0
  newSessions = 0
  /** Answered requests by their opcode, without pings. */
  readonly requests: Record<number, number> = {}
  readonly readsMs: number[] = []
  readonly writesMs: number[] = []
}

/** Relays the connections of a program to the servers and counts on the wire. So it works with any client library. */
export class Tap implements Disposable {
  readonly sessions = new Map<bigint, Session>()
  /** Replace it to count from zero. */
  traffic = new Traffic()
  readonly #listeners: Listener[] = []
  readonly #sockets = new Set<Socket>()
  readonly #owners = new WeakMap<Session, Socket>()
  #connections = 0

  /** @returns the address for clients */
  async open(host: string, port: number): Promise<string> {
    const listener = createServer({ noDelay: true }, (client) => {
      const localAddress = `127.0.1.${1 + (this.#connections++ % CLIENT_HOSTS)}`
      const server = connect({ host, port, localAddress, noDelay: true })
      this.#relay(client, server)
      this.#relay(server, client)
      this.#watch(client, server)
    })
    this.#listeners.push(listener)
    await once(listener.listen(0, '127.0.0.1'), 'listening')
    return `127.0.0.1:${(listener.address() as AddressInfo).port}`
  }

  /** Closes the connections of all sessions. A repaired server has no clients until some of them move. */
  disconnect(): void {
    const connected = [...this.sessions.values()].filter(({ state }) => state === 'connected')
    for (const session of connected) this.#owners.get(session)?.destroy()
  }

  [Symbol.dispose](): void {
    for (const listener of this.#listeners) listener.close()
    for (const socket of this.#sockets) socket.destroy()
  }

  #relay(from: Socket, to: Socket): void {
    this.#sockets.add(from)
    from.pipe(to)
    from.on('error', () => to.destroy())
    from.on('close', () => this.#sockets.delete(from))
  }

  #watch(client: Socket, server: Socket): void {
    const pending = new Map<number, { readonly opcode: number; readonly sentAtMs: number }>()
    let askedId: bigint | undefined
    let session: Session | undefined
    const onRequest = (head: Buffer): void => {
      if (askedId === undefined) askedId = head.readBigUInt64BE(20)
      else if (head.readInt32BE(4) >= 0)
        pending.set(head.readInt32BE(4), { opcode: head.readInt32BE(8), sentAtMs: performance.now() })
    }
    const onReply = (head: Buffer, sizeBytes: number): void => {
      const { traffic } = this
      traffic.sentBytes += sizeBytes
      if (session === undefined) {
        session = this.#answered(askedId ?? 0n, head)
        this.#owners.set(session, client)
        return
      }
      const xid = head.readInt32BE(4)
      if (xid === NOTIFICATION_XID) traffic.notifications++
      const request = pending.get(xid)
      if (request === undefined) return
      pending.delete(xid)
      traffic.requests[request.opcode] = (traffic.requests[request.opcode] ?? 0) + 1
      if (request.opcode === CLOSE_SESSION) session.state = 'closed'
      else (WRITES.has(request.opcode) ? traffic.writesMs : traffic.readsMs).push(performance.now() - request.sentAtMs)
    }
    client.on('data', frameReader(onRequest))
    server.on('data', frameReader(onReply))
    client.on('close', () => {
      server.destroy()
      if (session?.state !== 'connected' || this.#owners.get(session) !== client) return
      const wasClosing = [...pending.values()].some(({ opcode }) => opcode === CLOSE_SESSION)
      session.state = wasClosing ? 'closed' : 'disconnected'
    })
  }

  #answered(askedId: bigint, response: Buffer): Session {
    const timeoutMs = response.readInt32BE(8)
    const id = askedId === 0n ? response.readBigUInt64BE(12) : askedId
    if (askedId === 0n) this.traffic.newSessions++
    const answer = { answeredAtMs: Date.now(), state: timeoutMs > 0 ? 'connected' : 'expired' } as const
    const session = Object.assign(this.sessions.get(id) ?? { timeoutMs }, answer)
    this.sessions.set(id, session)
    return session
  }
}
