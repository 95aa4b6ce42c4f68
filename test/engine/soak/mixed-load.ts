import type { ZooKeeperClient } from '../../../src/protocol/client/zookeeper-client.ts'
import { connect } from '../../../src/index.ts'
import { Prng } from '../../../src/base/kernel/prng.ts'

const CLIENTS = 8
const ZNODES = 1_000
const CHURN_PAUSE_MS = 100
const PAUSE_MS = 2

/** Reads and writes of long sessions, and short sessions that come and go. Requests may fail while a leader is missing. */
export class MixedLoad implements AsyncDisposable {
  sessions = 0
  #failures = 0
  #latenciesMs: number[] = []
  #isStopped = false
  readonly #loops: readonly Promise<void>[]

  private constructor(hosts: string, clients: readonly ZooKeeperClient[], seed: number) {
    const prng = new Prng(seed)
    this.#loops = [
      ...clients.map((client, index) => this.#work(client, prng.fork(`client ${index}`))),
      this.#churn(hosts),
    ]
  }

  static async start(hosts: string, seed: number): Promise<MixedLoad> {
    const clients = await Promise.all(Array.from({ length: CLIENTS }, () => connect(hosts)))
    const [first] = clients
    for (let index = 0; index < ZNODES; index++) await first?.create(`/soak-${index}`, 'x'.repeat(200))
    return new MixedLoad(hosts, clients, seed)
  }

  /** Latencies since the last call, in milliseconds. */
  takeLatencies(): readonly number[] {
    const taken = this.#latenciesMs
    this.#latenciesMs = []
    return taken
  }

  /** Failures since the last call. */
  takeFailures(): number {
    const taken = this.#failures
    this.#failures = 0
    return taken
  }

  async #work(client: ZooKeeperClient, prng: Prng): Promise<void> {
    while (!this.#isStopped) {
      const path = `/soak-${prng.below(ZNODES)}`
      const startMs = performance.now()
      try {
        if (prng.chance(0.7)) await client.getData(path, prng.chance(0.1) ? { watch: () => undefined } : {})
        else await client.setData(path, 'y'.repeat(prng.between(1, 1_000)))
        this.#latenciesMs.push(performance.now() - startMs)
      } catch {
        this.#failures++
        await pause(CHURN_PAUSE_MS)
      }
      await pause(PAUSE_MS)
    }
    await client.close()
  }

  async #churn(hosts: string): Promise<void> {
    while (!this.#isStopped) {
      try {
        await using client = await connect(hosts, { connectTimeoutMs: 10_000 })
        await client.create('/soak-0/me-', '', { mode: 'ephemeralSequential' })
        this.sessions++
      } catch {
        this.#failures++
      }
      await pause(CHURN_PAUSE_MS)
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isStopped = true
    await Promise.all(this.#loops)
  }
}

function pause(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms))
}
