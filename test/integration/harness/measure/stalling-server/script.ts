/** Delays of a server's replies to gets, as plain data that can be sent to another process. */
export interface Delays {
  /** One in this many sessions is slow. Sessions take turns, so the same share of requests is slow. */
  readonly slowOneIn: number
  readonly fastMs: number
  readonly slowMs: number
  /** Start and end, counted from the first get. Replies due within the stall are sent at its end. Null: no stall. */
  readonly stall: { readonly fromMs: number; readonly toMs: number } | null
}

export interface ConstantLoad {
  readonly ratePerSecond: number
  readonly seconds: number
}

/** Calculates the time of each reply. The server uses it for its replies, the tests for the expected latencies. */
export class Script {
  readonly #delays: Delays

  constructor(delays: Delays) {
    this.#delays = delays
  }

  /** @param arrivedMs time since the first get @returns time of the reply since the first get */
  replyMs(arrivedMs: number, session: number): number {
    const { slowOneIn, fastMs, slowMs, stall } = this.#delays
    const atMs = arrivedMs + (session % slowOneIn === 0 ? slowMs : fastMs)
    return stall !== null && atMs >= stall.fromMs && atMs < stall.toMs ? stall.toMs : atMs
  }

  /**
   * Latencies of all requests at a constant rate, measured from the time when each was due, if only the server causes
   * delays. Ascending.
   *
   * @param slowTurn index of the first slow session in the order in which the sessions take turns
   */
  latenciesMs({ ratePerSecond, seconds }: ConstantLoad, slowTurn: number): readonly number[] {
    const latencies = Array.from({ length: ratePerSecond * seconds }, (_, index) => {
      const dueMs = (index * 1_000) / ratePerSecond
      return this.replyMs(dueMs, index - slowTurn) - dueMs
    })
    return latencies.sort((a, b) => a - b)
  }
}
