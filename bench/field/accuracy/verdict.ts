import type { Claim } from './claims.ts'

/** The allowed values of zktune's figure divided by the real one. */
export interface Bound {
  readonly words: string
  readonly lowest: number
  readonly highest: number
}

/** A miss is excused only if zktune has named an input that would help. */
export function verdictOf(
  real: number,
  claim: Claim,
  bound: Bound,
): 'met' | 'met, warned' | 'missed, warned' | 'MISSED' {
  const isMet = [claim.calculated, claim.measured].every(
    (value) => value === undefined || (value !== null && value >= real * bound.lowest && value <= real * bound.highest),
  )
  if (isMet) return claim.warnings.length === 0 ? 'met' : 'met, warned'
  return claim.warnings.some(({ helps }) => helps !== null) ? 'missed, warned' : 'MISSED'
}
