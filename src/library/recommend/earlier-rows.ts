/** A search that an earlier release has finished keeps its measurements, but today's rules decide which of its lines are written. */
import { costsOfChange } from '../../config/catalogue/change-costs.ts'
import type { ValueChange } from '../../config/deployment/fix.ts'
import { candidateOf, type Candidate } from '../../tools/recommend/candidates/candidate.ts'
import { UNSPLIT_BUNDLE, withCostsOfEdits, withHiddenCost } from '../../tools/recommend/candidates/consent.ts'
import { KNOWN_CHANGES } from '../../tools/recommend/candidates/known-changes.ts'
import { keysThatNeed } from '../../tools/recommend/facts/default-values.ts'
import { isRetiredOffer, retiredLineOf, writesRetiredLine } from '../../tools/recommend/facts/retired-lines.ts'
import { rowWithoutPairs, type RaceRow } from '../../tools/recommend/race/row.ts'

/**
 * A resumed search saves its rows again, so a second call must not change them.
 *
 * @param hasTestedEachLine the release has measured each line of its wide search
 */
export function byTodaysRules(saved: RaceRow, hasTestedEachLine: boolean): readonly RaceRow[] {
  const { unknownGain, ...measured } = saved
  // The next decision can write another combination of changes.
  const row = unknownGain !== undefined && saved.effects.length > 0 ? measured : saved
  const { candidate, outcome } = row
  if (outcome !== 'gain' || isRetiredOffer(candidate.name)) return [row]
  if (candidate.changes.some(writesRetiredLine)) return withoutRetiredLines(row)
  if (isBundleOfSearch(candidate) && !hasTestedEachLine && !candidate.hasHiddenCost)
    return [{ ...row, candidate: withHiddenCost(candidate, UNSPLIT_BUNDLE) }]
  return [candidate.changes.some(liftsOwnLimit) ? { ...row, candidate: withCostsOfEdits(candidate) } : row]
}

/**
 * The measured lines get another name, so that accepting the old name does not write a retired line. The harmless lines keep the
 * old name. They were never measured alone, so their row has no gain to show.
 */
function withoutRetiredLines(row: RaceRow): readonly RaceRow[] {
  const { candidate } = row
  const [retired] = candidate.changes.flatMap(({ key, to }) => retiredLineOf(key, to) ?? [])
  if (retired === undefined) return [row]
  const { changes, settings } = candidate
  const measured = withCostsOfEdits(
    candidateOf({ name: retired.offer, source: 'known', label: retired.label, changes, settings }),
  )
  const harmless = changes.filter((change) => !writesRetiredLine(change))
  if (harmless.length === 0) return [{ ...row, candidate: measured }]
  const { label, why, cost } = KNOWN_CHANGES.find(({ name }) => name === candidate.name) ?? {}
  const rest = candidateOf({
    name: candidate.name,
    source: candidate.source,
    changes: harmless,
    ...(label !== undefined && { label, why: why ?? '', cost: cost ?? null }),
    hasHiddenCost: true,
    question: 'Do you want these lines without new trials?',
  })
  const unknownGain = `The trials also had ${retired.key}=${retired.value}, so the gain without that line is unknown`
  return [
    { ...row, candidate: measured },
    { ...rowWithoutPairs(rest, 'gain'), unknownGain },
  ]
}

function isBundleOfSearch({ source, changes }: Candidate): boolean {
  const following = changes.flatMap(({ key }) => keysThatNeed(key))
  return source === 'search' && changes.filter(({ key }) => !following.includes(key)).length > 1
}

function liftsOwnLimit({ key, from, to }: ValueChange): boolean {
  return from !== null && costsOfChange(key, from, to).some(({ kind }) => kind === 'overload')
}
