/** Each change and each offer for the colleague who must approve it: its lines, why they help, the gain and the cost. */
import { metricWords } from '../../../harness/measure/result/metric.ts'
import { staleAnswersText } from '../../../tools/experiment/stale-text.ts'
import { awaitingConsent, remediesIn, type DecidedProposal } from '../../../tools/recommend/decision/proposal.ts'
import {
  isMeasured,
  proposalFor,
  raceRowsOf,
  type MeasuredRecommendation,
  type Recommendation,
} from '../../../tools/recommend/decision/recommendation.ts'
import { messageSentence, titleOf } from '../../../advice/judgement/problem.ts'
import { isTail } from '../../../tools/recommend/race/gain-rule.ts'
import { figureText, ratioText } from '../row-text.ts'
import { gainIn, type TestedChange, type RaceRow } from '../../../tools/recommend/race/row.ts'
import { apacheNote } from '../../../tools/recommend/space/search-space.ts'
import { isInServer } from '../../../tools/recommend/trials/metric-effect.ts'
import { TAIL } from '../../../tools/recommend/trials/tests.ts'
import { facts, list, section, titled, type Document, type Fact } from '../../document/document.ts'
import { joined, marked } from '../../document/text.ts'
import type { RecommendedDeployment } from '../files/recommended-deployment.ts'
import { pairsChart } from '../recommend-charts.ts'
import { editItem, lineOf } from '../screen/edit-item.ts'
import { leadingGain } from '../screen/leading-gain.ts'
import { cellText } from '../screen/race-table.ts'
import { savingText } from '../screen/remedies.ts'
import { advisedChanges } from '../screen/advised-changes.ts'
import { waitingList, waitingProposals } from '../screen/waiting-changes.ts'
import type { ValueChange } from '../../../config/deployment/fix.ts'
import { costText, isToldByEffect, questionText, reasonText, rowCostsText, whyText } from '../proposal-text.ts'

export function changeSections(recommendation: Recommendation, changed: RecommendedDeployment | null): Document {
  const all = advisedChanges(recommendation).filter(
    ({ proposal }) => proposal.source !== 'target' && proposal.decision === 'applied',
  )
  const measured = all.flatMap(({ proposal, lines }) => measuredChange(proposal, lines, recommendation, changed) ?? [])
  const others = all.filter(
    ({ proposal }) => gainRowOf(proposal, recommendation) === undefined && !isRemedy(proposal, recommendation),
  )
  const isSeen = isMeasured(recommendation) || (recommendation.startFile ?? recommendation.running) !== null
  const items = list(others.map(({ proposal, lines }) => editItem(proposal, changed, { label: 'lines', lines })))
  return section(
    isSeen ? 'Changes' : 'Check on your servers',
    measured,
    measured.length === 0 ? items : titled('Further changes', items),
  )
}

/** The written and the waiting changes that have pairs. */
export function measuredChanges(recommendation: Recommendation): Document {
  return advisedChanges(recommendation).map(({ proposal, lines }) =>
    measuredChange(proposal, lines, recommendation, null),
  )
}

/** The recommended changes and the cures that wait for `--accept`. */
export function waitingSections(recommendation: Recommendation, changed: RecommendedDeployment | null): Document {
  return [
    waitingProposals(recommendation).map((proposal) =>
      measuredChange(proposal, proposal.changes, recommendation, changed),
    ),
    waitingList(recommendation, changed, measuredNames(recommendation)),
  ]
}

/** The changes and offers that have a section with their pairs. */
export function measuredNames(recommendation: Recommendation): readonly string[] {
  return [...advisedChanges(recommendation).map(({ proposal }) => proposal), ...openOffers(recommendation)]
    .filter((proposal) => gainRowOf(proposal, recommendation) !== undefined)
    .map(({ name }) => name)
}

export function areAllGainsOffers(recommendation: Recommendation): boolean {
  const hasGain = (proposal: DecidedProposal): boolean => gainRowOf(proposal, recommendation) !== undefined
  return (
    openOffers(recommendation).some(hasGain) &&
    !advisedChanges(recommendation).some(({ proposal }) => hasGain(proposal))
  )
}

/** @param acceptCommand writes the files with one more offer; null: the folder is gone */
export function offerSections(
  recommendation: Recommendation,
  acceptCommand: ((name: string) => string) | null,
  lead: Document = null,
): Document {
  return section(
    'Optional changes',
    lead,
    openOffers(recommendation)
      .filter((proposal) => !waitingProposals(recommendation).includes(proposal))
      .map((proposal) => {
        const answer: readonly Fact[] = [
          ['Question', questionText(proposal)],
          ...(acceptCommand === null ? [] : [['If yes', marked('command', acceptCommand(proposal.name))] as const]),
        ]
        return (
          measuredChange(proposal, proposal.changes, recommendation, null, answer) ??
          titled(
            proposal.name,
            facts([
              ['Change', joined(proposal.changes.map(lineOf))],
              ['Why', isRemedy(proposal, recommendation) ? null : reasonWithEffect(proposal)],
              ...answer,
            ]),
          )
        )
      }),
  )
}

function openOffers({ proposals }: Recommendation): readonly DecidedProposal[] {
  return proposals.filter(({ decision, position }) => decision === 'offered' && position === 'your-choice')
}

/** The list of remedies has its figures, which are for production. */
function isRemedy({ name }: DecidedProposal, recommendation: Recommendation): boolean {
  return remediesIn(recommendation).some((each) => each.name === name)
}

function gainRowOf(proposal: DecidedProposal, recommendation: Recommendation): RaceRow | undefined {
  return raceRowsOf(recommendation).findLast(
    (row) => gainIn(row) !== null && proposalFor(row, recommendation) === proposal,
  )
}

function measuredChange(
  proposal: DecidedProposal,
  lines: readonly ValueChange[],
  recommendation: Recommendation,
  changed: RecommendedDeployment | null,
  further: readonly Fact[] = [],
): Document {
  const row = gainRowOf(proposal, recommendation)
  const gain = row && gainIn(row)
  if (row === undefined || !gain || !isMeasured(recommendation)) return null
  const { candidate } = row
  const manual = changed?.byHand.find(({ key }) => lines.some((line) => line.key === key))
  const remedy = remediesIn(recommendation).find(({ name }) => name === proposal.name)
  const cost = rowCostsText(row) || costText(proposal)
  const onApache = lines.flatMap(({ key }) => apacheNote(key, recommendation.plan) ?? [])
  return titled(
    `${titleOf(candidate.label)}${awaitingConsent(recommendation).includes(proposal) ? ' (needs --accept)' : ''}`,
    pairsChart(row, gain, gainSentence(gain, row, recommendation)),
    facts([
      ['Change', [joined(lines.map(lineOf)), manual === undefined ? '' : `. Change them by hand: ${manual.why}.`]],
      ['Why', [whyText(candidate), candidate.answer ?? '', ...onApache].filter(Boolean).join(' ') || null],
      ['Your servers', (remedy && savingText(remedy)) || null],
      ['Cost', cost === null ? 'No cost is known, and the trials show none.' : messageSentence(cost)],
      ['Also measured', otherFigures(row) || null],
      ...further,
    ]),
  )
}

/** The first table has the absolute figures of the main gain, and the test servers can lack a part of the delay that a remedy removes. */
function gainSentence(gain: TestedChange, row: RaceRow, recommendation: MeasuredRecommendation): string {
  const isInTable = leadingGain(recommendation)?.gain.promised === gain.after
  const text =
    isInTable || row.candidate.remedy !== undefined
      ? ratioText(gain)
      : figureText(gain, recommendation.race.ratePerSecond)
  return `Gain${row.candidate.remedy === undefined ? '' : ' on the test servers'}: ${text}${row.base.length > 0 ? ', on top of the earlier changes' : ''}`
}

/** The costs have the losses. The means of the clients would repeat those within the servers. */
function otherFigures({ effects: [, ...others], costs, staleAnswers }: RaceRow): string {
  const shown = others.filter(
    ({ metric, test }) =>
      !(metric === TAIL && test === 'light') &&
      !(test === 'latency' && !isInServer(metric)) &&
      !costs.some((cost) => 'figures' in cost && cost.figures.metric === metric),
  )
  const figures = shown
    .map(
      (each) =>
        `${metricWords(each.metric)}${isTail(each) && each.test === 'full' ? ' at full load' : ''} ${cellText(each)}`,
    )
    .join(', ')
  const answers =
    staleAnswers === undefined || costs.some(({ kind }) => kind === 'stale-answers')
      ? ''
      : staleAnswersText(staleAnswers)
  return [figures, answers]
    .filter((text) => text !== '')
    .map((text) => `${text}.`)
    .join(' ')
}

/** The message of a finding can be a bare fact, such as `skipACL is yes`. */
function reasonWithEffect(proposal: DecidedProposal): string {
  const [finding] = proposal.reason.kind === 'finding' ? proposal.findings : []
  return finding === undefined || isToldByEffect(finding)
    ? reasonText(proposal)
    : `${reasonText(proposal)} ${finding.effect}`
}
