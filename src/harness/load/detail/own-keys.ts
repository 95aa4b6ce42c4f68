import type { Prng } from '../../../base/kernel/prng.ts'
import type { OwnValues } from '../../../plan/workload/load/own-znodes.ts'
import { largestBytes } from '../../../plan/workload/value-sizes.ts'
import { ValueText } from '../../state/value-text.ts'
import { valuesOf } from '../key-set.ts'

/** Znodes of one generator whose values have their own sizes. */
export class OwnKeys {
  readonly paths: readonly string[]
  readonly #values: readonly Buffer[]
  #valueCount = 0

  /** @param prefix of the paths */
  constructor(prefix: string, { count, sizes }: OwnValues, prng: Prng) {
    this.paths = Array.from({ length: count }, (_, index) => `${prefix}${index}`)
    this.#values = valuesOf(sizes, new ValueText(largestBytes(sizes)), prng)
  }

  /** @returns null without znodes */
  pick(prng: Prng): string | null {
    return this.paths.length === 0 ? null : prng.pick(this.paths)
  }

  nextValue(): Buffer {
    return this.#values[this.#valueCount++ % this.#values.length] as Buffer
  }
}
