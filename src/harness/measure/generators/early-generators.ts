import { startLocalGenerator, type GeneratorChannel, type StartGenerator } from './generator-channel.ts'
import type { GeneratorPlaces } from './generator-pool.ts'

interface WaitingGenerator {
  readonly channel: GeneratorChannel
  /** Null until a pool takes it. */
  events: Parameters<StartGenerator>[0] | null
  hasEnded: boolean
}

/** Local load generators that start while the servers wait for their election. Each serves the first pool that asks for it. */
export class EarlyGenerators implements GeneratorPlaces, AsyncDisposable {
  readonly reachMs = 0
  readonly #generators: readonly WaitingGenerator[]

  constructor(count: number) {
    this.#generators = Array.from({ length: count }, () => {
      const waiting: WaitingGenerator = {
        events: null,
        hasEnded: false,
        channel: startLocalGenerator({
          onMessage: (message) => waiting.events?.onMessage(message),
          onEnd: (how, printed) => {
            waiting.hasEnded = true
            waiting.events?.onEnd(how, printed)
          },
        }),
      }
      return waiting
    })
  }

  at(index: number): StartGenerator {
    return (events) => {
      const waiting = this.#generators[index]
      if (waiting?.events !== null || waiting.hasEnded) return startLocalGenerator(events)
      waiting.events = events
      return waiting.channel
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const { channel } of this.#generators) channel.kill()
    await Promise.all(this.#generators.map(({ channel }) => channel.exited))
  }
}
