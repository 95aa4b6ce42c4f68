import type { DecidedProposal } from '../../../tools/recommend/decision/proposal.ts'

const TEXTS = { recommended: 'recommended', 'your-choice': 'optional', 'not-worth-it': 'not worth it' } as const

/** The words for the fixed values of `position` in the JSON. */
export function positionText(position: DecidedProposal['position']): string {
  return TEXTS[position]
}
