/** The remedies of a recommendation, the largest saving first. */
import type { RecommendFacts } from '../recommend-facts.ts'
import { isMeasured, type Recommendation } from '../recommendation.ts'
import type { Remedy } from '../remedy.ts'
import { fittingRemedies } from './fitting-remedies.ts'
import type { PlannedChange } from './known-change.ts'
import { isConfirmed, type KnownResult } from './known-result.ts'
import { meanMsOf } from './latency-metrics.ts'
import { hasPromise, latenciesAfter } from './promised-latency.ts'

export function rankedRemedies(recommendation: Recommendation, facts: RecommendFacts): readonly Remedy[] {
  const results = isMeasured(recommendation) ? (recommendation.known?.results ?? []) : []
  const tested = results.filter(
    (result) => result.change.remedy !== undefined && (result.change.remedy.cause !== null || isConfirmed(result)),
  )
  const others = fittingRemedies(facts).filter(({ name }) => !tested.some(({ change }) => change.name === name))
  return [
    ...tested.flatMap((result) => measuredRemedy(result, recommendation)),
    ...others.flatMap((change) => calculatedRemedy(change, recommendation)),
  ].sort((one, other) => (other.savedMs ?? 0) - (one.savedMs ?? 0))
}

function calculatedRemedy(
  { name, price, remedy }: PlannedChange,
  { proposals, latency }: Recommendation,
): readonly Remedy[] {
  if (remedy === undefined) return []
  const { cause, request, step, condition, keys, otherwise, mostMs } = remedy
  const decisions = proposals.flatMap(({ fixes, decision }) =>
    fixes.some(({ key }) => keys.includes(key)) ? decision : [],
  )
  // A rehearsal has shown that this edit harms.
  if (decisions.includes('withdrawn')) return []
  return [
    {
      name,
      cause,
      request,
      step,
      condition,
      keys,
      ...(otherwise && { otherwise }),
      price,
      state: (['applied', 'offered'] as const).find((each) => decisions.includes(each)) ?? 'by-hand',
      basis: 'calculated',
      after: [],
      beforeMs: latency?.[request]?.meanMs ?? 0,
      savedMs: mostMs,
      promisedMs: null,
    },
  ]
}

function measuredRemedy(result: KnownResult, recommendation: Recommendation): readonly Remedy[] {
  const { change, outcome, benefit, why, base: after = [] } = result
  return calculatedRemedy(change, recommendation).map((remedy): Remedy => {
    if (outcome === 'no-gain')
      return {
        ...remedy,
        state: 'no-gain',
        basis: 'measured',
        savedMs: null,
        ...(benefit && { ratio: benefit.after / benefit.before }),
      }
    if (!hasPromise(result, recommendation)) return why === undefined ? remedy : { ...remedy, untested: why }
    const beforeMs = meanMsOf(latenciesAfter(after, recommendation), remedy.request)
    const promisedMs = meanMsOf(latenciesAfter([...after, change.name], recommendation), remedy.request)
    return { ...remedy, basis: 'measured', after, beforeMs, promisedMs, savedMs: beforeMs - promisedMs }
  })
}
