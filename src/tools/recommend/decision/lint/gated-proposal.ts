/** Every proposal passes the gate of `advice/lint/edit-gate`, whatever its source. */
import { ServerView } from '../../../../config/deployment/server-view.ts'
import { clearanceOf } from '../../../../advice/lint/edit-gate.ts'
import { consentFor } from '../../candidates/consent.ts'
import type { Proposal } from '../proposal.ts'
import { releaseIn, type RecommendFacts } from '../../facts/recommend-facts.ts'

/** The first server has the automatic fixes. */
export function viewsIn(facts: RecommendFacts): readonly ServerView[] {
  const { server, deployment } = facts
  const servers = server === null ? [] : [server, ...(deployment?.servers.slice(1) ?? [])]
  return servers.map((each) => new ServerView(each, releaseIn(facts)))
}

export function gated(proposal: Proposal, views: readonly ServerView[]): Proposal {
  const { name, source, fixes, findings, price, isAnswered, objection } = proposal
  // A pin is the user's own wish, and an automatic fix has passed the gate.
  if (source === 'pin' || source === 'fix') return proposal
  const clearance = clearanceOf(fixes, views, findings)
  switch (clearance.kind) {
    case 'clear':
      return proposal
    case 'refused':
      return { ...proposal, objection: objection ?? clearance.why }
    case 'question': {
      const own = price === null || (isAnswered && source === 'lint') ? '' : price.question
      const question = own.includes(clearance.question) ? own : `${clearance.question} ${own}`.trim()
      return { ...proposal, name: name.toLowerCase(), ...consentFor([{ question, losses: price?.losses ?? [] }]) }
    }
  }
}
