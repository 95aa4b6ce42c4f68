/** The inverse of `publishedRecommendation`. It decides nothing again. */
import { acceptedChanges } from '../../../config/deployment/offer.ts'
import { positionOf } from '../../../tools/recommend/decision/position.ts'
import type { DecidedProposal } from '../../../tools/recommend/decision/proposal.ts'
import type { MeasuredRecommendation, Recommendation } from '../../../tools/recommend/decision/recommendation.ts'
import type { RaceResult } from '../../../tools/recommend/race/race-result.ts'
import { SEARCH_OFFER } from '../../../tools/recommend/search/wide-search.ts'
import type { LoggedTrial } from '../../../tools/recommend/trials/logged-trial.ts'
import type { PublishedHead, PublishedRecommendation, RecommendDocument, RemoteAdvice } from './published-result.ts'
import { KNOWN_CHANGES } from '../../../tools/recommend/candidates/known-changes.ts'
import {
  asking,
  knownCost,
  PROPOSAL_SOURCES,
  proposalOf,
  type Proposal,
  type SavedReason,
} from '../../../advice/judgement/proposal.ts'
import type { Sizing } from '../../../advice/judgement/sizes/sizing.ts'
import type { Outlook } from '../../../tools/recommend/decision/outlook/prediction.ts'
import { linesOf } from '../../../tools/recommend/facts/changed-line.ts'
import {
  restoredRow,
  withMeasuredValue,
  type PublishedLine,
  type PublishedOffer,
  type PublishedOutlook,
  type PublishedRemedy,
  type PublishedSizing,
} from './published-proposals.ts'

type SavedProposal = DecidedProposal & { readonly reason: SavedReason }

/** @param records the trials of its journal; empty if that is gone */
export function restoredRecommendation(
  result: PublishedRecommendation,
  records: readonly LoggedTrial[],
): Recommendation {
  if ('verdict' in result) return restoredTrials(result, records)
  if ('connect' in result) return restoredAdvice(result)
  const { startFile, production } = result
  return {
    ...factsOf(result),
    startFile,
    zookeeperVersion: production.release?.value ?? '',
    mends: [],
    sizing: restoredSizing({ ...result, offers: [] }),
  }
}

function restoredAdvice(result: RemoteAdvice): Recommendation {
  const { zookeeperVersion, mends, quick = null, measured } = result
  return {
    ...factsOf(result),
    startFile: null,
    zookeeperVersion,
    mends,
    sizing: quick && restoredSizing(quick),
    running: result,
    ...(measured === null ? {} : { load: measured }),
  }
}

export function restoredTrials(result: RecommendDocument, trials: readonly LoggedTrial[]): MeasuredRecommendation {
  const {
    verdict,
    rows,
    ratePerSecond,
    startFigures,
    ending,
    quick = null,
    withdrawn = [],
    gcShare,
    bottleneck,
  } = result
  const race: RaceResult = {
    rows: rows.map(restoredRow),
    ratePerSecond,
    start: new Map(Object.entries(result.start)),
    startFigures,
    startFailure: 'what' in verdict ? verdict.what : null,
    ...(bottleneck && { bottleneck }),
    ...(gcShare !== undefined && { gcShare }),
    hasWideSearch: result.hasWideSearch,
    trials,
    trialCount: result.trials,
    spentTrials: result.spentTrials,
  }
  const { targets, outlook, outlookWithAccept, wholeAdvice, ...rest } = result
  // The facts have these in their own form.
  void [targets, outlook, outlookWithAccept]
  const facts = factsOf(result)
  return {
    ...rest,
    ...facts,
    race,
    ...(wholeAdvice && { wholeAdvice: withMeasuredValue(wholeAdvice, restoredRow) }),
    sizing: quick && restoredSizing(quick),
    proposals: [...facts.proposals, ...unpriced(withdrawn, 'withdrawn')],
    savedEnding: ending,
  }
}

function factsOf(head: PublishedHead): Omit<Recommendation, 'startFile' | 'zookeeperVersion' | 'mends' | 'sizing'> {
  const { startedAt, line, releases, trouble, latency, remedies, problems, targets, outlook, predictions } = head
  const { outlookWithAccept, sharedLog, logDisk, newServers } = head
  return {
    startedAt,
    line,
    releases,
    trouble,
    latency,
    problems,
    outlook: restoredOutlook(outlook),
    predictions,
    running: null,
    proposals: [...proposalsOf(head), ...remedies.map(restoredRemedy)],
    ...(sharedLog && { sharedLog }),
    ...(logDisk && { logDisk }),
    ...(newServers && { newServers }),
    ...(targets.length > 0 && { targets }),
    ...(outlookWithAccept && { outlookWithAccept: restoredOutlook(outlookWithAccept) }),
  }
}

/** An offer without a position is the user's choice. */
function proposalsOf(head: PublishedHead): readonly DecidedProposal[] {
  const proposals = storedProposals(head).flatMap((proposal) => {
    const parts = head.positions.flatMap(
      ({ name, position, reason: stance, failure = null, decision, changes: own }) => {
        const changes = proposal.changes.filter((change) =>
          own.some(({ key, to }) => key === change.key && to === change.to),
        )
        const isPart =
          decision === proposal.decision && changes.length > 0 && (!proposal.needsConsent || name === proposal.name)
        return isPart ? [{ ...proposal, name, position, reason: { ...proposal.reason, stance }, failure, changes }] : []
      },
    )
    return parts.length === 0 ? [proposal] : parts
  })
  // Among changes of equal importance, the first one leads the headline.
  const placeOf = ({ name }: DecidedProposal): number => head.positions.findIndex((each) => each.name === name)
  return proposals.toSorted((one, other) => placeOf(one) - placeOf(other))
}

function storedProposals({ offers, withheld, differences }: PublishedHead): readonly SavedProposal[] {
  const accepted = acceptedChanges(offers)
  return [
    ...unpriced(
      differences.filter(({ key, to }) => !accepted.some((each) => each.key === key && each.to === to)),
      'applied',
    ),
    ...offers.map((offer) => restoredOffer(offer, differences)),
    ...withheld.map(({ key, from, to, why, basis, because }) =>
      ofLines([{ key, from, to, why, source: 'rule' }], 'rejected', {
        basis: basis === 'measured' ? 'measured' : 'calculated',
        objection: because,
      }),
    ),
  ]
}

function restoredOffer(offer: PublishedOffer, differences: readonly PublishedLine[] = []): SavedProposal {
  const { name, gain, basis, question, losses, isAccepted } = offer
  const isKnown = basis === 'measured' || KNOWN_CHANGES.some((known) => known.name === name)
  const ofBasis = isKnown ? 'known' : 'calculation'
  const lines = differences.filter(({ key }) => isAccepted && offer.changes.some((change) => change.key === key))
  const changes = offer.changes.map((change) => lines.find(({ key }) => key === change.key) ?? change)
  const source = name === SEARCH_OFFER ? 'search' : ofBasis
  const reason = { kind: 'saved', gain, lines } as const
  return saved(isAccepted ? 'applied' : 'offered', {
    name,
    source,
    changes,
    reason,
    basis,
    ...asking(question),
    losses,
  })
}

function restoredRemedy(published: PublishedRemedy): DecidedProposal {
  const { name, price, cause, step, condition, keys, otherwise, ...saving } = published
  const { request, savedMs: mostMs } = saving
  const remedy = {
    cause,
    request,
    step,
    condition,
    keys,
    mostMs,
    stages: [],
    trial: 'none',
    ...(otherwise && { otherwise }),
  } as const
  const reason = { kind: 'saved', gain: step, lines: [] } as const
  // The proposal with its edit has the same name.
  return {
    ...saved('no-edit', { name, source: 'doctor', changes: [], reason, remedy, costs: [knownCost(price)] }),
    saving,
  }
}

function restoredSizing({ cures, offers, ...sizing }: PublishedSizing): Sizing {
  return {
    ...sizing,
    ...(cures && {
      cures: cures.map(({ name, changes, reason: gain }) =>
        proposalOf({ name, source: 'calculation', changes, reason: { kind: 'saved', gain, lines: [] } }),
      ),
    }),
    offers: offers.map((offer) => {
      const { position, isAccepted, evidence: sizeEvidence } = offer
      return { ...restoredOffer(offer), position, isAccepted, sizeEvidence }
    }),
  }
}

function restoredOutlook(outlook: PublishedOutlook): Outlook {
  return { ...outlook, changes: outlook.changes.flatMap((line) => linesOf(ofLines([line], 'applied'))) }
}

/** One proposal for each source. */
function unpriced(all: readonly PublishedLine[], decision: DecidedProposal['decision']): readonly SavedProposal[] {
  return PROPOSAL_SOURCES.flatMap((source) => {
    const lines = all.filter((line) => (line.source === 'offer' ? 'known' : line.source) === source)
    const name = source === 'search' ? SEARCH_OFFER : source
    const basis = source === 'search' || source === 'known' ? 'measured' : 'calculated'
    return lines.length === 0 ? [] : ofLines(lines, decision, { name, source, basis })
  })
}

function ofLines(
  lines: readonly PublishedLine[],
  decision: DecidedProposal['decision'],
  own: Partial<Pick<Proposal, 'name' | 'source' | 'basis' | 'objection'>> = {},
): SavedProposal {
  const reason = { kind: 'saved', gain: `${lines.map(({ why }) => why).join('; ')}.`, lines } as const
  return saved(decision, { source: 'rule', changes: lines, reason, ...own })
}

function saved(
  decision: DecidedProposal['decision'],
  parts: Partial<Proposal> & Pick<SavedProposal, 'source' | 'changes' | 'reason'>,
): SavedProposal {
  const proposal = proposalOf(parts)
  return { ...proposal, ...positionOf(proposal), reason: parts.reason, decision }
}
