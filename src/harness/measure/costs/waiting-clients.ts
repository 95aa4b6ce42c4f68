/**
 * Clients on all servers that time out and reconnect as Apache's Java client does. Each repeats a write until it succeeds, and
 * replaces an expired session, as an application would.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { RealNetwork } from '../../../base/io/real-network.ts'
import { untilAborted } from '../../../base/io/until-aborted.ts'
import type { ZooKeeperClient } from '../../../protocol/client/zookeeper-client.ts'
import { ZooKeeperError } from '../../../protocol/client/zookeeper-error.ts'
import type { Ensemble } from '../../ensemble/ensemble.ts'
import { clientOf } from '../generators/steady-clients.ts'
import type { PlannedClient } from './client-mix.ts'

/** One client in one fault. Its timeout and its ephemeral are as the servers granted them. */
export interface ClientWait extends Omit<PlannedClient, 'order'> {
  /** The longest time from the first try of a write to its success; null: the client still waits. */
  readonly waitMs: number | null
  readonly hasExpired: boolean
}

const WRITE_PAUSE_MS = 200
const RETRY_MS = 10
const POLL_MS = 50
const CONNECT_TIMEOUT_MS = 60_000
const PATH = '/zktune-waiting'

export class WaitingClients implements AsyncDisposable {
  readonly #clients: readonly WaitingClient[]

  /** @param hasOwnAddresses each connects from another loopback address, so that maxClientCnxns does not limit them */
  constructor(ensemble: Ensemble, mix: readonly PlannedClient[], hasOwnAddresses: boolean) {
    this.#clients = mix.map((planned, index) => {
      const own = hasOwnAddresses ? { network: new RealNetwork(`127.2.0.${index + 1}`) } : {}
      const all = ensemble.hosts.split(',')
      const hosts = planned.order.map((server) => all[server]).join(',')
      const { sessionTimeoutMs } = planned
      return new WaitingClient(planned, (hostOrder) =>
        clientOf(ensemble, hosts, { ...own, sessionTimeoutMs, hostOrder, pausesAsJava: true }),
      )
    })
  }

  /** Opens the sessions, and then begins the writes. @throws ZktuneError CannotConnect and the like, Interrupted */
  async begin(signal: AbortSignal): Promise<void> {
    await untilAborted(Promise.all(this.#clients.map((client) => client.open())), signal)
    signal.throwIfAborted()
    for (const [index, client] of this.#clients.entries()) client.begin((WRITE_PAUSE_MS * index) / this.#clients.length)
  }

  /** For each client, the times of its writes by `performance.now()`. */
  get writesMs(): readonly (readonly number[])[] {
    return this.#clients.map(({ writesMs }) => writesMs)
  }

  /** Call it when the ensemble works again. Waits until each client has written once more, or for `patienceMs`. */
  async waits(patienceMs: number, signal: AbortSignal): Promise<readonly ClientWait[]> {
    const sinceMs = performance.now()
    for (;;) {
      await sleep(POLL_MS)
      signal.throwIfAborted()
      const waits = this.#clients.map((client) => client.waitIfWritten(sinceMs))
      if (waits.every(({ waitMs }) => waitMs !== null) || performance.now() - sinceMs > patienceMs) return waits
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#clients.map((client) => client.close()))
  }
}

type Connect = (hostOrder: 'given' | 'random') => ZooKeeperClient

class WaitingClient {
  readonly writesMs: number[] = []
  readonly #planned: PlannedClient
  readonly #connect: Connect
  #client: ZooKeeperClient
  #path = ''
  #hasEphemeral = false
  #hasExpired = false
  #longestMs = 0
  #loop: Promise<void> | null = null
  #isOver = false

  constructor(planned: PlannedClient, connect: Connect) {
    this.#planned = planned
    this.#connect = connect
    this.#client = connect('given')
  }

  async open(): Promise<void> {
    await this.#client.connected({ timeoutMs: CONNECT_TIMEOUT_MS })
    this.#path = await this.#client.create(`${PATH}-`, '', { mode: 'persistentSequential' })
    if (!this.#planned.hasEphemeral) return
    try {
      await this.#client.create(`${this.#path}/owner`, '', { mode: 'ephemeral' })
      this.#hasEphemeral = true
    } catch (error) {
      if (!(error instanceof ZooKeeperError) || error.codeName !== 'EPHEMERALONLOCALSESSION') throw error
    }
  }

  begin(afterMs: number): void {
    this.#loop = sleep(afterMs).then(() => this.#repeat())
  }

  waitIfWritten(sinceMs: number): ClientWait {
    return {
      sessionTimeoutMs: this.#client.sessionTimeoutMs,
      hasEphemeral: this.#hasEphemeral,
      isCounted: this.#planned.isCounted,
      waitMs: (this.writesMs.at(-1) ?? 0) > sinceMs ? this.#longestMs : null,
      hasExpired: this.#hasExpired,
    }
  }

  async close(): Promise<void> {
    this.#isOver = true
    await this.#client.close({ deadlineMs: 1_000 })
    await this.#loop
  }

  async #repeat(): Promise<void> {
    let firstTryMs = performance.now()
    while (!this.#isOver) {
      try {
        await this.#client.setData(this.#path, '')
        this.writesMs.push(performance.now())
        this.#longestMs = Math.max(this.#longestMs, performance.now() - firstTryMs)
        await sleep(WRITE_PAUSE_MS)
        firstTryMs = performance.now()
      } catch {
        if (this.#client.state === 'expired' && !this.#isOver) {
          this.#hasExpired = true
          this.#client = this.#connect('random')
        }
        await sleep(RETRY_MS)
      }
    }
  }
}
