/** The search for the highest rate that meets an objective. */
import { LimitSearch, rounded } from '../../../base/stats/limit-search.ts'

const STEP = 1.5
/** Upper limit of the search, as a multiple of the capacity. */
const REACH = 4

/** It starts at half the capacity. @param capacity operations per second in a closed loop */
export function rateSearch(capacity: number, triesMax: number): LimitSearch {
  return new LimitSearch({
    start: rounded(capacity / 2),
    min: 1,
    max: Math.max(1, rounded(capacity * REACH)),
    step: STEP,
    triesMax,
    confirmsFailure: false,
  })
}
