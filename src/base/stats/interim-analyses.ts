import { minPairs } from './paired-verdict.ts'

/**
 * The interim analyses of a comparison that runs until it is conclusive: after how many pairs the results are judged, and at which
 * significance level. The probability of a wrong verdict is split evenly between them, so it holds for all of them together (union bound;
 * docs/contributing/decisions.md).
 */
export interface InterimAnalyses {
  /** Numbers of pairs, ascending; the last is the maximum number of pairs. */
  readonly at: readonly number[]
  /** Probability of a wrong verdict in one analysis. */
  readonly alphaEach: number
}

/**
 * Growth of the number of pairs between two analyses. An interval shrinks by about an eighth in that step, and a long comparison needs only
 * a few more analyses than a short one.
 */
const GROWTH = 1.35

/**
 * @param mostPairs how many pairs the time allows
 * @param alpha probability of a wrong verdict in all analyses together
 * @param figures number of metrics that are judged together; the first analysis waits until there are enough pairs for a significant result
 * in one of them
 * @param leastPairs pairs before the first analysis
 */
export function planInterimAnalyses(
  mostPairs: number,
  alpha: number,
  figures: number,
  leastPairs = 1,
): InterimAnalyses {
  for (let first = leastPairs; ; first++) {
    const at = spaced(Math.min(first, mostPairs), mostPairs)
    const alphaEach = alpha / at.length
    if (first >= mostPairs || minPairs(alphaEach / figures) <= first) return { at, alphaEach }
  }
}

function spaced(first: number, last: number): readonly number[] {
  const at: number[] = []
  for (let pairs = first; pairs < last; pairs = Math.ceil(pairs * GROWTH)) at.push(pairs)
  // An analysis shortly before the last one would only make all of them stricter.
  if (at.length > 1 && last < (at.at(-1) ?? 0) * Math.sqrt(GROWTH)) at.pop()
  return [...at, last]
}
