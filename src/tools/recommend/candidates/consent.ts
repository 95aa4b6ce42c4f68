/** The one rule for consent: an edit with a cost that no trial can show needs the user's answer. Lint and the race both ask here. */
import { findKnob } from '../../../config/catalogue/catalogue.ts'
import { costsOfChange } from '../../../config/catalogue/change-costs.ts'
import type { ValueChange } from '../../../config/deployment/fix.ts'
import { mustBeOffer } from '../../../config/deployment/offer.ts'
import { COST_QUESTION, type Candidate } from './candidate.ts'
import { KNOWN_CHANGES } from './known-changes.ts'

export interface HiddenCost extends Pick<Candidate, 'question' | 'losses'> {
  /** A clause. */
  readonly cost: string
}

/** @returns null if the trials can show all that the edit is known to cost */
export function hiddenCostOf({ key, from, to }: ValueChange): HiddenCost | null {
  const known = KNOWN_CHANGES.find(({ costlyLines }) => costlyLines?.includes(`${key}=${to}`))
  if (known !== undefined)
    return { cost: known.cost ?? '', question: known.question ?? COST_QUESTION, losses: known.losses ?? [] }
  const costs = costsOfChange(key, from, to).map(({ text }) => clauseOf(text))
  if (costs.length > 0) return { cost: costs.join('; '), question: 'Do you accept that cost?', losses: [] }
  const fallback = findKnob(key)?.default
  if (!mustBeOffer(key, Number(from ?? fallback), Number(to ?? fallback))) return null
  return key === 'size'
    ? {
        cost: 'fewer servers may fail',
        question: `Are ${to} voters instead of ${from} enough, also for a failure during maintenance?`,
        losses: [],
      }
    : { cost: `${key} has less headroom`, question: `Is ${key}=${to ?? fallback} enough for production?`, losses: [] }
}

/** Adds the hidden costs of its edits, unless the candidate names its own. */
export function withCostsOfEdits(candidate: Candidate): Candidate {
  if (candidate.hasHiddenCost) return candidate
  return candidate.changes.flatMap((change) => hiddenCostOf(change) ?? []).reduce(withHiddenCost, candidate)
}

/** The facts do not answer a further question. */
export function withHiddenCost({ answer, ...candidate }: Candidate, hidden: HiddenCost): Candidate {
  const questions = new Set([
    ...(candidate.hasHiddenCost && answer === undefined ? [candidate.question] : []),
    hidden.question,
  ])
  return {
    ...candidate,
    cost: hidden.cost.includes(candidate.cost ?? '') ? hidden.cost : `${candidate.cost}; ${hidden.cost}`,
    hasHiddenCost: true,
    question: [...questions].join(' '),
    losses: [...candidate.losses, ...hidden.losses],
  }
}

/** A key or an abbreviation keeps its case. */
function clauseOf(sentence: string): string {
  return sentence.replace(/\.$/, '').replace(/^[A-Z](?=[a-z]*[ ,])/, (letter) => letter.toLowerCase())
}
