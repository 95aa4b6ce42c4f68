/**
 * Randomised complete block design: every configuration is measured once in each block. Differences between blocks (drift of the machine)
 * are removed, and the remaining noise is pooled over all configurations, so a few blocks are enough. Source: Box, Hunter and Hunter
 * (2005), chapter 4.
 */
import { studentPoint } from './student.ts'

interface Effect {
  /** Difference of the logarithms: configuration minus reference. */
  readonly difference: number
  /** 95 % interval of the difference; infinite when there are too few blocks. */
  readonly low: number
  readonly high: number
  /** Standard error of the difference, with its degrees of freedom. */
  readonly standardError: number
  readonly freedom: number
}

/**
 * @param blocks each with the logarithm of every configuration, the reference first
 * @returns one effect for each configuration except the reference
 */
export function blockEffects(blocks: readonly (readonly number[])[]): readonly Effect[] {
  const count = blocks[0]?.length ?? 0
  const blockMeans = blocks.map(mean)
  const grand = mean(blockMeans)
  const means = Array.from({ length: count }, (_, at) => mean(blocks.map((block) => block[at] as number)))
  let squares = 0
  blocks.forEach((block, row) => {
    block.forEach((value, at) => {
      squares += (value - (means[at] as number) - (blockMeans[row] as number) + grand) ** 2
    })
  })
  const freedom = (blocks.length - 1) * (count - 1)
  const standardError = freedom > 0 ? Math.sqrt((2 * squares) / freedom / blocks.length) : Infinity
  const half = freedom > 0 ? studentPoint(0.025, freedom) * standardError : Infinity
  return means.slice(1).map((value) => {
    const difference = value - (means[0] as number)
    return { difference, low: difference - half, high: difference + half, standardError, freedom }
  })
}

function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length
}
