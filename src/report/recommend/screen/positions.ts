/** The proposals by position: the changed lines, the open questions, and the changes to leave. */
import { ACCEPT_FLAG, type Stance } from '../../../config/deployment/offer.ts'
import type { DecidedProposal } from '../../../tools/recommend/decision/proposal.ts'
import { isMeasured, type Recommendation } from '../../../tools/recommend/decision/recommendation.ts'
import { indented, list, titled, type Document } from '../../document/document.ts'
import { code, type Text } from '../../document/text.ts'
import type { RecommendedDeployment } from '../files/recommended-deployment.ts'
import { byImportance, advisedChanges } from './advised-changes.ts'
import { editItem } from './edit-item.ts'
import { waitingProposals } from './waiting-changes.ts'

const HANG = 2

export function positionLists(
  recommendation: Recommendation,
  changed: RecommendedDeployment | null,
): Readonly<Record<'written' | 'optional', Document>> {
  const { startFile, running, remedies = [], targets = [] } = recommendation
  // The remedies and the targets have lists of their own.
  const proposals = recommendation.proposals.filter(
    ({ name }) => ![...remedies, ...targets].some((each) => each.name === name),
  )

  const offered = (wanted: Stance['position']): readonly DecidedProposal[] =>
    proposals
      .filter(({ decision, position }) => decision === 'offered' && position === wanted)
      .sort(byImportance(recommendation))
  const made = advisedChanges(recommendation).filter(
    ({ proposal }) => proposals.includes(proposal) && proposal.decision === 'applied',
  )
  const waiting = waitingProposals(recommendation)
  const isSeen = isMeasured(recommendation) || (startFile ?? running) !== null
  // Without facts of production, a dismissal rests on assumptions.
  const isPlain = isMeasured(recommendation) && recommendation.plan.production === undefined
  const named = (proposal: DecidedProposal): Text => editItem(proposal, changed, { label: 'name' })
  const written = listOf(
    isSeen ? 'Recommended' : 'Check on your servers',
    made.map(({ proposal, lines }) => editItem(proposal, changed, { label: 'lines', lines })),
  )
  const choices = offered('your-choice').filter((proposal) => !waiting.includes(proposal))
  const optional = [
    listOf(['Optional, with ', code(`${ACCEPT_FLAG} NAME`)], choices.map(named)),
    listOf('Not worth it', isPlain ? [] : offered('not-worth-it').map(named)),
  ]
  return { written, optional }
}

function listOf(title: Text, items: readonly Text[]): Document {
  return titled(title, indented(2, list(items, HANG)))
}
