/** The inverse of `publishedRecommendation`, for the results of all releases. It decides nothing again. */
import { acceptedChanges } from '../../../config/deployment/offer.ts'
import { lintParts } from '../../../tools/recommend/decision/fact-proposals.ts'
import {
  scaledFromProduction,
  sourcesOfSize,
  type OutlookSize,
  type Prediction,
} from '../../../tools/recommend/decision/outlook/prediction.ts'
import { hasOwnLatencies } from '../../../tools/recommend/decision/outlook/promised-latency.ts'
import type { ValueSources } from '../../../tools/recommend/decision/outlook/value-source.ts'
import { positionOf } from '../../../tools/recommend/decision/position.ts'
import {
  offerParts,
  PROPOSAL_SOURCES,
  proposalOf,
  type DecidedProposal,
  type ProposalParts,
} from '../../../tools/recommend/decision/proposal.ts'
import type { MeasuredRecommendation, Recommendation } from '../../../tools/recommend/decision/recommendation.ts'
import type { ListedChange } from '../../../tools/recommend/facts/proposed-fix.ts'
import { isMade } from '../../../tools/recommend/race/cost-rule.ts'
import type { RaceResult } from '../../../tools/recommend/race/race-result.ts'
import { figureText } from '../../../tools/recommend/race/row-text.ts'
import { SEARCH_OFFER } from '../../../tools/recommend/search/wide-search.ts'
import { isInServer } from '../../../tools/recommend/trials/metric-effect.ts'
import type { LoggedTrial } from '../../../tools/recommend/trials/trial-log.ts'
import type { PublishedHead, PublishedRecommendation, RecommendDocument, RemoteAdvice } from './published-result.ts'
import { adviceOfJoint, rowsOfReleased, startFiguresOf } from './released-rows.ts'
import { sourcedRemedy } from '../../../tools/recommend/decision/outlook/ranked-remedies.ts'
import { KNOWN_CHANGES } from '../../../tools/recommend/candidates/known-changes.ts'

/** @param records the trials of its journal; empty if that is gone */
export function restoredRecommendation(
  result: PublishedRecommendation,
  records: readonly LoggedTrial[],
): Recommendation {
  if ('verdict' in result) return restoredTrials(result, records)
  if ('connect' in result) return restoredAdvice(result)
  const { startFile, production, changes } = result
  const differences =
    result.differences ?? changes.map((change) => ({ ...change, source: 'calculation' as const, why: 'calculated' }))
  return {
    ...factsOf(result),
    startFile,
    zookeeperVersion: production.release?.value ?? '',
    mends: [],
    sizing: { ...result, offers: [] },
    ...(result.newServers && { newServers: result.newServers }),
    proposals: proposalsOf(result, differences),
  }
}

function restoredAdvice(result: RemoteAdvice): Recommendation {
  const { zookeeperVersion, mends, quick = null, measured, heap, unreported = [] } = result
  const ofHeap =
    quick !== null || heap === null
      ? []
      : [{ key: 'jvm.heapMiB', why: `it needs at least ${heap.heapMiB} MiB; ${heap.why}` }]
  return {
    ...factsOf(result),
    startFile: null,
    zookeeperVersion,
    mends,
    sizing: quick,
    running: { ...result, unreported: [...unreported, ...ofHeap] },
    proposals: proposalsOf(result, result.differences ?? ruledChanges(result)),
    ...(measured === null ? {} : { load: measured }),
  }
}

export function restoredTrials(result: RecommendDocument, all: readonly LoggedTrial[]): MeasuredRecommendation {
  const trials = all.filter(({ isSuperseded }) => isSuperseded !== true)
  const { verdict, changes, recommended, known, guided, race: released, joint, written, alternatives, ...rest } = result
  const {
    rows = rowsOfReleased(result, trials),
    wholeAdvice = joint && adviceOfJoint(joint),
    ending,
    quick = null,
    withdrawn = [],
    gcShare,
    bottleneck,
  } = result
  const race: RaceResult = {
    rows,
    ratePerSecond: released?.ratePerSecond ?? null,
    start: new Map(Object.entries(result.start)),
    startFigures: startFiguresOf(result, trials),
    startFailure: 'what' in verdict ? verdict.what : null,
    ...(bottleneck && { bottleneck }),
    ...(gcShare !== undefined && { gcShare }),
    importance: guided === undefined && known?.search !== 'none' ? result.importance : null,
    trials,
    trialCount: result.trials,
    spentTrials: result.spentTrials,
  }
  const searched = rows.filter(isMade).flatMap(({ candidate, effects: [gain] }) =>
    candidate.changes.map((change): ListedChange => ({
      ...change,
      source: 'search',
      why: gain === undefined ? 'trials fail without it' : figureText(gain, null),
    })),
  )
  // The first releases did not list the differences.
  const { differences = [...searched, ...ruledChanges(result)] }: PublishedHead = result
  const isForProduction =
    known !== undefined &&
    (known.search !== 'objective' || (known.usedShare ?? known.survey ?? known.copy) !== undefined)
  return {
    ...rest,
    ...factsOf(result),
    ...(isForProduction && { today: { ...known, metrics: known.today } }),
    race,
    ...(wholeAdvice && { wholeAdvice }),
    savedFields: { verdict, changes, recommended, known, guided, race: released, written, alternatives },
    sizing: quick,
    proposals: [...proposalsOf(result, differences), ...unpriced(withdrawn, 'withdrawn')],
    ...(ending === undefined ? {} : { savedEnding: ending }),
  }
}

function factsOf({
  startedAt,
  line,
  releases = [],
  trouble = [],
  latency = null,
  remedies = [],
  lint = [],
  targets = [],
  outlook,
  outlookWithAccept,
  predictions,
  sharedLog,
}: PublishedHead): Pick<
  Recommendation,
  | 'startedAt'
  | 'line'
  | 'releases'
  | 'trouble'
  | 'latency'
  | 'remedies'
  | 'lint'
  | 'targets'
  | 'running'
  | 'outlook'
  | 'outlookWithAccept'
  | 'predictions'
  | 'sharedLog'
> {
  return {
    startedAt,
    line,
    releases,
    trouble,
    latency,
    remedies: remedies.map((remedy) => sourcedRemedy(remedy, latency)),
    lint,
    running: null,
    ...(sharedLog && { sharedLog }),
    ...(targets.length > 0 && { targets }),
    ...(outlook && {
      outlook: {
        ...outlook,
        sizes: outlook.sizes.map((size) => ({ sources: sourcesOfSize(size), ...(size as Unsourced<OutlookSize>) })),
        figures: outlook.figures.map((figure) => withSources(figure, latency)),
      },
    }),
    ...(outlookWithAccept && { outlookWithAccept }),
    ...(predictions && { predictions: predictions.map((figure) => withSources(figure, latency)) }),
  }
}

/** Results of releases before 0.10.0 do not record where their values come from. */
type Unsourced<Value> = Omit<Value, 'sources'> & { readonly sources?: ValueSources }

function withSources(figure: Unsourced<Prediction>, latency: Recommendation['latency']): Prediction {
  if (figure.sources !== undefined) return { ...figure, sources: figure.sources }
  const source = figure.basis === 'calculated' ? 'calculated' : 'test-servers'
  const known: Prediction = {
    ...figure,
    sources: { today: source, recommended: figure.isUntested ? 'not-measured' : source },
  }
  return isInServer(figure.metric) && hasOwnLatencies(latency) ? scaledFromProduction(known) : known
}

function ruledChanges({ derived, mends }: RemoteAdvice | RecommendDocument): readonly ListedChange[] {
  return [
    ...derived.map((setting) => ({ ...setting, source: 'rule' as const })),
    ...mends.flatMap((fix) => proposalOf(lintParts(fix), null).fixes),
  ]
}

/** Earlier releases have no positions, so their offers are the user's choice. */
function proposalsOf(head: PublishedHead, differences: readonly ListedChange[]): readonly DecidedProposal[] {
  const proposals = storedProposals(head, differences).flatMap((proposal) => {
    const parts = (head.positions ?? []).flatMap(({ name, position, reason, failure = null, decision, changes }) => {
      const fixes = proposal.fixes.filter((fix) => changes.some(({ key, to }) => key === fix.key && to === fix.to))
      const isPart =
        decision === proposal.decision && fixes.length > 0 && (proposal.price === null || name === proposal.name)
      return isPart ? [{ ...proposal, name, position, reason, failure, fixes }] : []
    })
    return parts.length === 0 ? [proposal] : parts
  })
  // Among changes of equal importance, the first one leads the headline.
  const placeOf = ({ name }: DecidedProposal): number => (head.positions ?? []).findIndex((each) => each.name === name)
  return proposals.toSorted((one, other) => placeOf(one) - placeOf(other))
}

function storedProposals(
  { offers = [], withheld = [] }: PublishedHead,
  differences: readonly ListedChange[],
): readonly DecidedProposal[] {
  const accepted = acceptedChanges(offers)
  return [
    ...unpriced(
      differences.filter(({ key, to }) => !accepted.some((each) => each.key === key && each.to === to)),
      'applied',
    ),
    ...offers.map((offer): DecidedProposal => {
      const isKnown = offer.basis === 'measured' || KNOWN_CHANGES.some(({ name }) => name === offer.name)
      const ofBasis = isKnown ? 'known' : 'calculation'
      const proposal = stored(offerParts(offer, offer.name === SEARCH_OFFER ? 'search' : ofBasis))
      if (!offer.isAccepted) return { ...proposal, decision: 'offered' }
      const fixes = proposal.fixes.map((fix) => ({ ...fix, ...differences.find(({ key }) => key === fix.key) }))
      return { ...proposal, fixes, decision: 'applied' }
    }),
    ...withheld.map((setting): DecidedProposal => {
      const basis = setting.basis === 'measured' ? 'measured' : 'calculated'
      const parts = {
        source: 'rule',
        changes: [setting],
        gain: setting.why,
        basis,
        objection: setting.because,
      } as const
      return { ...stored(parts), decision: 'rejected' }
    }),
  ]
}

function stored(parts: ProposalParts): Omit<DecidedProposal, 'decision'> {
  const proposal = proposalOf(parts, null)
  return { ...proposal, ...positionOf(proposal) }
}

/** One proposal for each source. */
function unpriced(all: readonly ListedChange[], decision: DecidedProposal['decision']): readonly DecidedProposal[] {
  return PROPOSAL_SOURCES.flatMap((source) => {
    const changes = all.filter((change) => (change.source === 'offer' ? 'known' : change.source) === source)
    const name = source === 'search' ? SEARCH_OFFER : source
    const basis = source === 'search' || source === 'known' ? 'measured' : 'calculated'
    const gain = changes.map(({ why }) => why).join('; ')
    return changes.length === 0 ? [] : { ...stored({ name, source, changes, gain, basis }), decision }
  })
}
