/** A light load from several sessions, during which servers are stopped or killed. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { ClientOptions } from '../../../protocol/client/client-options.ts'
import { ZooKeeperClient } from '../../../protocol/client/zookeeper-client.ts'
import type { Ensemble } from '../../ensemble/ensemble.ts'
import { RealClock } from '../../../base/io/real-clock.ts'
import { RealEntropy } from '../../../base/io/real-entropy.ts'
import { RealNetwork } from '../../../base/io/real-network.ts'

/** Enough for connections to each server, and few enough for a negligible load. */
export const STEADY_CLIENTS = 6
const SESSION_TIMEOUT_MS = 10_000
const CONNECT_TIMEOUT_MS = 30_000
const RETRY_MS = 5

/** A client with the same TLS and authentication as the other clients of the run. */
export function clientOf(
  ensemble: Ensemble,
  hosts = ensemble.hosts,
  own: Partial<ClientOptions> = {},
): ZooKeeperClient {
  const { chroot, tls, digest, sasl, network = new RealNetwork() } = ensemble
  const client = new ZooKeeperClient({
    network,
    clock: new RealClock(),
    entropy: new RealEntropy(),
    connectString: `${hosts}${chroot}`,
    sessionTimeoutMs: SESSION_TIMEOUT_MS,
    ...(tls === null ? {} : { tls: tls.client }),
    sasl,
    ...own,
  })
  if (digest !== null) client.addAuth('digest', digest).catch(() => undefined)
  return client
}

/** The longest time between two successful operations since a given moment. */
class Gap {
  readonly sinceMs: number
  lastMs: number
  longestMs = 0
  /** The time of the operation that ended the longest gap. */
  longestEndMs: number

  constructor(nowMs: number) {
    this.sinceMs = nowMs
    this.lastMs = nowMs
    this.longestEndMs = nowMs
  }

  onAcknowledged(nowMs: number): void {
    if (nowMs - this.lastMs > this.longestMs) {
      this.longestMs = nowMs - this.lastMs
      this.longestEndMs = nowMs
    }
    this.lastMs = nowMs
  }
}

interface SteadyOptions {
  /** Default `write`. */
  readonly operation?: 'write' | 'read'
  /** The connect string. Default: all servers. */
  readonly hosts?: string
  /** Pause of each session between two operations. Default 0. */
  readonly pauseMs?: number
  /** Called after each successful operation with its time by `performance.now()`. */
  readonly onAcknowledged?: (nowMs: number) => void
}

/** Sessions that write or read one znode in a loop, each after the last reply, and continue after errors. */
export class SteadyClients implements AsyncDisposable {
  readonly #clients: ZooKeeperClient[]
  readonly #loops: readonly Promise<void>[]
  #gap = new Gap(performance.now())
  #isOver = false

  private constructor(ensemble: Ensemble, clients: readonly ZooKeeperClient[], path: string, options: SteadyOptions) {
    this.#clients = [...clients]
    const act = async (client: ZooKeeperClient): Promise<unknown> =>
      options.operation === 'read' ? await client.getData(path) : await client.setData(path, '')
    this.#loops = clients.map((_, index) => this.#repeat(ensemble, index, act, options))
  }

  /** @throws ZktuneError CannotConnect and the like, Interrupted */
  static async open(
    ensemble: Ensemble,
    signal: AbortSignal | null,
    options: SteadyOptions = {},
  ): Promise<SteadyClients> {
    const clients = Array.from({ length: STEADY_CLIENTS }, () => clientOf(ensemble, options.hosts))
    try {
      await Promise.all(
        clients.map((each) => each.connected({ signal: signal ?? undefined, timeoutMs: CONNECT_TIMEOUT_MS })),
      )
      const path = await (clients[0] as ZooKeeperClient).create('/zktune-steady-', '', {
        mode: 'persistentSequential',
      })
      return new SteadyClients(ensemble, clients, path, options)
    } catch (error) {
      await Promise.all(clients.map((each) => each.close({ deadlineMs: 0 })))
      throw error
    }
  }

  /** Starts a new search for the longest gap. */
  watchGap(): Gap {
    this.#gap = new Gap(performance.now())
    return this.#gap
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isOver = true
    await Promise.all(this.#clients.map((each) => each.close({ deadlineMs: 1_000 })))
    await Promise.all(this.#loops)
  }

  async #repeat(
    ensemble: Ensemble,
    index: number,
    act: (client: ZooKeeperClient) => Promise<unknown>,
    { hosts, pauseMs = 0, onAcknowledged }: SteadyOptions,
  ): Promise<void> {
    while (!this.#isOver) {
      const client = this.#clients[index] as ZooKeeperClient
      try {
        await act(client)
        const nowMs = performance.now()
        this.#gap.onAcknowledged(nowMs)
        onAcknowledged?.(nowMs)
        if (pauseMs > 0) await sleep(pauseMs)
      } catch {
        // After a lost connection the client reconnects, but an expired session is final.
        if (client.state === 'expired' && !this.#isOver) this.#clients[index] = clientOf(ensemble, hosts)
        await sleep(RETRY_MS)
      }
    }
  }
}
