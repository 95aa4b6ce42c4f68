/** The published views of the one record for a change. Programs read these fields, so they keep their names. */
import type { PlannedRemedy } from '../../../advice/judgement/planned-remedy.ts'
import { messageSentence } from '../../../advice/judgement/problem.ts'
import { knownCost, type LineSource, type Proposal } from '../../../advice/judgement/proposal.ts'
import type { Sizing } from '../../../advice/judgement/sizes/sizing.ts'
import type { SizeEvidence } from '../../../advice/sizing/size-evidence.ts'
import { clauseOf } from '../../../base/text/clause.ts'
import type { Stance } from '../../../config/deployment/offer.ts'
import { candidateOf, type Candidate } from '../../../tools/recommend/candidates/candidate.ts'
import type { Outlook } from '../../../tools/recommend/decision/outlook/prediction.ts'
import { positionOf } from '../../../tools/recommend/decision/position.ts'
import {
  remediesIn,
  type DecidedProposal,
  type Position,
  type Saving,
} from '../../../tools/recommend/decision/proposal.ts'
import type { Recommendation } from '../../../tools/recommend/decision/recommendation.ts'
import type { ChangedLine } from '../../../tools/recommend/facts/changed-line.ts'
import type { RaceRow } from '../../../tools/recommend/race/row.ts'
import type { Measured } from '../../../tools/recommend/trials/saved-measurements.ts'
import { costText, gainText, lineReason, questionText, reasonText, rowCostsText, whyText } from '../proposal-text.ts'
import { publishedEffect, restoredChange, type FigureEffect } from './published-effects.ts'

/** One difference between the user's deployment and the recommended one. Secrets are hidden. */
export interface PublishedLine {
  /** A setting, an option such as `jvm.heapMiB`, or `size`, `observers` or `security`. Other parts of the files have a prefix: `volume:/datalog`. */
  readonly key: string
  /** Null: not set. */
  readonly from: string | null
  /** Null: the line is removed. */
  readonly to: string | null
  readonly source: LineSource
  /** A clause. */
  readonly why: string
}

/** Today beside one recommended configuration. */
export interface PublishedOutlook extends Omit<Outlook, 'changes'> {
  readonly changes: readonly PublishedLine[]
}

export interface PublishedOffer extends Pick<Proposal, 'name' | 'changes' | 'basis' | 'losses'> {
  /** One or two sentences that state the gain. */
  readonly gain: string
  /** The answer yes means that the price is acceptable. */
  readonly question: string
  readonly isAccepted: boolean
}

export interface PublishedStance {
  /** `your-choice`: a question is open, or the change is untested. */
  readonly position: Stance
  /** One or two short sentences. */
  readonly reason: string
}

interface PublishedSizeOffer extends PublishedOffer, PublishedStance, Pick<Proposal, 'answer'> {
  /** Why its gain is small, in sentences. */
  readonly dismissal?: string
  readonly evidence: SizeEvidence
}

interface PublishedCure extends Pick<Proposal, 'name' | 'changes'> {
  /** Why it helps, by how much, and its cost. */
  readonly reason: string
}

export interface PublishedSizing extends Omit<Sizing, 'offers' | 'cures'> {
  /** The written settings that make the data and load fit, accepted ones included. Absent in earlier releases. */
  readonly cures?: readonly PublishedCure[]
  readonly offers: readonly PublishedSizeOffer[]
}

/** A way to faster requests. Its times are means within the servers. */
export interface PublishedRemedy
  extends Pick<PlannedRemedy, 'cause' | 'step' | 'condition' | 'keys' | 'otherwise'>, Saving {
  readonly name: string
  /** A clause. */
  readonly price: string
}

/** The fields that a candidate has in both forms. */
const SHARED = [
  'name',
  'source',
  'label',
  'changes',
  'settings',
  'aims',
  'costTests',
  'losses',
  'isLikely',
  'forBottleneck',
  'isOnlyForCapacity',
  'isForObjective',
  'needsApache',
  'obstacle',
  'answer',
  'remedy',
] as const

type SharedFields = Pick<Candidate, (typeof SHARED)[number]>

interface PublishedCandidate extends SharedFields {
  /** Why it may help, in sentences. */
  readonly why: string
  /** Its cost as a clause; null: none is known. */
  readonly cost: string | null
  /** No trial can show the whole cost, so the change needs consent. */
  readonly hasHiddenCost: boolean
  /** The answer yes accepts the cost. */
  readonly question: string
  /** Its gain on plain servers, as a noun phrase. */
  readonly expectedGain?: string
  /** Its first aim by calculation. It then gets no pairs of its own. */
  readonly estimate?: { readonly before: number; readonly after: number }
  /** The facts show that it gains too little, so it gets no pairs. Sentences. */
  readonly dismissal?: string
}

export interface PublishedRaceRow extends Omit<RaceRow, 'candidate' | 'effects'> {
  readonly candidate: PublishedCandidate
  /** The clearest gain comes first. A metric with fewer than two pairs is absent. */
  readonly effects: readonly FigureEffect[]
}

export function publishedLine(line: ChangedLine): PublishedLine {
  const { key, from, to, source } = line
  return { key, from, to, source, why: lineReason(line) }
}

export function publishedOutlook(outlook: Outlook): PublishedOutlook {
  return { ...outlook, changes: outlook.changes.map(publishedLine) }
}

export function publishedOffer(proposal: Proposal & Position, isAccepted: boolean): PublishedOffer {
  const { name, changes, basis, losses } = proposal
  return { name, changes, gain: gainText(proposal), basis, question: questionText(proposal), losses, isAccepted }
}

export function publishedSizing(
  { cures, offers, ...sizing }: Sizing,
  decided: readonly DecidedProposal[],
): PublishedSizing {
  return {
    ...sizing,
    ...(cures && { cures: cures.map((cure) => ({ name: cure.name, changes: cure.changes, reason: gainText(cure) })) }),
    offers: offers.map((offer) => {
      const { name, changes, position, isAccepted, answer, dismissal, sizeEvidence } = offer
      const own = decided.find((each) => each.name === name && each.source === 'calculation')
      const proposal = own ?? { ...offer, ...positionOf(offer) }
      return {
        ...publishedOffer({ ...proposal, changes }, isAccepted),
        position,
        reason: reasonText(proposal),
        ...(answer !== undefined && { answer }),
        ...(dismissal !== undefined && { dismissal: messageSentence(dismissal) }),
        evidence: sizeEvidence,
      }
    }),
  }
}

export function publishedRemedies(recommendation: Pick<Recommendation, 'proposals'>): readonly PublishedRemedy[] {
  return remediesIn(recommendation).map((proposal) => {
    const { name, remedy, saving } = proposal
    const { cause, step, condition, keys, otherwise } = remedy
    return {
      name,
      cause,
      step,
      condition,
      keys,
      ...(otherwise && { otherwise }),
      price: costText(proposal) ?? '',
      ...saving,
    }
  })
}

export function publishedRow(row: RaceRow): PublishedRaceRow {
  const { candidate } = row
  const { gain, needsConsent, questions, dismissal } = candidate
  return {
    ...row,
    effects: row.effects.map(publishedEffect),
    candidate: {
      ...sharedFieldsOf(candidate),
      why: whyText(candidate),
      cost: rowCostsText({ candidate, costs: [] }) || null,
      hasHiddenCost: needsConsent,
      question: questions.join(' '),
      ...(gain?.kind === 'expected' && { expectedGain: gain.words }),
      ...(gain?.kind === 'calculated' && { estimate: { before: gain.figures.before, after: gain.figures.after } }),
      ...(dismissal !== undefined && { dismissal: messageSentence(dismissal) }),
    },
  }
}

export function restoredRow(row: PublishedRaceRow): RaceRow {
  return { ...row, candidate: restoredCandidate(row.candidate), effects: row.effects.map(restoredChange) }
}

export function restoredCandidate(published: PublishedCandidate): Candidate {
  const { why, cost, hasHiddenCost, question, answer, expectedGain, estimate, dismissal, aims } = published
  const [aim] = aims
  return candidateOf({
    ...sharedFieldsOf(published),
    reason: { kind: 'known', why },
    costs: cost === null ? [] : [knownCost(cost)],
    needsConsent: hasHiddenCost,
    questions: [question],
    isAnswered: answer !== undefined,
    ...(expectedGain !== undefined && { gain: { kind: 'expected', words: expectedGain } }),
    ...(estimate && aim && { gain: { kind: 'calculated', figures: { metric: aim.metric, ...estimate } } }),
    ...(dismissal !== undefined && { dismissal: clauseOf(dismissal) }),
  })
}

function sharedFieldsOf(candidate: SharedFields): SharedFields {
  const entries = SHARED.flatMap((field) => (candidate[field] === undefined ? [] : [[field, candidate[field]]]))
  return Object.fromEntries(entries) as SharedFields
}

export function withMeasuredValue<From, To>(measured: Measured<From>, convert: (value: From) => To): Measured<To> {
  return measured.kind === 'measured' ? { ...measured, value: convert(measured.value) } : measured
}
