/** A recommendation on one screen: the answer, the risks, each change with its cost, the facts and one next step. */
import { isDangerInFiles, awaitedFixes } from '../../../advice/judgement/problem.ts'
import { changeRange, counted } from '../../../base/text/numbers.ts'
import { ACCEPT_FLAG } from '../../../config/deployment/offer.ts'
import { metricWords } from '../../../harness/measure/result/metric.ts'
import { ownRowOf, type DecidedProposal } from '../../../tools/recommend/decision/proposal.ts'
import type { Recommendation } from '../../../tools/recommend/decision/recommendation.ts'
import type { ListedChange } from '../../../tools/recommend/facts/proposed-fix.ts'
import { costsText } from '../../../tools/recommend/race/row-text.ts'
import { gainIn } from '../../../tools/recommend/race/row.ts'
import { mainCostText } from '../../config/change-cost.ts'
import { group, indented, list, paragraph, titled, warnings, type Document } from '../../document/document.ts'
import { fewerThan, fitted } from '../../document/screen.ts'
import { capitalised, joined, type Text } from '../../document/text.ts'
import { advisedChanges } from './advised-changes.ts'
import { demandText, titleOf, warningsOf } from './conditions.ts'
import { lineOf } from './edit-item.ts'
import { headlineSentences } from './headline.ts'
import { remedyList } from './remedies.ts'
import { screenOf, sizesOf, type ScreenParts } from './screen.ts'
import { WAITING_TITLE, waitingEffects, waitingProposals, replacedNote } from './waiting-changes.ts'
import { MORE_MEMORY } from '../../../advice/judgement/sizes/larger-sizes.ts'
import { MEMORY_KEY } from '../../../config/deployment/limit-edits.ts'

interface ShortParts extends ScreenParts {
  /** The written file, and the one next step. */
  readonly step: Document
  /** The file with the reasons; `--verbose` if it could not be written. */
  readonly page: string
}

interface Detail {
  readonly isWhole: boolean
  /** The sentences of the answer after the first. */
  readonly sentences: number
  readonly hasSizes: boolean
  /** The open problems of the files that are no dangers. */
  readonly problems: number
  readonly hasRemedies: boolean
  readonly hasFixes: boolean
  readonly waiting: number
  readonly hasFacts: boolean
}

export function shortScreen(recommendation: Recommendation, parts: ShortParts): Document {
  const { newServers } = recommendation
  if (newServers !== undefined)
    return fitted(newServers, [{ steps: [] }, { assumptions: [] }], (shown) =>
      screenOf({ ...recommendation, newServers: shown }, parts),
    )
  const whole = screenOf(recommendation, parts, false)
  const sentences = headlineSentences(recommendation, parts.changed).length
  const problems = openProblems(recommendation).length
  const waiting = waitingProposals(recommendation).length
  const cuts: readonly Partial<Detail>[] = [
    { isWhole: false },
    ...fewerThan(problems).map((count) => ({ problems: count })),
    { hasSizes: false },
    ...fewerThan(sentences, 1).map((count) => ({ sentences: count })),
    { hasFixes: false },
    ...fewerThan(waiting, 1).map((count) => ({ waiting: count })),
    { sentences: 0 },
    { hasRemedies: false },
    { hasFacts: false },
    { waiting: 0 },
  ]
  const all = {
    isWhole: true,
    sentences,
    hasSizes: true,
    problems,
    hasRemedies: true,
    hasFixes: true,
    waiting,
    hasFacts: true,
  }
  return fitted<Detail>(all, cuts, (detail) => (detail.isWhole ? whole : screenWith(recommendation, parts, detail)))
}

function screenWith(recommendation: Recommendation, { changed, step, page }: ShortParts, detail: Detail): Document {
  const { sizing, proposals, problems, remedies = [] } = recommendation
  const written = advisedChanges(recommendation).filter(({ proposal }) => proposal.decision === 'applied')
  const waiting = waitingProposals(recommendation)
  const open = openProblems(recommendation)
  const offered = proposals.filter((each) => each.decision === 'offered' && !waiting.includes(each))
  const memory = offered.find(({ name }) => name === MORE_MEMORY)?.fixes.filter(({ key }) => key === MEMORY_KEY) ?? []
  const optional = offered.filter(({ position, name }) => position === 'your-choice' && name !== MORE_MEMORY)
  const edited = remedies
    .map(({ name }) => name)
    .filter((name) => [...written.map(({ proposal }) => proposal), ...waiting].some((each) => each.name === name))
  const hidden = [
    open.length > detail.problems && counted(open.length - detail.problems, 'more problem'),
    waiting.length > detail.waiting && `${counted(waiting.length - detail.waiting, 'more change')} for ${ACCEPT_FLAG}`,
    optional.length > 0 && counted(optional.length, 'optional change'),
  ].filter((text) => text !== false)
  const isByHand = ({ key }: ListedChange): boolean => changed?.byHand.some((each) => each.key === key) === true
  // The list of changes says that a danger is fixed, and the headline has the first title.
  const left = {
    ...recommendation,
    problems: problems.filter(
      ({ state, title, message }, index) => state !== 'fixed' && (index > 0 || message !== `${title}.`),
    ),
  }
  const writtenList = changeList('Recommended', [
    ...written.map(({ proposal, lines }) => changeItem(proposal, lines, lines.some(isByHand))),
    ...memory.map((change) => [lineOf(change), ', by hand']),
  ])
  const shown = waiting.slice(0, detail.waiting)
  const items = shown.map((proposal) => changeItem(proposal, proposal.fixes, false))
  const waitingList = [changeList(WAITING_TITLE, items), indented(2, replacedNote(recommendation, shown))]
  // A setting that saves hardware comes before the hardware.
  const isShort = awaitedFixes(problems).length > 0
  return [
    titleOf(recommendation, changed, detail.sentences),
    warningsOf(left, detail.hasFixes),
    detail.hasRemedies ? remedyList(recommendation, false, changed, edited) : null,
    group(
      isShort
        ? [waitingList, detail.hasFixes ? indented(2, waitingEffects(recommendation)) : null, writtenList]
        : [writtenList, waitingList],
    ),
    detail.hasSizes ? sizesOf(recommendation, { isDense: true, outlookRows: 'essential' }) : null,
    group(
      warnings(
        open.slice(0, detail.problems).map(({ title, rule }) => `${title} [${rule}].`),
        'Note',
      ),
      detail.hasFacts && sizing !== null ? paragraph(demandText(sizing.production)) : null,
      paragraph(`${page} has the reasons${hidden.length === 0 ? '' : `, and ${hidden.join(', ')}`}.`),
      step,
    ),
  ]
}

function openProblems({ problems }: Recommendation): Recommendation['problems'] {
  return problems.filter(
    (each, index) => index > 0 && each.source === 'files' && each.state === 'open' && !isDangerInFiles(each),
  )
}

function changeList(title: string, items: readonly Text[]): Document {
  return titled(title, indented(2, list(items, 2)))
}

/** A further line only accompanies the first. */
function changeItem(proposal: DecidedProposal, lines: readonly ListedChange[], isByHand: boolean): Text {
  const row = ownRowOf(proposal)
  const gain = row && gainIn(row)
  const measured = row === null ? '' : costsText(row)
  const sentences = [
    gain === null ? '' : `${capitalised(metricWords(gain.metric))} ${changeRange(gain)}.`,
    measured === '' ? mainCostText(lines) : `The cost: ${measured}.`,
  ].filter((text) => text !== '')
  return [
    // A removal comes last, so that it cannot be read as covering the other lines.
    joined(lines.toSorted((one, other) => Number(one.to === null) - Number(other.to === null)).map(lineOf)),
    isByHand ? ', by hand' : '',
    sentences.length === 0 ? '' : `: ${sentences.join(' ')}`,
  ]
}
