/** How failed requests count. Those of a planned fault are not among them, because faults follow the measured phases. */

/** For a search, which must not choose a configuration that is fast because its requests fail. */
export const NO_FAILED_REQUESTS = 'errors==0'
/** If both sides have failed requests, the faster one also fails more often. So only this factor is a difference. */
const MORE_ERRORS = 10

export type FailingSide = 'baseline' | 'other' | null

/** The side that its failed requests make the worse one, whatever its speed. One failure rules out a change, but is no reason for one. */
export function failingSide(ofBaseline: number, ofOther: number): FailingSide {
  if (ofOther > MORE_ERRORS * ofBaseline) return 'other'
  return ofBaseline > Math.max(1, MORE_ERRORS * ofOther) ? 'baseline' : null
}
