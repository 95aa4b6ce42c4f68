/** How a recommendation ends. It is "fine" only if the search has finished without a gain. */
import { THRESHOLDS } from '../../../base/stats/thresholds.ts'
import { isForSpeed } from '../candidates/candidate.ts'
import { hasWorked, searchTrialsOf } from '../race/race-result.ts'
import type { RaceRow } from '../race/row.ts'
import { CAPACITY } from '../trials/latency-metrics.ts'
import { gainRange } from '../trials/metric-effect.ts'
import { isBusy } from '../trials/survey.ts'
import { isWithdrawn, type DecidedProposal } from './proposal.ts'
import type { Ending, MeasuredRecommendation } from './recommendation.ts'

export const UNFINISHED_SEARCH = 'search'

export function endingOf(recommendation: MeasuredRecommendation): Ending {
  const { race, plan, proposals, savedEnding } = recommendation
  if (savedEnding !== undefined) return savedEnding
  if (recommendation.hasOnlyDesigns === true) return { kind: 'designed', excludedGain: null, unfinished: [] }
  const unfinished = [
    ...race.rows.flatMap(({ outcome, candidate }) =>
      outcome === 'no-time' && !isForSpeed(candidate) ? candidate.name : [],
    ),
    ...(isSearchFinished(recommendation) ? [] : [UNFINISHED_SEARCH]),
  ]
  const bounds = race.rows.flatMap((row) => largestHiddenGain(row) ?? [])
  const facts = { excludedGain: bounds.length === 0 ? null : Math.max(1, ...bounds), unfinished }
  if (!hasWorked(race) || isWithdrawn(recommendation)) return { kind: 'failed', ...facts }
  const isImproved = proposals.some((each) => (each.source === 'known' || each.source === 'search') && isOpenGain(each))
  if (isImproved) return { kind: 'improved', ...facts }
  if (unfinished.length > 0) return { kind: 'not-enough-time', ...facts }
  const hasOtherSizes =
    plan.production !== undefined &&
    proposals.some((each) => (each.source === 'calculation' || each.source === 'doctor') && isOpenGain(each))
  return { kind: hasOtherSizes ? 'improved' : 'fine', ...facts }
}

function isOpenGain({ decision, position }: DecidedProposal): boolean {
  return decision === 'applied' || (decision === 'offered' && position !== 'not-worth-it')
}

function isSearchFinished({ race, today }: MeasuredRecommendation): boolean {
  const rows = race.rows.filter(({ candidate }) => isForSpeed(candidate))
  const hasGain = rows.some(({ outcome }) => outcome === 'gain')
  if (race.hasWideSearch && hasGain) return true
  if (race.trialCount === 0 || rows.some(({ outcome }) => outcome === 'no-time')) return false
  // The interval shows a gain, but a verdict needs more pairs.
  const isNearVerdict = ({ outcome, effects: [first] }: RaceRow): boolean =>
    outcome === 'unconfirmed' && first?.verdict === 'inconclusive' && gainRange(first).least > 1
  if (!hasGain && rows.some(isNearVerdict)) return false
  if (!race.hasWideSearch) return today === undefined || !isBusy(today) || searchTrialsOf(race).length > 0
  return (
    race.trialCount >= THRESHOLDS.trialsForFine &&
    rows.every((row) => (largestHiddenGain(row) ?? 1) <= THRESHOLDS.factors.hiddenGain)
  )
}

/** The upper end of the interval of a rejected candidate; null: its pairs exclude no gain. */
function largestHiddenGain({ outcome, effects, candidate }: RaceRow): number | null {
  if (!['no-gain', 'loss', 'unconfirmed'].includes(outcome)) return null
  const ofSpeed = effects.find(({ test }) => test === 'objective') ?? effects.find(({ metric }) => metric === CAPACITY)
  const effect = isForSpeed(candidate) ? ofSpeed : effects[0]
  return effect === undefined || effect.isGeneratorFull === true ? null : gainRange(effect).most
}
