import { RealNetwork } from '../../../base/io/real-network.ts'
import { ZktuneError, sentFacts } from '../../../base/kernel/errors.ts'
import type { Connection, ConnectTo } from '../../../base/kernel/ports.ts'
import type { AgentEvent, Tunnelled } from './agent-message.ts'

/** Connections to servers for clients on the other side, which may be in another network. */
export class Tunnels {
  readonly #network = new RealNetwork()
  readonly #connections = new Map<number, Connection>()
  readonly #emit: (event: AgentEvent) => void

  constructor(emit: (event: AgentEvent) => void) {
    this.#emit = emit
  }

  /** @throws ZktuneError CannotConnect */
  open(connection: number, to: ConnectTo): Promise<Tunnelled> {
    return new Promise((resolve, reject) => {
      this.#network.connect(to, (result) => {
        if (result instanceof Error) return reject(result)
        this.#connections.set(connection, result)
        result.handler = {
          onData: (bytes) => this.#emit({ kind: 'data', connection, bytes: bytes.toString('base64') }),
          onDrain: () => undefined,
          onClose: (error) => {
            this.#connections.delete(connection)
            const why = error instanceof ZktuneError ? sentFacts(error, 'tunnel') : null
            this.#emit({ kind: 'closed', connection, why })
          },
        }
        const { remoteHost, remotePort, tls } = result
        resolve({
          remoteHost,
          remotePort,
          tls: tls === null ? null : { protocol: tls.protocol, cipher: tls.cipher },
        })
      })
    })
  }

  write(connection: number, bytes: string): void {
    this.#connections.get(connection)?.write(Buffer.from(bytes, 'base64'))
  }

  close(connection: number): void {
    this.#connections.get(connection)?.destroy()
  }

  closeAll(): void {
    for (const each of this.#connections.values()) each.destroy()
  }
}
