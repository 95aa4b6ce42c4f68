/** Every proposal that lets the log grow longer also bounds its files, whatever its source. The lines are one change. */
import { withBoundedLog } from '../../../advice/sizing/log-files.ts'
import type { ValueChange } from '../../../config/deployment/fix.ts'
import { sentenceOf } from './proposal.ts'
import { FILE_LIMIT_NOTE } from '../../sizing/cures.ts'
import { proposedFix, type ProposedFix } from '../facts/proposed-fix.ts'
import type { RecommendFacts } from '../facts/recommend-facts.ts'
import type { Proposal } from './proposal.ts'

const WHY = 'it keeps the catch-up of a follower short, and within the heap'

export function withBoundedFiles(proposal: Proposal, { sizing, provision, server }: RecommendFacts): Proposal {
  const { source, fixes, gain, reason, price } = proposal
  const [first] = fixes
  // A calculated change has its bound, and an automatic fix of lint changes no value that Apache uses.
  if (first === undefined || source === 'calculation' || source === 'fix') return proposal
  const edits = withBoundedLog(fixes, sizing.production, provision)
  const isLowered = edits?.some(
    ({ key, to }) => key === 'snapCount' && !fixes.some((fix) => fix.key === key && fix.to === to),
  )
  if (source === 'pin' && isLowered !== false) return proposal
  if (edits === null)
    return {
      ...proposal,
      objection:
        proposal.objection ?? 'this release cannot limit a log file, and a longer log would endanger the leader',
    }
  const added = edits.filter((edit) => !fixes.some((fix) => fix === edit))
  if (added.length === 0) return proposal
  const note =
    isLowered === true
      ? 'This release cannot limit a log file, so snapCount stays low enough for a follower that returns.'
      : FILE_LIMIT_NOTE
  const fixOf = (edit: ValueChange): ProposedFix =>
    fixes.find((fix) => fix === edit) ??
    proposedFix({ ...edit, source: first.source === 'pin' ? 'calculation' : first.source, why: WHY }, server)
  return {
    ...proposal,
    fixes: edits.map(fixOf),
    gain: `${sentenceOf(gain)} ${price === null ? note.slice(0, -1) : note}`,
    reason: `${reason} ${note}`,
  }
}
