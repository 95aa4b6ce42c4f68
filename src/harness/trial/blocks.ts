/** The runner of paired trials. A block measures each side once, in random order, so drift of the machine favours none of them. */
import type { Prng } from '../../base/kernel/prng.ts'

/** A side is absent if the block did not have it. Its value is null if its trial gave none. */
export type Block<Side, Value> = ReadonlyMap<Side, Value | null>

interface BlocksTask<Side, Value> {
  readonly order: Prng
  /** The look after each block, and before the first. @returns the sides of the next block; none ends the trials */
  readonly nextSides: (blocks: readonly Block<Side, Value>[]) => readonly Side[]
  /** Runs one trial. @param block from 1 */
  readonly measure: (side: Side, block: number) => Promise<Value | null>
  readonly onBlock?: (values: Block<Side, Value>, block: number) => void
}

export async function runBlocks<Side, Value>(task: BlocksTask<Side, Value>): Promise<readonly Block<Side, Value>[]> {
  const { order, nextSides, measure, onBlock } = task
  const blocks: Block<Side, Value>[] = []
  for (let sides = nextSides(blocks); sides.length > 0; sides = nextSides(blocks)) {
    const values = new Map<Side, Value | null>()
    for (const side of order.shuffle([...sides])) values.set(side, await measure(side, blocks.length + 1))
    blocks.push(values)
    onBlock?.(values, blocks.length)
  }
  return blocks
}
