/** The sentences for a proposal. The screen, the report, the comments in the files and the JSON all take them from here. */
import { messageSentence } from '../../advice/judgement/problem.ts'
import {
  hasCost,
  isExpected,
  type Gain,
  type MeasuredGain,
  type PredictedGain,
  type Proposal,
  type TrialCores,
} from '../../advice/judgement/proposal.ts'
import { sizeName, sizeValue } from '../../advice/judgement/sizes/size-text.ts'
import { harmOf } from '../../advice/lint/harm.ts'
import type { LintFinding } from '../../advice/lint/lint-rule.ts'
import { BUYS_TIME } from '../../advice/sizing/hard-limits.ts'
import { ACL_RISK } from '../../advice/sizing/log-sync.ts'
import { durationText } from '../../base/kernel/duration-text.ts'
import { listed } from '../../base/kernel/list-text.ts'
import { clauseOf, withoutStop } from '../../base/text/clause.ts'
import { counted, insteadOf, sizeText } from '../../base/text/numbers.ts'
import { findKnob } from '../../config/catalogue/catalogue.ts'
import { effectOfChange } from '../../config/catalogue/change-costs.ts'
import { cpuLimitText } from '../../config/deployment/cpu-limit.ts'
import { ACCEPT_FLAG } from '../../config/deployment/offer.ts'
import { IN_SERVER } from '../../harness/measure/result/metric.ts'
import {
  ownRowOf,
  type DecidedProposal,
  type Ground,
  type Position,
  type TestedProposal,
} from '../../tools/recommend/decision/proposal.ts'
import { isFurtherLine, type ChangedLine } from '../../tools/recommend/facts/changed-line.ts'
import { isConfirmedLoss, isTail } from '../../tools/recommend/race/gain-rule.ts'
import { figureText, measuredCosts, ratioText, rowCostText } from './row-text.ts'
import { gainIn, type RaceRow } from '../../tools/recommend/race/row.ts'
import { CAPACITY } from '../../tools/recommend/trials/latency-metrics.ts'
import { valueText } from '../../tools/recommend/trials/metric-effect.ts'
import { figuresText } from '../../tools/recommend/trials/worth.ts'
import { mainCostOf } from '../config/change-cost.ts'

const SNAPSHOT_SYNC_NOTE =
  'With snapshotSizeFactor=-1, a follower that returns gets a snapshot instead of the log. That protects the leader and the data, but the follower serves later.'
const RUNS_TESTS = 'Do you want it? Accepting it runs the missing tests.'

export const PINNED_TEXT = 'you asked for this value'
export const SNAPSHOT_SYNC = 'a follower that returns then gets a snapshot, not the log files of the leader'

/** Why the proposal has its position: the case for it, or the evidence against it. */
export function reasonText(proposal: TestedProposal & Partial<DecidedProposal>): string {
  return reasonSentences(proposal).join(' ')
}

/** The first part of the reason for a line, as a clause for a comment in a file. */
export function mainReason({ proposals: [proposal] }: ChangedLine): string {
  return clauseOf((proposal && reasonSentences(proposal)[0]) ?? '')
}

function reasonSentences(proposal: TestedProposal & Partial<DecidedProposal>): readonly string[] {
  const { reason, objection, ground = null, failure = null, unmet } = proposal
  if (reason.kind === 'saved' && reason.stance !== undefined) return [reason.stance]
  if (objection !== null) return [messageSentence(objection)]
  const untested = failure ?? (ground?.kind === 'no-time' ? ground.why : null)
  return present([
    untested !== null && `Untested: ${untested}.`,
    ...groundSentences(proposal, ground),
    unmet && `It is written only if you also accept ${listed(unmet)}, because the server could otherwise lose data.`,
  ])
}

function groundSentences(proposal: TestedProposal, ground: Ground | null): readonly string[] {
  const { dismissal } = proposal
  if (ground === null) return dismissal === undefined ? caseSentences(proposal, true) : [messageSentence(dismissal)]
  switch (ground.kind) {
    case 'failed-rehearsal':
      return ['The rehearsal failed.']
    case 'no-gain':
      return ['The trials did not confirm a large enough gain.']
    case 'small-gain':
      return [`Too little gain: ${figuresText(ground.figures)}.`]
    case 'longer-log':
      return present([
        ...caseSentences(proposal, true),
        ground.space && `Check that your disk has space for ${sizeText(ground.space.after)}.`,
      ])
    case 'failed':
    case 'no-time':
    case 'costs':
    case 'other-load':
    case 'unconfirmed':
      return caseSentences(proposal, false)
  }
}

/** The answer yes accepts its costs. Empty if it needs no consent. */
export function questionText({ needsConsent, questions, ground }: Proposal & Position): string {
  if (!needsConsent) return ''
  switch (ground?.kind) {
    case 'failed':
    case 'no-time':
      return RUNS_TESTS
    case 'costs':
      return `Is this cost acceptable: ${ground.costs.map(rowCostText).join('; ')}?`
    case 'other-load':
      return 'The test servers differ from production. Does the gain apply to your load?'
    case 'unconfirmed':
      return 'The trials have not confirmed this gain. Do you want the change anyway?'
    case 'longer-log':
      return present([
        ground.delaysElection && 'Is a longer election acceptable?',
        ground.space && `Is this cost acceptable: ${figuresText(ground.space)}?`,
      ]).join(' ')
    default:
      return questions.length === 0 ? 'Is that worth a restart?' : questions.join(' ')
  }
}

/** Its gain and its costs, whatever its position is. */
export function gainText(proposal: TestedProposal): string {
  return caseSentences(proposal, false).join(' ')
}

/** @param usesAnswer the fact that answers its questions takes the place of a calculated gain */
function caseSentences(proposal: TestedProposal, usesAnswer: boolean): readonly string[] {
  const { reason, gain, answer } = proposal
  if (reason.kind === 'saved') return [reason.gain]
  const isReplaced = usesAnswer && answer !== undefined && gain?.kind !== 'measured' && gain?.kind !== 'saving'
  return present([...(isReplaced ? [answer] : gainSentences(proposal)), ...costSentences(proposal)])
}

function gainSentences(proposal: TestedProposal): readonly Optional[] {
  const { gain } = proposal
  const why = whyText(proposal)
  switch (gain?.kind) {
    case undefined:
      return [why]
    case 'expected':
      return [why, expectedText(gain)]
    case 'unmeasured':
      return [why, 'Its gain is not measured.']
    case 'calculated':
      return [`By calculation, ${figuresText(gain.figures)}.`]
    case 'confirmed':
      return [`Measured: ${figuresText(gain.figures)}.`]
    case 'measured':
      return [`${measuredText(gain, ownRowOf(proposal))}.`]
    case 'saving':
      return savingSentences(proposal)
    case 'predicted':
      return [why, ...predictedSentences(gain)]
  }
}

/** Why it helps, or why today's value harms. Empty if zktune knows no reason. */
export function whyText({ reason, findings }: Pick<Proposal, 'reason' | 'findings'>): string {
  switch (reason.kind) {
    case 'known':
    case 'need':
    case 'size':
      return reason.why
    case 'finding': {
      const [finding] = findings
      if (finding === undefined) return ''
      return isToldByEffect(finding) ? finding.effect : messageSentence(finding.message)
    }
    case 'automatic-fix':
    case 'value':
    case 'slow-value':
    case 'limit':
      return messageSentence(reason.clause)
    case 'edit': {
      const { key, from, to } = reason.change
      const effect = effectOfChange(key, from, to)
      return effect === null ? (findKnob(key)?.apache?.trade ?? '') : messageSentence(effect)
    }
    case 'several':
      return present(reason.reasons.map((each) => whyText({ reason: each, findings }))).join(' ')
    case 'pin':
      return messageSentence(PINNED_TEXT)
    case 'target':
      return present([
        reason.ofClients.length > 0 && `Clients need ${listed(reason.ofClients)}.`,
        reason.ofServers.length > 0 && `Servers use ${listed(reason.ofServers)} among themselves.`,
      ]).join(' ')
    case 'incident':
      return `zktune doctor suggests this change for "${reason.title}". It may not remove the cause.`
    case 'stopgap':
      return reason.isLeak
        ? BUYS_TIME
        : 'The address can open more connections. If its connections keep growing, that only buys time to fix the client.'
    case 'saved':
      return reason.gain
  }
}

/** The screen has the message of such a danger as a warning. */
export function isToldByEffect(finding: LintFinding): boolean {
  return harmOf(finding) === 'loses-data'
}

function expectedText({ words, outcome }: Extract<Gain, { kind: 'expected' }>): Optional {
  if (outcome === undefined) return `Expected, not measured: ${words}.`
  if (outcome === 'untried') return 'No trial has measured its gain.'
  return outcome === 'unconfirmed' && 'The trials did not confirm its gain.'
}

function measuredText({ ratePerSecond, cores, endsFailure }: MeasuredGain, row: RaceRow | null): string {
  const effect = row && gainIn(row)
  if (row === null || effect === null)
    return row?.unknownGain ?? (endsFailure ? 'Trials fail without it' : 'Trials have confirmed its gain')
  // The saving of a remedy has the absolute figures, which are for production and not for the test servers.
  if (row.candidate.remedy !== undefined) return `On the test servers: ${ratioText(effect)}`
  return `Measured${cores === null ? '' : ` ${trialCoresText(cores)}`}: ${figureText(effect, ratePerSecond)}`
}

/** `on 2 shared cores` */
export function trialCoresText({ kind, count }: TrialCores): string {
  if (kind === 'limit') return `with a limit of ${cpuLimitText(count)}`
  return kind === 'hosts' ? `on hosts with ${counted(count, 'core')}` : `on ${counted(count, 'shared core')}`
}

function savingSentences({ remedy, changes, answer }: Proposal): readonly Optional[] {
  if (remedy === undefined) return []
  const { mostMs, request, step, note } = remedy
  return [
    // The lines of an edit stand beside this text.
    answer ?? (changes.length > 0 ? note : step),
    mostMs !== null && `This saves at most ${valueText(IN_SERVER.write, 1_000 * mostMs)} of a ${request} (calculated).`,
  ]
}

function predictedSentences({ dailyBytes, catchUpBytes, sizes }: PredictedGain): readonly Optional[] {
  const needs = sizes.map(
    ({ key, before, after }) => `${sizeName(key)} ${sizeValue(key, after)} instead of ${sizeValue(key, before)}`,
  )
  return [
    dailyBytes &&
      `With this change, a server writes ${insteadOf(sizeText(dailyBytes.after), sizeText(dailyBytes.before))} a day.`,
    catchUpBytes !== undefined && `Today, a catch-up can take ${sizeText(catchUpBytes)} of heap.`,
    needs.length > 0 && `Each server then needs: ${needs.join('; ')}.`,
  ]
}

function costSentences(proposal: TestedProposal): readonly Optional[] {
  const { costs, evidence = [] } = proposal
  const cost = costText(proposal)
  const replay = costs.map((each) =>
    each.kind === 'replay'
      ? `, so a restart takes up to ${durationText(each.addedMs, 1)} longer at an assumed speed`
      : '',
  )
  return [
    cost !== null && `The cost: ${cost}${replay.join('')}.`,
    ...costs.map(
      (each) =>
        each.kind === 'catch-up' &&
        `When a follower returns, clients wait up to ${insteadOf(durationText(each.waitMs.after, 2), durationText(each.waitMs.before, 2))}.`,
    ),
    hasCost(proposal, 'snapshot-sync') && SNAPSHOT_SYNC_NOTE,
    ...evidence.map((each) => each.kind === 'repair' && repairText(each.row, each.ratePerSecond)),
  ]
}

/** Its own and its measured costs, or else the main cost of its lines in the catalogue. Clauses; null: none is known. */
export function costText(proposal: TestedProposal): string | null {
  const { reason, changes } = proposal
  const own = rowCostsText({ candidate: proposal, costs: ownRowOf(proposal)?.costs ?? [] })
  // The tables of these changes state each cost that counts.
  const hasOwnTerms = own !== '' || reason.kind === 'target' || reason.kind === 'need' || isExpected(proposal)
  const main = hasOwnTerms ? own : mainCostOf(changes.filter(({ key }) => !isFurtherLine(key, proposal)))
  return present([main, hasCost(proposal, 'acl-risk') && ACL_RISK]).join('; ') || null
}

/** The known costs, and then the measured ones. Clauses; empty: there is none. */
export function rowCostsText(row: Pick<RaceRow, 'costs'> & { readonly candidate: Pick<Proposal, 'costs'> }): string {
  const known = row.candidate.costs.flatMap((cost) => (cost.kind === 'known' ? cost.clause : []))
  return [...known, ...measuredCosts(row)].join('; ')
}

function repairText({ effects }: RaceRow, ratePerSecond: number | null): Optional {
  const losses = effects.filter((each) => isConfirmedLoss(each) && !isTail(each))
  const throughput = effects.find(({ metric }) => metric === CAPACITY)
  if (throughput === undefined) return null
  return losses.length === 0
    ? `The trials show no clear loss: ${figureText(throughput, ratePerSecond)}.`
    : `Measured: ${losses.map(figuresText).join('; ')}.`
}

/** Why the files have this line, as a clause. */
export function lineReason({ key, source, proposals }: ChangedLine): string {
  return proposals
    .map((proposal, index) => {
      const isAccepted = index === 0 && source === 'offer' && proposal.reason.kind !== 'saved'
      const why = keyReason(key, proposal)
      return isAccepted ? `accepted with ${ACCEPT_FLAG} ${proposal.name}. ${why}` : why
    })
    .join('; also, ')
}

/** Why a proposal changes this key, as a clause. */
export function keyReason(key: string, proposal: TestedProposal): string {
  const { name, reason, findings, basis } = proposal
  if (isFurtherLine(key, proposal)) return SNAPSHOT_SYNC
  const finding = findings.find((each) => each.key === key) ?? findings[0]
  if (reason.kind === 'finding' && finding !== undefined) return `${finding.message} (${finding.rule})`
  switch (reason.kind) {
    case 'saved':
      return reason.lines.find((line) => line.key === key)?.why ?? withoutStop(reason.gain)
    case 'automatic-fix':
      return `${reason.clause} (${name})`
    case 'limit':
      return reason.clause
    case 'pin':
      return basis === 'measured' ? 'all trials ran with this value (--pin)' : PINNED_TEXT
    case 'target':
      return `a part of ${name}`
    default:
      return withoutStop(
        reason.kind === 'size' && reason.calculation ? `calculated. ${reason.calculation}` : gainText(proposal),
      )
  }
}

type Optional = string | false | null | undefined

function present(sentences: readonly Optional[]): readonly string[] {
  return sentences.filter((sentence): sentence is string => Boolean(sentence))
}
