/** The migration of a saved recommendation. Only this folder knows earlier forms of the result. It decides nothing again. */
import { endingOf } from '../../../../tools/recommend/decision/ending.ts'
import { outlookOf } from '../../../../tools/recommend/decision/outlook/outlook.ts'
import {
  sourcesOfSize,
  type OutlookSize,
  type Prediction,
} from '../../../../tools/recommend/decision/outlook/prediction.ts'
import { sourceOfPrice, sourceOfRow } from '../../../../tools/recommend/decision/outlook/value-source.ts'
import { awaitingConsent } from '../../../../tools/recommend/decision/proposal.ts'
import { hasConfiguration, type Recommendation } from '../../../../tools/recommend/decision/recommendation.ts'
import { isMade } from '../../../../tools/recommend/race/cost-rule.ts'
import { figureText } from '../../row-text.ts'
import { isInServer } from '../../../../tools/recommend/trials/metric-effect.ts'
import type { LoggedTrial } from '../../../../tools/recommend/trials/logged-trial.ts'
import { newEnsemble } from '../../files/new-ensemble.ts'
import { describedServers } from '../../files/new-servers.ts'
import type { PublishedHead, PublishedRecommendation, RecommendDocument, RemoteAdvice } from '../published-result.ts'
import { restoredRecommendation, restoredTrials } from '../restore.ts'
import { adviceOfJoint, rowsOfReleased, startFiguresOf } from './version-1-rows.ts'
import type { TodaysFigures } from '../../../../tools/recommend/trials/survey.ts'
import type {
  PublishedKnownStage,
  SavedAdvice,
  SavedHead,
  SavedTrials,
  SavedVersion1,
  Unsourced,
  SavedSizing,
} from './version-1.ts'
import { merged, worstFirst } from '../../../../advice/judgement/judge.ts'
import { isSameFinding, problemOfFinding } from '../../../../advice/judgement/problem.ts'
import { sizeProblems } from '../../../../advice/judgement/size-problems.ts'
import { problemOfTrouble } from '../../../../tools/doctor/trouble.ts'
import { addresses, type TrackedProblem } from '../../../../tools/recommend/decision/problem-states.ts'
import type { CalculatedSize } from '../../../../advice/judgement/sizes/advice.ts'
import { fixProposal } from '../../../../tools/recommend/decision/fact-proposals.ts'
import { linesOf } from '../../../../tools/recommend/facts/changed-line.ts'
import {
  publishedLine,
  publishedOutlook,
  publishedRow,
  restoredRow,
  withMeasuredValue,
  type PublishedLine,
} from '../published-proposals.ts'

/**
 * The fields that version 2 lacks stay in the result, so that `report --json` loses nothing.
 *
 * @param trials those of its journal; empty if that is gone
 */
export function upgradeRecommendation(
  saved: PublishedRecommendation | SavedVersion1,
  trials: readonly LoggedTrial[],
): PublishedRecommendation {
  return withDescribedServers(withLackedTime(saved.schemaVersion === 2 ? saved : fromVersion1(saved, trials)), trials)
}

/** Up to release 0.14.0, only this text told a lack of time from a failure. */
function withLackedTime(result: PublishedRecommendation): PublishedRecommendation {
  if (!('verdict' in result)) return result
  const marked = <Part extends { readonly problem: string | null }>(part: Part): Part =>
    part.problem === 'the time budget was used up' ? { ...part, lackedTime: true } : part
  const { choices, beforeAfter: gain, designTable: designs } = result
  return {
    ...result,
    ...(choices && { choices: choices.map(marked) }),
    ...(gain && { beforeAfter: { ...gain, start: marked(gain.start), recommended: marked(gain.recommended) } }),
    ...(designs && {
      designTable: {
        ...designs,
        recommended: marked(designs.recommended),
        alternatives: designs.alternatives.map(marked),
      },
    }),
  }
}

/** Up to release 0.11.0, a measured result for new servers has only their plan. */
function withDescribedServers(
  result: PublishedRecommendation,
  trials: readonly LoggedTrial[],
): PublishedRecommendation {
  if (!('verdict' in result) || result.newServers !== undefined || result.startFile !== null) return result
  const { plan, recommendedPlan, zookeeperVersion } = result
  if ((plan.production?.inputs.length ?? 0) > 0) return result
  const restored = restoredTrials(result, trials)
  if (!hasConfiguration(restored)) return result
  return {
    ...result,
    newServers: describedServers(newEnsemble(recommendedPlan, zookeeperVersion), recommendedPlan, restored.sizing),
  }
}

function fromVersion1(saved: SavedVersion1, trials: readonly LoggedTrial[]): PublishedRecommendation {
  const form = upgradedForm(saved, trials)
  const result = { ...form, problems: problemsIn(form, restoredRecommendation(form, trials)) }
  if (saved.outlookWithAccept !== undefined) return result
  // Up to release 0.10.0, the outlook includes the changes that wait for `--accept`. The first releases have none.
  const restored = restoredRecommendation(result, trials)
  if (saved.outlook === undefined) return { ...result, outlook: publishedOutlook(outlookOf(restored, null)) }
  if (awaitingConsent(restored).length === 0) return result
  const outlook = { ...publishedOutlook(outlookOf(restored, null)), figures: result.predictions }
  return { ...result, outlook, outlookWithAccept: result.outlook }
}

/** Version 1 has three lists. A size is fixed if a written change addresses it. */
function problemsIn(
  { lint }: PublishedHead,
  { sizing, trouble, proposals }: Recommendation,
): readonly TrackedProblem[] {
  const ofFiles = lint.map((finding) => problemOfFinding({ ...finding, key: null, effect: '' }))
  const known = sizing === null ? ofFiles : merged(ofFiles, sizeProblems(sizing, null), sizing)
  return worstFirst(known, trouble.map(problemOfTrouble)).map((problem) => {
    const decisions = proposals.filter((each) => addresses(each, problem)).map(({ decision }) => decision)
    const asked = decisions.includes('offered') ? 'offered' : 'open'
    const ofSize = problem.source === 'sizes' && decisions.includes('applied') ? 'fixed' : asked
    return { ...problem, state: lint.find((each) => isSameFinding(each, problem))?.state ?? ofSize }
  })
}

function upgradedForm(saved: SavedVersion1, trials: readonly LoggedTrial[]): PublishedRecommendation {
  if ('verdict' in saved) return upgradedTrials(saved, trials)
  if ('connect' in saved) return upgradedAdvice(saved)
  const calculated = saved.changes.map((change) => ({ ...change, source: 'calculation' as const, why: 'calculated' }))
  return { ...saved, ...upgradedHead(saved, calculated), sizes: upgradedSizing(saved, saved).sizes }
}

function upgradedAdvice(saved: SavedAdvice): RemoteAdvice {
  const { quick, heap, unreported = [] } = saved
  const ofHeap =
    quick !== undefined || heap === null
      ? []
      : [{ key: 'jvm.heapMiB', why: `it needs at least ${heap.heapMiB} MiB; ${heap.why}` }]
  return {
    ...saved,
    ...upgradedHead(saved, ruledChanges(saved)),
    ...(quick && { quick: upgradedSizing(quick, saved) }),
    unreported: [...unreported, ...ofHeap],
  }
}

function upgradedTrials(saved: SavedTrials, trials: readonly LoggedTrial[]): RecommendDocument {
  const { choices, targetPrices, ...rest } = saved
  const { known, joint, rows = rowsOfReleased(saved, trials).map(publishedRow) } = saved
  const { wholeAdvice = joint && withMeasuredValue(adviceOfJoint(joint), publishedRow) } = saved
  const searched = rows
    .map(restoredRow)
    .filter(isMade)
    .flatMap(({ candidate, effects: [gain] }) =>
      candidate.changes.map((change): PublishedLine => ({
        ...change,
        source: 'search',
        why: gain === undefined ? 'trials fail without it' : figureText(gain, null),
      })),
    )
  const isForProduction =
    known !== undefined &&
    (known.search !== 'objective' || (known.usedShare ?? known.survey ?? known.copy) !== undefined)
  const result: RecommendDocument = {
    ...rest,
    ...upgradedHead(saved, [...searched, ...ruledChanges(saved)]),
    ...(isForProduction && { today: todaysFiguresIn(known) }),
    ...(saved.quick && { quick: upgradedSizing(saved.quick, saved) }),
    ...(wholeAdvice && { wholeAdvice }),
    ...(choices && { choices: choices.map((each) => ({ ...each, valueSource: sourceOfPrice(each) })) }),
    ...(targetPrices && { targetPrices: targetPrices.map((each) => ({ ...each, valueSource: sourceOfPrice(each) })) }),
    rows: rows.map((row) => ({ valueSource: sourceOfRow(restoredRow(row)), ...row })),
    ratePerSecond: saved.race?.ratePerSecond ?? null,
    startFigures: startFiguresOf(saved, trials),
    hasWideSearch: saved.guided === undefined && known?.search !== 'none',
    ending: saved.ending ?? { kind: 'fine', excludedGain: null, unfinished: [] },
  }
  const { savedEnding, ...undecided } = restoredTrials(result, trials)
  return savedEnding === saved.ending ? result : { ...result, ending: endingOf(undecided) }
}

/** Release 0.2.0 did not say how certain a size is. Release 0.11.0 listed the sizes that are too small a second time. */
function upgradedSizing<Sized extends SavedSizing>(sizing: Sized, { offers = [] }: SavedHead): Sized {
  const evidence = { kind: 'facts', lacks: [], helps: null } as const
  const sizes = sizing.sizes.map((saved): CalculatedSize => {
    const size = Object.assign({ evidence }, saved)
    const shortage = sizing.shortages?.find(({ key }) => key === size.key)
    if (shortage === undefined) return size
    const { filler, awaited } = shortage
    if (awaited === null) return { ...size, filler }
    const { names: accept, sizes: after, ...outcome } = awaited
    const { calculated, verdict } = after.find(({ key }) => key === size.key) ?? size
    const changes = offers.flatMap((offer) => (accept.includes(offer.name) ? offer.changes : []))
    return { ...size, filler, cure: { changes, accept, outcome: { ...outcome, calculated, verdict } } }
  })
  return { ...sizing, sizes }
}

function todaysFiguresIn({ results, search, today, trials, ...figures }: PublishedKnownStage): TodaysFigures {
  void [results, search, trials]
  return { ...figures, metrics: today }
}

/** @param differences for the first releases, which did not list them */
function upgradedHead(saved: SavedHead, differences: readonly PublishedLine[]): PublishedHead {
  const { latency = null, remedies = [], predictions = [], outlook = { changes: [], sizes: [], figures: [] } } = saved
  return {
    releases: [],
    trouble: [],
    problems: [],
    lint: [],
    targets: [],
    offers: [],
    positions: [],
    withheld: [],
    differences,
    ...saved,
    schemaVersion: 2,
    latency,
    remedies,
    predictions: predictions.map((figure) => withSources(figure, latency)),
    outlook: {
      ...outlook,
      sizes: outlook.sizes.map((size) => ({ sources: sourcesOfSize(size), ...(size as Unsourced<OutlookSize>) })),
      figures: outlook.figures.map((figure) => withSources(figure, latency)),
    },
  }
}

function withSources(figure: Unsourced<Prediction>, latency: Recommendation['latency']): Prediction {
  if (figure.sources !== undefined) return { ...figure, sources: figure.sources }
  const source = figure.basis === 'calculated' ? 'calculated' : 'test-servers'
  const known: Prediction = {
    ...figure,
    sources: { today: source, recommended: figure.isUntested ? 'not-measured' : source },
  }
  if (!isInServer(figure.metric) || !latency || latency.gap === 'one-total') return known
  // Up to release 0.11.0, the ratio of the trials scaled the latency of production.
  const scaled = figure.promised === figure.today ? 'production' : 'calculated'
  return { ...figure, sources: { today: 'production', recommended: figure.isUntested ? 'not-measured' : scaled } }
}

function ruledChanges({ derived, mends }: SavedAdvice | SavedTrials): readonly PublishedLine[] {
  return [
    ...derived.map(({ key, from, to, why }) => ({ key, from, to, source: 'rule' as const, why })),
    ...mends.map(fixProposal).flatMap(linesOf).map(publishedLine),
  ]
}
