/**
 * Randomised complete block design: every configuration is measured once in each block. Differences between blocks (drift of the machine)
 * are removed, and the remaining noise is pooled over all configurations. Source: Box, Hunter and Hunter (2005), chapter 4.
 */
import { mean } from 'simple-statistics'

export interface BlockEffect {
  /** The mean of the second configuration minus that of the first. */
  readonly difference: number
  /** The standard deviation of that difference in one block; Infinity for a single block. */
  readonly deviation: number
  readonly blocks: number
  readonly configurations: number
}

/** @param blocks at least one, each with a value of every configuration */
export function blockEffect(blocks: readonly (readonly number[])[]): BlockEffect {
  const centred = blocks.map((block) => {
    const level = mean([...block])
    return block.map((value) => value - level)
  })
  const means = (blocks[0] ?? []).map((_, at) => mean(centred.map((block) => block[at] ?? 0)))
  let squares = 0
  for (const block of centred) block.forEach((value, at) => (squares += (value - (means[at] ?? 0)) ** 2))
  const size = { blocks: blocks.length, configurations: means.length }
  const deviation = blocks.length < 2 ? Infinity : Math.sqrt((2 * squares) / freedomOf(size))
  return { difference: (means[1] ?? 0) - (means[0] ?? 0), deviation, ...size }
}

/** The degrees of freedom of the deviation. */
export function freedomOf({ blocks, configurations }: Pick<BlockEffect, 'blocks' | 'configurations'>): number {
  return (blocks - 1) * (configurations - 1)
}
