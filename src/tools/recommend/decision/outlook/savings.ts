/** The figures of the proposals for slow requests. */
import { ownRowOf, type DecidedProposal, type Saving } from '../proposal.ts'
import { makersOf, type Recommendation } from '../recommendation.ts'
import { whyUnmeasured, type RaceRow } from '../../race/row.ts'

export function withSavings(recommendation: Recommendation): Recommendation {
  const proposals = recommendation.proposals.map((proposal) => {
    const saving = calculatedSaving(proposal, recommendation)
    return saving === null ? proposal : { ...proposal, saving: withTrials(saving, ownRowOf(proposal)) }
  })
  return { ...recommendation, proposals }
}

function calculatedSaving(proposal: DecidedProposal, recommendation: Recommendation): Saving | null {
  const { remedy } = proposal
  const decisions = makersOf(proposal, recommendation).map(({ decision }) => decision)
  // A rehearsal has shown that a withdrawn edit harms.
  if (remedy === undefined || decisions.includes('withdrawn')) return null
  const state = (['applied', 'offered'] as const).find((each) => decisions.includes(each)) ?? 'by-hand'
  return { request: remedy.request, state, savedMs: remedy.mostMs }
}

function withTrials(saving: Saving, trials: RaceRow | null): Saving {
  if (trials === null) return saving
  const [benefit] = trials.effects
  const ratio = benefit && { ratio: benefit.after / benefit.before }
  switch (trials.outcome) {
    case 'no-gain':
    case 'loss':
      return { ...saving, state: 'no-gain', savedMs: null, ...ratio }
    case 'gain':
      // A limit can delay writes, while the pairs confirm its cost only for reads.
      return benefit?.metric.startsWith('read.') === true && saving.request !== 'read'
        ? { ...saving, request: 'read', savedMs: null, ...ratio }
        : { ...saving, ...ratio }
    default: {
      const why = trials.outcome === 'unconfirmed' ? 'its trials varied too much for a verdict' : whyUnmeasured(trials)
      return why === '' ? saving : { ...saving, untested: why }
    }
  }
}
