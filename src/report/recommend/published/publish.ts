/** A recommendation in its published form. */
import { assert } from '../../../base/kernel/assert.ts'
import { endingOf } from '../../../tools/recommend/decision/ending.ts'
import { sourceOfPrice, sourceOfRow } from '../../../tools/recommend/decision/outlook/value-source.ts'
import {
  isWithdrawn,
  listedChanges,
  offersIn,
  type DecidedProposal,
  type Proposal,
} from '../../../tools/recommend/decision/proposal.ts'
import {
  isMeasured,
  type MeasuredRecommendation,
  type Recommendation,
} from '../../../tools/recommend/decision/recommendation.ts'
import { isLineOfZooCfg, plainChange } from '../../../tools/recommend/facts/proposed-fix.ts'
import type { Sizing } from '../../../tools/sizing/sizing.ts'
import { calculatedHeap } from '../files/java-env.ts'
import type { DerivedSetting, PublishedHead, PublishedRecommendation, RecommendDocument } from './published-result.ts'
import { releasedFields } from './released-fields.ts'
import { shownOutlook } from '../screen/advised-changes.ts'

export function publishedRecommendation(recommendation: Recommendation): PublishedRecommendation {
  if (isMeasured(recommendation)) return publishedTrials(recommendation)
  const { sizing, running, startFile, zookeeperVersion, mends, load = null, proposals, newServers } = recommendation
  assert(sizing !== null, 'a new recommendation has its sizes')
  const head = headOf(recommendation)
  if (running === null)
    return {
      ...head,
      basis: 'calculated',
      startFile,
      ...sizing,
      offers: head.offers,
      ...(newServers && { newServers }),
    }
  const isRuled = ({ source, decision }: DecidedProposal): boolean => decision === 'applied' && source !== 'fix'
  const derived =
    running.configuredBy === null ? [] : proposals.filter(isRuled).flatMap(settingsOf).filter(isLineOfZooCfg)
  return {
    ...head,
    engine: 'remote',
    ...running,
    zookeeperVersion,
    mends,
    derived,
    heap: calculatedHeap(sizing),
    measured: load,
    quick: sizing,
  }
}

function headOf(
  recommendation: Recommendation,
): Required<Omit<PublishedHead, 'folder' | 'sharedLog' | 'outlookWithAccept'>> &
  Pick<PublishedHead, 'sharedLog' | 'outlookWithAccept'> {
  const { startedAt, line, releases, trouble, proposals, sharedLog, outlookWithAccept } = recommendation
  return {
    schemaVersion: 1,
    command: 'recommend',
    startedAt,
    line,
    releases,
    trouble,
    latency: recommendation.latency ?? null,
    remedies: recommendation.remedies ?? [],
    targets: recommendation.targets ?? [],
    lint: recommendation.lint ?? [],
    ...(sharedLog && { sharedLog }),
    positions: proposals.flatMap(({ name, position, reason, failure, decision, fixes }) => {
      if (decision === 'no-edit') return []
      const changes = fixes.map(({ key, from, to }) => ({ key, from, to }))
      return { name, position, reason, decision, changes, ...(failure !== null && { failure }) }
    }),
    outlook: recommendation.outlook ?? shownOutlook(recommendation),
    ...(outlookWithAccept && { outlookWithAccept }),
    predictions: recommendation.predictions ?? [],
    differences: listedChanges(recommendation).map(plainChange),
    offers: offersIn(recommendation),
    withheld: proposals.flatMap((proposal) => {
      const because = proposal.objection
      return because === null ? [] : settingsOf(proposal).map((setting) => ({ ...setting, because }))
    }),
  }
}

export function publishedTrials(recommendation: MeasuredRecommendation): RecommendDocument {
  const { race, sizing, proposals, running, savedEnding, savedFields, clusterNotes, today, ...results } = recommendation
  // The notes of the sizes and the released fields have these.
  void [clusterNotes, savedFields, today]
  assert(running === null, 'trials run on test servers')

  // Without facts of production, readers of earlier releases find the purge among the derived settings.
  const isDerived = ({ source, decision, price }: DecidedProposal): boolean =>
    decision === 'applied' &&
    price === null &&
    (source === 'rule' || (source === 'calculation' && results.plan.production === undefined))
  return {
    ...headOf(recommendation),
    ...results,
    ...(results.choices && { choices: results.choices.map((each) => ({ ...each, valueSource: sourceOfPrice(each) })) }),
    ...(results.targetPrices && {
      targetPrices: results.targetPrices.map((each) => ({ ...each, valueSource: sourceOfPrice(each) })),
    }),
    ...(sizing === null ? {} : { quick: sizing }),
    derived: proposals
      .filter(isDerived)
      .flatMap(settingsOf)
      .map((setting) => asWritten(setting, sizing)),
    pinned: proposals.flatMap(({ source, fixes }) =>
      source === 'pin' ? fixes.map(({ key, from, to }) => ({ key, from, to })) : [],
    ),
    ...(isWithdrawn(recommendation) ? { withdrawn: listedChanges(recommendation, 'withdrawn').map(plainChange) } : {}),
    ending: savedEnding ?? endingOf(recommendation),
    ...releasedFields(recommendation),
    rows: race.rows.map((row) => ({ ...row, valueSource: sourceOfRow(row) })),
    ...(race.bottleneck && { bottleneck: race.bottleneck }),
    ...(race.gcShare !== undefined && { gcShare: race.gcShare }),
    importance: race.importance ?? [],
    start: Object.fromEntries(race.start),
    trials: race.trialCount,
    spentTrials: race.spentTrials,
  }
}

/** A calculated size starts from the effective value, and a derived setting from the written one. */
function asWritten(setting: DerivedSetting, sizing: Sizing | null): DerivedSetting {
  const size = sizing?.changes.find(({ key }) => key === setting.key)
  const isDefault =
    size !== undefined && isLineOfZooCfg(size) && sizing?.recommended.ownKeys.includes(size.key) === false
  return isDefault ? { ...setting, from: null } : setting
}

function settingsOf({ fixes, gain, basis }: Proposal): readonly DerivedSetting[] {
  return fixes.map(({ key, from, to }) => ({
    key,
    from,
    to: to ?? '',
    why: gain,
    basis: basis === 'measured' ? basis : 'computed',
  }))
}
