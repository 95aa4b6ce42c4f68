/** The changes that a recommendation advises, in the order of their harm. */
import { compareHarms, harmOf, type Harm } from '../../../advice/lint/harm.ts'
import type { Outlook } from '../../../tools/recommend/decision/outlook/prediction.ts'
import { awaitingConsent, type DecidedProposal } from '../../../tools/recommend/decision/proposal.ts'
import { isForNewServers, type Recommendation } from '../../../tools/recommend/decision/recommendation.ts'
import type { ListedChange } from '../../../tools/recommend/facts/proposed-fix.ts'

export interface AdvisedChange {
  readonly proposal: DecidedProposal
  readonly lines: readonly ListedChange[]
}

export function worstHarmOf({ source, name, findings }: DecidedProposal): Harm {
  return source === 'fix' ? harmOf({ rule: name, severity: 'error' }) : (findings.map(harmOf)[0] ?? 'other')
}

export function byWorstFinding(one: DecidedProposal, other: DecidedProposal): number {
  return compareHarms(worstHarmOf(one), worstHarmOf(other))
}

/** The proposals that are in the files or only wait for `--accept`, each with its lines. The gravest first. */
export function advisedIn(recommendation: Recommendation, { changes }: Outlook): readonly AdvisedChange[] {
  const isNew = isForNewServers(recommendation)
  return [
    ...recommendation.proposals.filter(({ decision }) => decision === 'applied'),
    ...awaitingConsent(recommendation),
  ]
    .sort(byWorstFinding)
    .flatMap((proposal) => {
      // Accepting one change can make another one needless, as a purge does with a larger volume.
      const fixes = changes.filter(({ key, to }) =>
        proposal.fixes.some((fix) => fix.key === key && (fix.to === to || fix.source === 'calculation')),
      )
      return fixes.length === 0
        ? []
        : [{ proposal, lines: isNew ? fixes.map((fix) => ({ ...fix, from: null })) : fixes }]
    })
}
