/** The known changes that the user can accept. `KnownStage` has the verdicts on the others. */
import type { RunPlan } from '../../../config/profile/plan.ts'
import { metricWords } from '../../../harness/measure/metric.ts'
import type { JointTrials } from '../evidence.ts'
import { gainIn } from '../joint/joint-figures.ts'
import type { Proposal, ProposalParts } from '../proposal.ts'
import { figuresText, isWorthwhile, tooLittle } from '../worth.ts'
import type { PlannedChange } from './known-change.ts'
import { isConfirmed, isWanted, priceText, type KnownResult } from './known-result.ts'
import { CAPACITY } from './latency-metrics.ts'
import { effectText } from './metric-effect.ts'

export function knownParts(results: readonly KnownResult[], plan: Pick<RunPlan, 'engine'>): readonly ProposalParts[] {
  return results.flatMap((result): ProposalParts | [] => {
    const { change, outcome, benefit } = result
    if (change.remedy !== undefined)
      return isConfirmed(result) && change.changes.length > 0 ? confirmedRemedy(result) : []
    if (outcome === 'calculated') return calculatedParts(change)
    if (benefit === null || (outcome !== 'made' && outcome !== 'offered')) return []
    const { name, changes, question, losses } = change
    const reason = `Measured: ${figuresText(benefit)}. The price: ${priceText(result)}.`
    const parts = {
      name,
      source: 'known',
      changes,
      basis: 'measured',
      reason,
      benefit: { metric: benefit.metric, isEstimate: false },
    } as const
    if (outcome === 'made')
      return { ...parts, gain: `${name}: ${effectText(benefit)}; the price: ${priceText(result)}` }
    const where = plan.engine === 'builtin' ? ', on the built-in engine' : ''
    const gain = `In ${benefit.pairs} pairs${where}: ${effectText(benefit)}. The price: ${priceText(result)}.`
    return {
      ...parts,
      gain,
      price: { question, losses },
      dismissal: isWanted(change, benefit) ? null : tooLittle(benefit),
    }
  })
}

/** The table has the figure, which is for production and not for the test servers. */
function confirmedRemedy(result: KnownResult): ProposalParts {
  const { name, changes, question, losses, benefit } = result.change
  const [before, after] = [result.sides?.without, result.sides?.withChange].map((side) => side?.[CAPACITY])
  const isOffer = result.outcome === 'offered'
  const capacity =
    isOffer && before !== undefined && after !== undefined && after < before
      ? `; ${figuresText({ metric: CAPACITY, before, after })}`
      : ''
  const gain = `${result.benefit?.pairs ?? 0} pairs of trials confirm a lower ${metricWords(benefit.metric)}. The price: ${priceText(result)}${capacity}`
  return {
    name,
    source: 'known',
    changes,
    basis: 'measured',
    gain: isOffer ? `${gain}.` : gain,
    benefit: { metric: benefit.metric, isEstimate: false },
    price: isOffer ? { question, losses } : null,
  }
}

function calculatedParts(change: PlannedChange): ProposalParts {
  const { name, changes, question, losses, estimate, dismissal = '', answer } = change
  const offer = { name, source: 'known', changes, basis: 'calculated', price: { question, losses } } as const
  const price = `The price: ${change.price}.`
  if (estimate === undefined || dismissal !== '') return { ...offer, gain: `${dismissal} ${price}`, dismissal }
  const figures = { metric: change.benefit.metric, ...estimate }
  const gain = `By calculation, ${figuresText(figures)}. ${price}`
  if (!isWorthwhile(figures)) return { ...offer, gain, dismissal: tooLittle(figures) }
  if (answer === undefined) return { ...offer, gain }
  const benefit = { metric: figures.metric, isEstimate: true }
  const answered = { ...offer, gain, benefit, isAnswered: true, reason: `${answer} ${price}` }
  return losses.length === 0 ? { ...answered, price: null } : answered
}

/** Replaces a calculated gain with the one that the trials of all changes together have confirmed. */
export function withMeasuredGain(proposal: Proposal, joint: JointTrials, results: readonly KnownResult[]): Proposal {
  const { name, benefit } = proposal
  const change = results.find((each) => each.change.name === name)?.change
  const figures = benefit?.isEstimate === true ? gainIn(joint, benefit.metric) : null
  if (change === undefined || figures?.isConfirmed !== true) return proposal
  const gain = `Measured: ${figuresText(figures)}. The price: ${change.price}`
  const fixes = proposal.fixes.map((fix) => ({ ...fix, why: `${name}. ${gain}` }))
  return { ...proposal, basis: 'measured', gain: `${gain}.`, fixes }
}
