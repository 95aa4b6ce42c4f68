/** The measurements that bear on a proposal, and the gravest reason among them to ask the user. */
import { isSerious } from '../race/cost-rule.ts'
import { whyUnmeasured, type RaceRow, type RowCost } from '../race/row.ts'

/** Each `why` is a clause. */
export type ProposalEvidence =
  | { readonly kind: 'row'; readonly row: RaceRow }
  /** The trials of a repair show its cost, which raises no doubt. */
  | { readonly kind: 'repair'; readonly row: RaceRow; readonly ratePerSecond: number | null }
  | { readonly kind: 'failed-trial'; readonly why: string }
  /** The budget has ended before a test. */
  | { readonly kind: 'missing-test'; readonly why: string }
  | { readonly kind: 'failed-rehearsal' }

export type Doubt =
  | { readonly kind: 'failed' | 'no-time'; readonly why: string }
  | { readonly kind: 'costs'; readonly costs: readonly RowCost[] }

/** The gravest first. */
const DOUBTS: readonly Doubt['kind'][] = ['failed', 'costs', 'no-time']

/** @returns null if no evidence speaks against the change */
export function gravestDoubt(evidence: readonly ProposalEvidence[]): Doubt | null {
  const doubts = evidence.flatMap((each) => doubtIn(each) ?? [])
  return DOUBTS.flatMap((kind) => doubts.filter((doubt) => doubt.kind === kind))[0] ?? null
}

function doubtIn(evidence: ProposalEvidence): Doubt | null {
  switch (evidence.kind) {
    case 'repair':
      return null
    case 'failed-trial':
      return { kind: 'failed', why: evidence.why }
    case 'failed-rehearsal':
      return { kind: 'failed', why: 'the rehearsal failed' }
    case 'missing-test':
      return { kind: 'no-time', why: evidence.why }
    case 'row': {
      const { row } = evidence
      if (row.outcome === 'failed') return { kind: 'failed', why: whyUnmeasured(row) }
      const costs = row.costs.filter((cost) => isSerious(cost) && cost.kind !== 'no-time')
      return costs.length === 0 ? null : { kind: 'costs', costs }
    }
  }
}
