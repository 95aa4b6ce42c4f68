import type { ZooKeeperClient } from '../../../src/protocol/client/zookeeper-client.ts'
import { connect, type ConnectOptions } from '../../../src/index.ts'

/** A reply that takes longer counts as a hang. */
const REPLY_MS_MAX = 15_000
const PATH = '/honest'
const NOTES_SHOWN = 10

/** A client that works beside others that send wrong input. It must not notice anything. */
export class HonestClient implements AsyncDisposable {
  readonly #client: ZooKeeperClient
  readonly #problems: string[]
  readonly #loop: Promise<void>
  #count = 0
  #isStopped = false

  private constructor(client: ZooKeeperClient, faults: string[]) {
    this.#client = client
    this.#problems = faults
    this.#loop = this.#work()
  }

  static async start(port: number, options: ConnectOptions = {}): Promise<HonestClient> {
    const faults: string[] = []
    const client = await connect(`127.0.0.1:${port}`, {
      ...options,
      onState: (state) => void faults.push(`its connection changed to ${state}`),
    })
    await client.create(PATH, '0')
    faults.length = 0
    return new HonestClient(client, faults)
  }

  /** Completed requests. */
  get count(): number {
    return this.#count
  }

  /** @param notes the log of the server, for the error @throws when a request failed, was slow or had a wrong result */
  check(notes: readonly string[]): void {
    const [problem] = this.#problems
    if (problem === undefined) return
    const log = notes.slice(-NOTES_SHOWN).join('\n')
    throw new Error(`an honest client was disturbed: ${problem}. The log of the server ends with:\n${log}`)
  }

  async #work(): Promise<void> {
    while (!this.#isStopped && this.#problems.length === 0) {
      const startMs = performance.now()
      try {
        const value = String(this.#count)
        await this.#client.setData(PATH, value)
        const { data } = await this.#client.getData(PATH)
        if (String(data) !== value) this.#problems.push(`it wrote ${value} and read ${String(data)}`)
      } catch (error) {
        this.#problems.push(String(error))
      }
      const tookMs = performance.now() - startMs
      if (tookMs > REPLY_MS_MAX) this.#problems.push(`its requests took ${Math.round(tookMs)} ms`)
      this.#count += 2
      await new Promise((resolve) => setTimeout(resolve, 5))
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isStopped = true
    await this.#loop
    await this.#client.close()
  }
}
