/** The known changes that the user can accept, each with a position. `KnownStage` has the verdicts on the others. */
import type { Plan } from '../../../config/profile/plan.ts'
import type { ProposalParts } from '../proposal.ts'
import { figuresText, isWorthwhile, tooLittle } from '../worth.ts'
import type { PlannedChange } from './known-change.ts'
import { isWanted, priceText, type KnownResult } from './known-result.ts'
import { effectText } from './metric-effect.ts'

export function knownParts(results: readonly KnownResult[], plan: Pick<Plan, 'engine'>): readonly ProposalParts[] {
  return results.flatMap((result): ProposalParts | [] => {
    const { change, outcome, benefit } = result
    if (outcome === 'calculated') return calculatedParts(change)
    if (benefit === null || (outcome !== 'made' && outcome !== 'offered')) return []
    const { name, changes, question, losses } = change
    const reason = `Measured: ${figuresText(benefit)}. The price: ${priceText(result)}.`
    const parts = { name, source: 'known', changes, basis: 'measured', reason } as const
    if (outcome === 'made')
      return { ...parts, gain: `${name}: ${effectText(benefit)}; the price: ${priceText(result)}` }
    const where = plan.engine === 'builtin' ? ', on the built-in engine' : ''
    const gain = `In ${benefit.pairs} pairs${where}: ${effectText(benefit)}. The price: ${priceText(result)}.`
    return { ...parts, gain, price: { question, losses }, ...(isWanted(change, benefit) ? {} : tooLittle(benefit)) }
  })
}

function calculatedParts(change: PlannedChange): ProposalParts {
  const { name, changes, question, losses, estimate, dismissal = '', answer } = change
  const offer = { name, source: 'known', changes, basis: 'calculated', price: { question, losses } } as const
  const price = `The price: ${change.price}.`
  if (estimate === undefined || dismissal !== '')
    return { ...offer, gain: `${dismissal} ${price}`, position: 'not-worth-it', reason: dismissal }
  const figures = { metric: change.benefit.metric, ...estimate }
  const gain = `By calculation, ${figuresText(figures)}. ${price}`
  if (!isWorthwhile(figures)) return { ...offer, gain, ...tooLittle(figures) }
  if (answer === undefined) return { ...offer, gain }
  const recommended = { ...offer, gain, position: 'recommended', reason: `${answer} ${price}` } as const
  return losses.length === 0 ? { ...recommended, price: null } : recommended
}
