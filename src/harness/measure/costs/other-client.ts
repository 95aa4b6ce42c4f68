import { setTimeout as sleep } from 'node:timers/promises'
import type { ZooKeeperClient } from '../../../protocol/client/zookeeper-client.ts'
import type { Ensemble } from '../../ensemble/ensemble.ts'
import { clientOf } from '../generators/steady-clients.ts'

/** So few writes take no CPU time from the server that starts. */
const PAUSE_MS = 100

/** A client of a server that keeps running. Its writes wait while the leader reads its log for a follower. */
export class OtherClient implements AsyncDisposable {
  longestWaitMs = 0
  readonly #client: ZooKeeperClient
  readonly #work: Promise<void>
  #isOver = false

  private constructor(client: ZooKeeperClient, path: string) {
    this.#client = client
    this.#work = this.#write(path)
  }

  static async open(ensemble: Ensemble, server: number, signal: AbortSignal): Promise<OtherClient> {
    const client = clientOf(ensemble, ensemble.hosts.split(',')[server - 1])
    try {
      await client.connected({ signal })
      return new OtherClient(client, await client.create('/zktune-other-', '', { mode: 'persistentSequential' }))
    } catch (error) {
      await client.close({ deadlineMs: 0 })
      throw error
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isOver = true
    await this.#client.close({ deadlineMs: 1_000 })
    await this.#work
  }

  async #write(path: string): Promise<void> {
    while (!this.#isOver) {
      const startMs = performance.now()
      // The time until an error is a wait too.
      await this.#client.setData(path, '').catch(() => undefined)
      this.longestWaitMs = Math.max(this.longestWaitMs, performance.now() - startMs)
      await sleep(PAUSE_MS)
    }
  }
}
