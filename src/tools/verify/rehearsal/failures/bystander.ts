import { untilAborted, pause } from '../../../../base/io/until-aborted.ts'
import type { ZooKeeperClient } from '../../../../protocol/client/zookeeper-client.ts'
import { nullIfExpected } from '../patience.ts'

const PAUSE_MS = 20

/** An ordinary client of one server. It writes and reads its own znode while a failure happens elsewhere. */
export class Bystander {
  expiredSessions = 0
  /** The version after the last acknowledged write. */
  version = 0
  readonly readTimesMs: number[] = []
  readonly path: string
  readonly #stop = new AbortController()
  readonly #work: Promise<void>
  #servedAtMs = performance.now()
  #longestWaitMs = 0

  /** @param client connected @param reopen replaces an expired session @param path exists */
  constructor(client: ZooKeeperClient, reopen: () => ZooKeeperClient, path: string) {
    this.path = path
    this.#work = this.#run(client, reopen)
  }

  /** The longest time without a write and a read, including a wait that has not ended. */
  get longestWaitMs(): number {
    return Math.max(this.#longestWaitMs, performance.now() - this.#servedAtMs - PAUSE_MS)
  }

  wasServedSince(timeMs: number): boolean {
    return this.#servedAtMs > timeMs
  }

  async stop(): Promise<void> {
    this.#stop.abort()
    await this.#work
  }

  async #run(first: ZooKeeperClient, reopen: () => ZooKeeperClient): Promise<void> {
    const { signal } = this.#stop
    let client = first
    while (!signal.aborted) {
      if (client.state === 'expired') {
        this.expiredSessions++
        client = reopen()
      }
      await untilAborted(this.#writeAndRead(client).catch(nullIfExpected), signal)
      await pause(PAUSE_MS, signal)
    }
  }

  async #writeAndRead(client: ZooKeeperClient): Promise<void> {
    this.version = (await client.setData(this.path, '')).version
    const startMs = performance.now()
    await client.getData(this.path)
    this.readTimesMs.push(performance.now() - startMs)
    this.#longestWaitMs = this.longestWaitMs
    this.#servedAtMs = performance.now()
  }
}
