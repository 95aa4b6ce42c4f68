/** JVMs get faster for minutes, and the slower side needs longer. Its first pairs then show a multiple of the real difference. */
import { mean } from 'simple-statistics'
import type { Pair } from '../experiment/paired-change.ts'

/** A first pair is cold if the slower side has gained this factor since, and the ratio has shrunk by it. */
const DRIFT = 1.2

/** @param pairs throughputs in the order of their measurement @returns without the leading pairs whose ratio still drifts */
export function warmPairs(pairs: readonly Pair[]): readonly Pair[] {
  const [first, ...later] = pairs
  if (first === undefined || later.length === 0) return pairs
  const [slower, faster] = first[0] < first[1] ? ([0, 1] as const) : ([1, 0] as const)
  const sinceFirst = (valueOf: (pair: Pair) => number): number =>
    mean(later.map((pair) => Math.log(valueOf(pair) / valueOf(first))))
  const hasWarmedUp = sinceFirst((pair) => pair[slower]) > Math.log(DRIFT)
  const hasShrunk = sinceFirst((pair) => pair[faster] / pair[slower]) < -Math.log(DRIFT)
  // A pair whose ratio has turned round is noise. Leaving it out would favour the other side.
  const keepsOrder = mean(later.map((pair) => Math.log(pair[faster] / pair[slower]))) >= 0
  return hasWarmedUp && hasShrunk && keepsOrder ? warmPairs(later) : pairs
}
