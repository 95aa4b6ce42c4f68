/** The decision with and without the user's consent, and the figures that it promises. */
import { ALL_RECOMMENDED } from '../../config/deployment/offer.ts'
import { decide } from './decision.ts'
import type { Evidence } from './evidence.ts'
import { rankedRemedies } from './known/ranked-remedies.ts'
import { outlookOf } from './outlook.ts'
import { isWithdrawn, type Proposal } from './proposal.ts'
import type { RecommendFacts } from './recommend-facts.ts'
import { isMeasured, type Recommendation } from './recommendation.ts'
import { lackedTime } from './rehearse-recommendation.ts'

/** Everything on which `recommend` decides. */
export interface Grounds<Found extends Evidence = Evidence> {
  readonly facts: RecommendFacts
  readonly proposals: readonly Proposal[]
  readonly evidence: Found
}

/** The configuration that is measured, rehearsed and shown: all recommended changes, and the accepted ones. */
export function advised({ facts, proposals, evidence }: Grounds): Recommendation {
  return decide({ ...facts, accepted: [...facts.accepted, ALL_RECOMMENDED] }, proposals, evidence)
}

/** @param checked the result of `advised`, after its rehearsal if it has one */
export function concluded(grounds: Grounds, checked = advised(grounds)): Recommendation {
  const { facts, proposals } = grounds
  if (isWithdrawn(checked))
    return {
      ...checked,
      outlook: outlookOf(checked, facts.provision),
      predictions: [],
      remedies: rankedRemedies(checked, facts),
    }
  const rehearsal = isMeasured(checked) ? checked.rehearsal : undefined
  const isRehearsalCutShort = rehearsal !== undefined && lackedTime(rehearsal)
  const evidence = grounds.evidence.kind === 'trials' ? { ...grounds.evidence, isRehearsalCutShort } : grounds.evidence
  const written = decide(facts, proposals, evidence)
  return {
    ...written,
    ...(rehearsal === undefined ? {} : { rehearsal }),
    outlook: outlookOf(isRehearsalCutShort ? advised({ ...grounds, evidence }) : checked, facts.provision),
    predictions: outlookOf(written, facts.provision).figures.filter(({ isUntested }) => isUntested !== true),
    remedies: rankedRemedies(written, facts),
  }
}
