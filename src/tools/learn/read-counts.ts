import { OpCode } from '../../protocol/wire/op-code.ts'
import type { ByteReader } from '../../base/kernel/bytes.ts'
import type { LoadModel } from '../../plan/workload/load/load-model.ts'
import { SizeCounts } from './size-counts.ts'

const STAT_BYTES = 68
const LENGTH_BYTES = 4

/** Counts the replies to reads. */
export class ReadCounts {
  /** Values that a client reads after a notification about them, and all others. */
  readonly notifiedSizes = new SizeCounts()
  readonly otherSizes = new SizeCounts()
  /** Reads of znodes that do not exist. */
  readonly missing = { get: 0, exists: 0, children: 0 }
  readonly #lists = { count: 0, withStat: 0, names: 0, nameBytes: 0 }

  /** @param from the reply behind its header */
  addList(type: number, from: ByteReader): void {
    const hasStat = type === OpCode.getChildren2
    const names = Math.max(0, from.int32('children'))
    this.#lists.count++
    this.#lists.withStat += hasStat ? 1 : 0
    this.#lists.names += names
    this.#lists.nameBytes += Math.max(0, from.remaining - LENGTH_BYTES * names - (hasStat ? STAT_BYTES : 0))
  }

  /** The mean list; null without one. */
  get list(): LoadModel['list'] {
    const { count, withStat, names, nameBytes } = this.#lists
    if (count === 0) return null
    return { length: names / count, nameBytes: nameBytes / Math.max(1, names), hasStat: withStat > count / 2 }
  }
}
