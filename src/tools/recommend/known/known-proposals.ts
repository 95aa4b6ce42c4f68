/** The known changes with a confirmed gain. `KnownStage` has the verdicts on the others. */
import type { Plan } from '../../../config/profile/plan.ts'
import type { ProposalParts } from '../proposal.ts'
import { priceText, type KnownResult } from './known-result.ts'
import { effectText } from './metric-effect.ts'

export function knownParts(results: readonly KnownResult[], plan: Pick<Plan, 'engine'>): readonly ProposalParts[] {
  return results.flatMap((result): ProposalParts | [] => {
    const { change, outcome, benefit } = result
    if (benefit === null || (outcome !== 'made' && outcome !== 'offered')) return []
    const { name, changes, question, losses } = change
    const parts = { name, source: 'known', changes, basis: 'measured' } as const
    if (outcome === 'made')
      return { ...parts, gain: `${name}: ${effectText(benefit)}; the price: ${priceText(result)}` }
    const where = plan.engine === 'builtin' ? ', on the built-in engine' : ''
    const gain = `In ${benefit.pairs} pairs${where}: ${effectText(benefit)}. The price: ${priceText(result)}.`
    return { ...parts, gain, price: { question, losses } }
  })
}
