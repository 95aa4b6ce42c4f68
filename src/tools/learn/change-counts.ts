import { SampledCounts } from './sampled-counts.ts'
import { SizeCounts } from './size-counts.ts'
import type { Transaction } from './transaction.ts'

/** With fewer writes for each znode, a longer recording would find more of them. */
const SETS_PER_ZNODE_MIN = 3
/** In the log, besides the path. */
const CHECK_BYTES = 16

/** Counts the changes of znodes, also those within multis. */
export class ChangeCounts {
  readonly sizes = new SizeCounts()
  count = 0
  /** Paths and values, and the checks of multis. */
  bytes = 0
  created = 0
  ephemeral = 0
  deleted = 0
  /** The changes within multis, and the creations and deletions among them. */
  inMultis = 0
  structuralInMultis = 0
  readonly #updated = new SampledCounts()

  add(transaction: Transaction): void {
    const isMulti = transaction.kind === 'multi'
    for (const { kind, valueBytes, pathHash, pathBytes, isEphemeral } of isMulti
      ? transaction.changes
      : [transaction]) {
      if (isMulti && kind === 'other') this.bytes += pathBytes + CHECK_BYTES
      if (kind === 'set') this.#updated.add(pathHash)
      else if (kind === 'delete') this.deleted++
      else if (kind === 'create' || kind === 'ephemeral' || kind === 'sequential') this.created++
      else continue
      this.count++
      this.bytes += pathBytes + Math.max(0, valueBytes)
      if (isEphemeral) this.ephemeral++
      if (valueBytes >= 0) this.sizes.add(valueBytes)
      if (isMulti) this.inMultis++
      if (isMulti && kind !== 'set') this.structuralInMultis++
    }
  }

  /** The znodes whose values change; null: the writes are too few to tell. */
  get updatedZnodes(): number | null {
    const { distinct } = this.#updated
    return distinct > 0 && this.count - this.created - this.deleted >= SETS_PER_ZNODE_MIN * distinct ? distinct : null
  }
}
