/** A change stays recommended only if the trials of all changes together show its gain, and a small price. */
import { sizeText } from '../../../base/text/numbers.ts'
import { metricName } from '../../../harness/measure/metric.ts'
import { doubtsOf } from '../../../config/profile/load/copy-check.ts'
import { GIB } from '../../../config/sizing/disk.ts'
import { LOG_VOLUME_KEY, VOLUME_KEY } from '../../../config/sizing/provision.ts'
import type { JointTrials } from '../evidence.ts'
import type { Measured } from '../final-measurements.ts'
import { bothOf, type Prediction } from '../prediction.ts'
import { asOffer, isOfTrials, sentenceOf, type Proposal } from '../proposal.ts'
import type { MeasuredRecommendation } from '../recommendation.ts'
import { figuresText, isWorthwhile, tooLittle, type BeforeAndAfter } from '../worth.ts'
import { appliedResults, costFigures } from './joint-figures.ts'

/** The highest prices that need no question, in the unit of each metric. Only a longer restart needs no consent. */
const SMALL_PRICES: Readonly<Record<string, number>> = {
  'restart.withData': 10_000,
  'wait.crash': 3_000,
  'wait.hang': 3_000,
  'expired.crash': 0,
  'expired.hang': 0,
  'read.p50': 0,
  'write.p50': 0,
  'cpu.perRequest': 0,
  'memory.peak': 0,
}

/** @param why a clause */
export function untested(proposal: Proposal, why: string): Proposal {
  if (!isOfTrials(proposal) || proposal.position !== 'recommended') return proposal
  const stance = { position: 'your-choice', reason: `Untested: ${why}. ${sentenceOf(proposal.gain)}` } as const
  return asOffer(proposal, stance, 'Do you want it? Accepting it runs the missing tests.')
}

export function withJointVerdict(
  proposal: Proposal,
  advice: MeasuredRecommendation,
  joint: Measured<JointTrials>,
): Proposal {
  const change = appliedResults(advice).find((each) => each.change.name === proposal.name)?.change
  if (proposal.position !== 'recommended' || (change === undefined && proposal.source !== 'search')) return proposal
  if (joint.kind === 'not-measured') return untested(proposal, joint.why)
  const copy = advice.known?.copy
  const benefit = change?.benefit.metric ?? metricName(advice.objective.metric)
  if (copy !== undefined && doubtsOf(copy, benefit).some((part) => copy.figures[part].verdict === 'differs')) {
    const stance = { position: 'your-choice', reason: sentenceOf(proposal.gain) } as const
    return asOffer(proposal, stance, 'The copy differs from production. Does the gain hold for your load?')
  }
  const figures = costFigures(joint.value.costs, change === undefined ? [] : [change.benefit.metric])
  const gain = figures.filter(({ metric }) => metric === change?.benefit.metric).map(bothOf)[0]
  if (change?.estimate !== undefined) {
    if (gain === undefined) return untested(proposal, 'the trials gave no figure for its gain')
    if (!isWorthwhile(gain)) return asOffer(proposal, tooLittle(gain), change.question)
  }
  const prices = figures.filter(({ metric, effect }) => effect === 'worse' && metric in SMALL_PRICES).map(bothOf)
  const measured: Proposal =
    gain === undefined || change?.estimate === undefined ? proposal : withMeasuredGain(proposal, gain, change.price)
  const space = change?.benefit.metric === 'disk.writtenPerDay' ? unknownRoom(figures, advice) : []
  const question = `Is this price acceptable: ${[...prices, ...space].map(figuresText).join('; ')}?`
  if (prices.some(({ metric, before, after }) => after - before > (SMALL_PRICES[metric] ?? 0)))
    return asOffer(measured, { position: 'your-choice', reason: sentenceOf(measured.gain) }, question)
  const room = space.map(({ after }) => ` Check that your disk has room for ${sizeText(after)}.`).join('')
  const isNoticed = space.length > 0 || prices.some(({ metric }) => metric !== 'restart.withData')
  return isNoticed ? asOffer(measured, { position: 'recommended', reason: proposal.reason + room }, question) : measured
}

/** The space of a longer log, if it grows on a volume of unknown size. */
function unknownRoom(figures: readonly Prediction[], { sizing }: MeasuredRecommendation): readonly BeforeAndAfter[] {
  const { values, hasLogVolume = false } = sizing?.recommended ?? {}
  if ((values?.[hasLogVolume ? LOG_VOLUME_KEY : VOLUME_KEY] ?? null) !== null) return []
  return figures
    .filter(({ metric, effect }) => metric === 'disk.space' && effect === 'worse')
    .map(bothOf)
    .filter(({ before, after }) => after - before > GIB)
}

function withMeasuredGain(proposal: Proposal, figures: BeforeAndAfter, price: string): Proposal {
  const gain = `Measured: ${figuresText(figures)}. The price: ${price}`
  const fixes = proposal.fixes.map((fix) => ({ ...fix, why: `${proposal.name}. ${gain}` }))
  return { ...proposal, basis: 'measured', gain: `${gain}.`, fixes }
}
