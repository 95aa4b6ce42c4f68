/** Follows the number of znodes and the memory of the servers, while a load adds znodes that stay. */
import type { Ensemble } from '../../ensemble/ensemble.ts'
import { numberOf } from '../../ensemble/server-figures.ts'
import type { GrowthPoint } from '../result/bench-result.ts'

const EVERY_MS = 1_000

export class GrowthWatch implements Disposable {
  readonly #ensemble: Pick<Ensemble, 'counters' | 'usage'>
  readonly #zeroMs: number
  readonly #points: GrowthPoint[] = []
  #timer: NodeJS.Timeout | null = null

  /** @param zeroMs the zero of the times in the result, by `performance.now()` */
  constructor(ensemble: Pick<Ensemble, 'counters' | 'usage'>, zeroMs: number) {
    this.#ensemble = ensemble
    this.#zeroMs = zeroMs
  }

  /** Further calls have no effect. */
  begin(): void {
    if (this.#timer !== null) return
    this.#timer = setInterval(() => void this.#read(), EVERY_MS)
    void this.#read()
  }

  /** @returns empty if the servers do not report their znodes */
  async end(): Promise<readonly GrowthPoint[]> {
    this[Symbol.dispose]()
    await this.#read()
    return this.#points.toSorted((one, other) => one.atMs - other.atMs)
  }

  [Symbol.dispose](): void {
    if (this.#timer !== null) clearInterval(this.#timer)
  }

  async #read(): Promise<void> {
    // The measurement reports servers that do not answer.
    const [counters, usage] = await Promise.all([this.#ensemble.counters(), this.#ensemble.usage()]).catch(() => [])
    const counts = [...(counters?.values() ?? [])].flatMap((each) => (each && numberOf(each, 'znode_count')) ?? [])
    const sizes = [...(usage?.values() ?? [])].flatMap(({ memoryBytes }) => memoryBytes ?? [])
    if (counts.length === 0) return
    const memoryBytes = sizes.length === 0 ? null : Math.max(...sizes)
    this.#points.push({ atMs: performance.now() - this.#zeroMs, znodes: Math.max(...counts), memoryBytes })
  }
}
