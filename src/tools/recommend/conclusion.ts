/** The decision with sizes that fit its other changes, and the figures that it promises. */
import { ALL_RECOMMENDED } from '../../config/deployment/offer.ts'
import { sizingOf } from '../sizing/sizing.ts'
import { decide } from './decision.ts'
import type { Evidence } from './evidence.ts'
import { propose } from './fact-proposals.ts'
import { untested } from './joint/joint-verdict.ts'
import { outlookOf } from './outlook.ts'
import { isWithdrawn, listedChanges } from './proposal.ts'
import type { RecommendFacts } from './recommend-facts.ts'
import { isMeasured, type Recommendation } from './recommendation.ts'
import { lackedTime } from './rehearsed.ts'

/** The configuration that is measured, rehearsed and shown: all recommended changes, and the accepted ones. */
export function advised(facts: RecommendFacts, evidence: Evidence): Recommendation {
  return sizedDecision({ ...facts, accepted: [...facts.accepted, ALL_RECOMMENDED] }, evidence)
}

/** @param checked the result of `advised`, after its rehearsal if it has one */
export function concluded(facts: RecommendFacts, found: Evidence, checked = advised(facts, found)): Recommendation {
  if (isWithdrawn(checked)) return { ...checked, outlook: outlookOf(checked, facts.provision), predictions: [] }
  const rehearsal = isMeasured(checked) ? checked.rehearsal : undefined
  const evidence =
    found.kind === 'trials' && found.isFinished !== true && rehearsal !== undefined && lackedTime(rehearsal)
      ? { ...found, proposals: found.proposals.map((each) => untested(each, 'the budget ended before its rehearsal')) }
      : found
  const written = sizedDecision(facts, evidence)
  return {
    ...written,
    ...(rehearsal === undefined ? {} : { rehearsal }),
    outlook: outlookOf(advised(facts, evidence), facts.provision),
    predictions: outlookOf(written, facts.provision).figures,
  }
}

/** A longer log needs a larger volume, and ZGC a larger heap. */
function sizedDecision(facts: RecommendFacts, evidence: Evidence): Recommendation {
  const others = listedChanges(decide(facts, [], evidence))
  const stances = evidence.kind === 'trials' ? evidence.sizeStances : undefined
  const sizing = sizingOf(facts.sizing.production, facts.provision, facts.accepted, others, stances)
  const sized = { ...facts, sizing }
  return decide(sized, propose(sized), evidence)
}
