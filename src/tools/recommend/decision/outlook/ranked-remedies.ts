/** The figures of the proposals for slow requests, the largest saving first. */
import { whyUnmeasured } from '../../race/row-text.ts'
import { ownRowOf, type DecidedProposal } from '../proposal.ts'
import { makersOf, type Recommendation } from '../recommendation.ts'
import type { Remedy } from '../remedy.ts'
import type { RaceRow } from '../../race/row.ts'

export function rankedRemedies(recommendation: Recommendation): readonly Remedy[] {
  return recommendation.proposals
    .flatMap((proposal) => {
      const remedy = calculatedRemedy(proposal, recommendation)
      return remedy === null ? [] : withTrials(remedy, ownRowOf(proposal))
    })
    .sort((one, other) => (other.savedMs ?? 0) - (one.savedMs ?? 0))
}

function calculatedRemedy(proposal: DecidedProposal, recommendation: Recommendation): Remedy | null {
  const { name, remedy } = proposal
  const decisions = makersOf(proposal, recommendation).map(({ decision }) => decision)
  // A rehearsal has shown that a withdrawn edit harms.
  if (remedy === null || decisions.includes('withdrawn')) return null
  const { cause, request, step, condition, keys, otherwise, mostMs, price } = remedy
  return {
    name,
    cause,
    request,
    step,
    condition,
    keys,
    ...(otherwise && { otherwise }),
    price,
    state: (['applied', 'offered'] as const).find((each) => decisions.includes(each)) ?? 'by-hand',
    savedMs: mostMs,
  }
}

function withTrials(remedy: Remedy, trials: RaceRow | null): Remedy {
  if (trials === null) return remedy
  const [benefit] = trials.effects
  const ratio = benefit && { ratio: benefit.after / benefit.before }
  switch (trials.outcome) {
    case 'no-gain':
    case 'loss':
      return { ...remedy, state: 'no-gain', savedMs: null, ...ratio }
    case 'gain':
      // A limit can delay writes, while the pairs confirm its cost only for reads.
      return benefit?.metric.startsWith('read.') === true && remedy.request !== 'read'
        ? { ...remedy, request: 'read', savedMs: null, ...ratio }
        : { ...remedy, ...ratio }
    default: {
      const why = trials.outcome === 'unconfirmed' ? 'its trials varied too much for a verdict' : whyUnmeasured(trials)
      return why === '' ? remedy : { ...remedy, untested: why }
    }
  }
}
