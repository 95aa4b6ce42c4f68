/** The pairs that one candidate gets: first for its gain, and then for its costs. */
import { THRESHOLDS } from '../../../base/stats/thresholds.ts'
import { findCost } from '../../../harness/measure/costs/cost-metrics.ts'
import { isForSpeed, type Candidate } from '../candidates/candidate.ts'
import { gainRange } from '../trials/metric-effect.ts'
import type { TestedFigure } from '../trials/tests.ts'
import { isWorthwhile } from '../trials/worth.ts'
import { costsIn, isCostOpen, type Standing } from './cost-rule.ts'
import {
  isClear,
  isConfirmedGain,
  isConfirmedLoss,
  isWanted,
  isWorthConfirming,
  largestFirst,
  leastFactor,
  looksBetter,
  looksWorse,
  mayConfirm,
  maySelect,
} from './gain-rule.ts'
import type { Comparison } from './pairs/comparison.ts'
import type { RaceTest } from './race-tests.ts'
import { estimateOf, type TestedChange, type RaceRow } from './row.ts'

const { pairs: PAIRS } = THRESHOLDS

interface Goal {
  readonly aims: readonly TestedFigure[]
  /** A gain in another figure counts too, after new pairs. */
  readonly countsAnyGain: boolean
}

export async function measureGainAndCosts(
  candidate: Candidate,
  comparison: Comparison,
  { aims, countsAnyGain }: Goal,
): Promise<RaceRow> {
  await confirm(comparison, aims, candidate.isLikely === true)
  if (candidate.source === 'search') await repeatNarrowGains(comparison, aims)
  const hasGain = effectsOn(aims, comparison).some(isConfirmedGain)
  const selected = countsAnyGain && !hasGain ? await selectAndConfirm(comparison, aims) : []
  const figures = [...aims, ...selected]
  const gainNow = (): TestedChange | null => effectsOn(figures, comparison).find(isConfirmedGain) ?? null
  const first = gainNow()
  if (first !== null && isWanted(candidate, first)) {
    for (const test of comparison.tests)
      await comparison.measure(
        test,
        () => isCostOpen(test.name, standingOf(candidate, comparison, first)),
        'validation',
      )
    // The pairs for a cost can put the gain in doubt again.
    if (gainNow() === null) await confirm(comparison, figures, false)
  }
  const gain = gainNow()
  if (gain === null)
    return rowOf(
      standingOf(candidate, comparison, null),
      outcomeWithoutGain(comparison, figures, selected),
      comparison,
      effectsOn(figures, comparison)[0],
    )
  // The answer opens with the largest gain, whichever figure has confirmed the change.
  const [largest = gain] = countsAnyGain ? largestFirst(comparison.effects.filter(isConfirmedGain)) : []
  return rowOf(standingOf(candidate, comparison, largest), 'gain', comparison, largest)
}

/** For a candidate that needs no gain. Its aims get pairs until they are settled. */
export async function measureCosts(candidate: Candidate, comparison: Comparison): Promise<RaceRow> {
  const standing = (): Standing => standingOf(candidate, comparison, null)
  const hasCosts = ({ name }: RaceTest): boolean => candidate.costTests.includes(name) || isForSpeed(candidate)
  for (const test of comparison.tests.filter(hasCosts))
    await comparison.measure(test, () => isCostOpen(test.name, standing()))
  for (const aim of candidate.aims) {
    const estimate = estimateOf(aim, comparison.pairs)
    if (estimate === null || isWorthwhile(estimate)) await confirm(comparison, [aim], false)
  }
  return pricedRow(candidate, comparison)
}

export function pricedRow(candidate: Candidate, comparison: Comparison): RaceRow {
  return rowOf(standingOf(candidate, comparison, null), 'priced', comparison)
}

/** A first pair, and further ones only while an estimate differs without a verdict. */
export async function glanceAt(test: RaceTest, comparison: Comparison, hasTime: () => boolean): Promise<void> {
  const isOpen = (metric: string): boolean => {
    const figure = { metric, test: test.name }
    const estimate = estimateOf(figure, comparison.pairs)
    const differs =
      estimate !== null && (looksBetter({ ...estimate, ...figure }) || looksWorse({ ...estimate, ...figure }))
    return differs && !effectsOn([figure], comparison).some(isClear)
  }
  await comparison.measure(
    test,
    () =>
      hasTime() &&
      (comparison.countOf(test) === 0 || (comparison.countOf(test) < PAIRS.verdict && test.metrics.some(isOpen))),
  )
}

async function confirm(comparison: Comparison, figures: readonly TestedFigure[], isLikely: boolean): Promise<void> {
  for (const test of comparison.tests) {
    const own = figures.filter((figure) => figure.test === test.name)
    const isOpen = (): boolean => {
      const effects = effectsOn(own, comparison)
      if (effects.length === 0) return comparison.countOf(test) < PAIRS.verdict
      const confirmed = effects.find(isConfirmedGain)
      return confirmed === undefined
        ? effects.some((effect) => mayConfirm(effect, isLikely))
        : mayConfirm(confirmed, isLikely)
    }
    if (own.length > 0) await comparison.measure(test, isOpen, 'validation')
  }
}

/** A search proposes many lines, so one of them can win by chance. New pairs must repeat a gain that may be too small to count. */
async function repeatNarrowGains(comparison: Comparison, aims: readonly TestedFigure[]): Promise<void> {
  const gains = effectsOn(aims, comparison).filter(isConfirmedGain)
  if (gains.some((gain) => gainRange(gain).least >= leastFactor(gain))) return
  for (const test of comparison.tests) if (gains.some((gain) => gain.test === test.name)) comparison.forget(test)
  await confirm(comparison, gains, true)
}

/**
 * Looks for a gain in any figure. Each test has one chance, so a lucky figure does not use up that of a true one.
 *
 * @param aims have had their chance
 * @returns the figures that got new pairs
 */
async function selectAndConfirm(
  comparison: Comparison,
  aims: readonly TestedFigure[],
): Promise<readonly TestedFigure[]> {
  const selected: TestedFigure[] = []
  const open = (): readonly TestedChange[] =>
    comparison.effects.filter(
      (effect) => !effectsOn(aims, comparison).includes(effect) && !selected.some(({ test }) => test === effect.test),
    )
  const tests = comparison.tests.filter(({ metrics }) => metrics.length > 0)
  for (const test of tests) await comparison.measure(test, () => comparison.countOf(test) < PAIRS.interval)
  for (;;) {
    for (const test of tests)
      await comparison.measure(
        test,
        () =>
          !open().some(isWorthConfirming) && open().some((effect) => effect.test === test.name && maySelect(effect)),
      )
    const [best] = largestFirst(open().filter(isWorthConfirming))
    const test = tests.find(({ name }) => name === best?.test)
    if (best === undefined || test === undefined || comparison.failure !== null) return selected
    if (!comparison.affords(test, PAIRS.verdict)) {
      comparison.cutShort.add(test.name)
      return selected
    }
    selected.push(best)
    comparison.forget(test)
    await confirm(comparison, [best], isClear(best))
    if (effectsOn([best], comparison).some(isConfirmedGain)) return selected
  }
}

function effectsOn(figures: readonly TestedFigure[], { effects }: Comparison): readonly TestedChange[] {
  return figures.flatMap(
    ({ metric, test }) =>
      effects.find((each) => each.metric === metric && (each.test === test || findCost(metric) !== null)) ?? [],
  )
}

function standingOf(
  candidate: Candidate,
  { effects, pairs, staleAnswers }: Comparison,
  gain: TestedChange | null,
): Standing {
  return { candidate, effects, pairs, gain, ...(staleAnswers && { staleAnswers }) }
}

function outcomeWithoutGain(
  comparison: Comparison,
  figures: readonly TestedFigure[],
  selected: readonly TestedFigure[],
): RaceRow['outcome'] {
  if (comparison.cutShort.size > 0) return 'no-time'
  if (comparison.effects.length === 0 || (figures.length > 0 && effectsOn(figures, comparison).length === 0))
    return 'not-measured'
  if (effectsOn(figures, comparison).some(looksBetter)) return 'unconfirmed'
  if (comparison.effects.some(isConfirmedLoss)) return 'loss'
  return selected.length > 0 ? 'unconfirmed' : 'no-gain'
}

function rowOf(standing: Standing, outcome: RaceRow['outcome'], comparison: Comparison, first?: TestedChange): RaceRow {
  const { gain, ...measured } = standing
  const { failure, baselineFailure, cutShort, tests } = comparison
  const lacksPairs = (test: RaceTest): boolean =>
    gain === null
      ? cutShort.has(test.name) && comparison.countOf(test) === 0
      : isWanted(standing.candidate, gain) && comparison.countOf(test) < PAIRS.interval
  const row: RaceRow = {
    ...measured,
    outcome,
    effects: [...new Set([...(first ? [first] : []), ...measured.effects])],
    costs: [...costsIn(standing), ...(tests.some(lacksPairs) ? [{ kind: 'no-time' } as const] : [])],
    base: [],
  }
  if (failure !== null) return { ...row, outcome: 'failed', why: failure }
  if (baselineFailure !== null)
    return { ...row, outcome: 'not-measured', why: `the trials without it failed (${baselineFailure})` }
  return outcome === 'not-measured' ? { ...row, why: 'its trials had too few requests for the metric' } : row
}
