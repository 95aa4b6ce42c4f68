import type { AgentCalls } from './agent/agent-message.ts'
import type { RunningServer } from '../ensemble/ensemble.ts'
import type { AgentConnection } from './agent-connection.ts'

type PartCall = {
  [Name in keyof AgentCalls]: AgentCalls[Name] extends (part: string, ...rest: infer Rest) => Promise<infer Result>
    ? { readonly args: Rest; readonly result: Result }
    : never
}

/** The servers of an ensemble that one host runs. */
export class HostServers {
  readonly host: string
  readonly ids: readonly number[]
  readonly #agent: AgentConnection
  /** Identifies these servers in messages. */
  readonly part: string
  #known: readonly RunningServer[] = []

  constructor(agent: AgentConnection, part: string, ids: readonly number[]) {
    this.host = agent.host
    this.ids = ids
    this.#agent = agent
    this.part = part
  }

  /** @throws the error of the agent; ConnectionLost */
  call<Name extends keyof AgentCalls>(
    name: Name,
    ...args: PartCall[Name]['args']
  ): Promise<Awaited<ReturnType<AgentCalls[Name]>>> {
    return this.#agent.call(name, ...([this.part, ...args] as unknown as Parameters<AgentCalls[Name]>))
  }

  /** The same, but with `lost` for a host that cannot be reached. */
  async callOr<Name extends keyof AgentCalls>(
    lost: Awaited<ReturnType<AgentCalls[Name]>>,
    name: Name,
    ...args: PartCall[Name]['args']
  ): Promise<Awaited<ReturnType<AgentCalls[Name]>>> {
    try {
      return await this.call(name, ...args)
    } catch (error) {
      if (this.#agent.error !== null) return lost
      throw error
    }
  }

  /** The same without a wait. It fails only if the host is lost, and its servers with it. */
  tell<Name extends keyof AgentCalls>(name: Name, ...args: PartCall[Name]['args']): void {
    this.call(name, ...args).catch(() => undefined)
  }

  async servers(): Promise<readonly RunningServer[]> {
    const down = this.#known.map((server) => ({ ...server, role: 'down' as const }))
    const servers = await this.callOr(down, 'servers')
    this.#known = servers.map((server) => ({ ...server, machine: this.host }))
    return this.#known
  }
}
