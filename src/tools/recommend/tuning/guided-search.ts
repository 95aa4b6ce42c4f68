/**
 * Tries only what can help: the user's settings at their defaults, then the known changes for the bottleneck of the best trial, until
 * none is left, and then a screening of likely changes. It needs no model. Its result is a candidate, which new pairs must confirm.
 */
import { Prng } from '../../../base/kernel/prng.ts'
import { THRESHOLDS } from '../../../base/stats/thresholds.ts'
import { changesFor, fittingCandidates, type Cause } from '../space/first-tries.ts'
import { changedKeys, withKeysOf, type Configuration } from '../space/configuration-space.ts'
import type { LoggedTrial } from '../trial-log.ts'
import { judgeInPairs, meanValue } from './paired-trials.ts'
import { PAIRS, PAIRS_FOR_CHOICE, PAIRS_FOR_CLEAR_GAIN, trialsToConfirm } from './trial-budget.ts'
import { changeVerdicts, type GuidedSearch } from './tuning-result.ts'
import type { Candidate, Tuning } from './tuning-task.ts'
import type { PromisingChange } from '../known/known-change.ts'
import { runScreening } from './screening.ts'

/** Call it after the trial of the start. */
export async function runGuidedSearch(tuning: Tuning): Promise<{ candidate: Candidate; guided: GuidedSearch }> {
  const { space, log, onStage } = tuning
  const { start, fallbacks } = space
  onStage?.({ kind: 'guided-search', ownKeys: changedKeys(start, fallbacks), laterTrialMs: tuning.laterTrialMs })
  let best = start
  let next = nextTry(tuning, best)
  // A small budget still gets one try.
  while (next !== null && (hasSpareTrials(tuning, 1) || (log.records.length === 1 && tuning.budget.left >= 1))) {
    await tuning.model.observe('given', next)
    if (await confirmLead(tuning, next, best)) best = next
    next = nextTry(tuning, best)
  }
  const repaired = await retryBestDefault(tuning, await restoreHarmless(tuning, best))
  const screening =
    tuning.screening &&
    (await runScreening(tuning, repaired, { ...tuning.screening, changes: candidatesFor(tuning, repaired) }))
  const configuration = screening?.winner ?? repaired
  const ofWinner = screening?.winner ? [changedKeys(repaired, configuration)] : []
  const groups = testableGroups(tuning, [...space.dependentGroups(changedKeys(start, repaired)), ...ofWinner])
  const changes = changedKeys(repaired, best)
    .filter((key) => configuration.get(key) === start.get(key))
    .flatMap((key) => changeVerdicts('put-back', [key], { start, changed: best }))
  const tried = [...new Set(log.records.flatMap((record) => changedKeys(start, record.configuration)))]
  return {
    candidate: { configuration, groups, changes, isSingle: groups.length === 1 },
    guided: {
      tried,
      isFinished: next === null && screening?.isFinished !== false,
      ...(screening && { screened: screening.rows }),
    },
  }
}

function nextTry(tuning: Tuning, best: Configuration): Configuration | null {
  const { space, proposals } = tuning
  const screenedKeys = candidatesFor(tuning, best).flatMap((change) => Object.keys(change))
  const forBottleneck = changesFor(bottleneckOf(tuning, best), space).filter(
    (change) => !Object.keys(change).every((key) => screenedKeys.includes(key)),
  )
  const options = [
    ...proposals,
    ...singleDefaults(tuning, best),
    ...forBottleneck.flatMap((each) => space.withChange(best, each) ?? []),
  ]
  return options.find((each) => isAllowed(tuning, each) && trialsOf(tuning, each).length === 0) ?? null
}

/** A helpful setting can hide a harmful one when both return to their defaults. */
function singleDefaults({ space }: Tuning, best: Configuration): readonly Configuration[] {
  return space
    .dependentGroups(changedKeys(best, space.fallbacks).filter((key) => best.get(key) === space.start.get(key)))
    .map((keys) => withKeysOf(best, space.fallbacks, keys))
}

/** One lucky trial can hide a harmful setting, and the screening replaces no value of the user. So the default with the best lead gets pairs. */
async function retryBestDefault(tuning: Tuning, repaired: Configuration): Promise<Configuration> {
  // A small budget needs its trials to confirm the repairs.
  if (tuning.screening === undefined || !hasSpareTrials(tuning, 2 * PAIRS.max)) return repaired
  const valueOf = (configuration: Configuration): number => meanValue(tuning, configuration) ?? -Infinity
  const [leader] = singleDefaults(tuning, repaired)
    .filter((each) => valueOf(each) > valueOf(repaired))
    .sort((one, other) => valueOf(other) - valueOf(one))
  if (leader === undefined) return repaired
  const { ratio } = await judgeInPairs(tuning, {
    purpose: 'given',
    sides: [repaired, leader],
    pairs: { min: PAIRS_FOR_CHOICE, max: PAIRS_FOR_CLEAR_GAIN },
    order: new Prng(tuning.seed).fork('defaults'),
  })
  return (ratio ?? 0) > THRESHOLDS.factors.lead ? leader : repaired
}

function candidatesFor(tuning: Tuning, baseline: Configuration): readonly PromisingChange[] {
  const { space, screening } = tuning
  const changed = changedKeys(space.start, baseline)
  const open = (screening?.changes ?? []).filter((change) => !changed.some((key) => key in change))
  return fittingCandidates(open, bottleneckOf(tuning, baseline), space)
}

function bottleneckOf(tuning: Tuning, configuration: Configuration): Cause | undefined {
  const outcome = trialsOf(tuning, configuration).at(0)?.outcome
  return outcome?.kind === 'measured' ? outcome.bottleneck : undefined
}

/** Puts the user's value back wherever the gain stays without the change. */
async function restoreHarmless(tuning: Tuning, best: Configuration): Promise<Configuration> {
  const { space, model } = tuning
  let configuration = best
  for (const keys of space.dependentGroups(changedKeys(space.start, best))) {
    const without = withKeysOf(configuration, space.start, keys)
    if (changedKeys(space.start, without).length === 0 || !isAllowed(tuning, without)) continue
    if (trialsOf(tuning, without).length === 0) {
      if (!hasSpareTrials(tuning, 1)) break
      await model.observe('ablation', without)
    }
    if (!(await confirmLead(tuning, best, without))) configuration = without
  }
  return configuration
}

/** A small lead can be noise, or JVMs that have become faster, so both sides run once more. */
async function confirmLead(tuning: Tuning, leader: Configuration, other: Configuration): Promise<boolean> {
  const { lead = THRESHOLDS.factors.lead } = tuning
  const ratio = (): number =>
    Math.exp((meanValue(tuning, leader) ?? -Infinity) - (meanValue(tuning, other) ?? -Infinity))
  if (ratio() > lead && ratio() < THRESHOLDS.factors.clearLead && hasSpareTrials(tuning, 2))
    for (const side of [leader, other]) await tuning.model.observe('given', side)
  return ratio() > lead
}

/** Changes that the budget cannot test one by one are confirmed together. */
function testableGroups({ budget }: Tuning, groups: Candidate['groups']): Candidate['groups'] {
  return groups.length > budget.testableChanges(0, true) ? [groups.flat()] : groups
}

function trialsOf({ log }: Tuning, configuration: Configuration): readonly LoggedTrial[] {
  return log.records.filter((record) => changedKeys(record.configuration, configuration).length === 0)
}

function isAllowed({ space }: Tuning, configuration: Configuration): boolean {
  return space.isFeasible(space.pointOf(configuration))
}

/** A clear gain also needs its trials at other loads, which come before the validation. */
function hasSpareTrials(tuning: Tuning, count: number): boolean {
  const { budget, checks, log, space } = tuning
  const clear = (meanValue(tuning, space.start) ?? Infinity) + Math.log(THRESHOLDS.factors.clearLead)
  const hasGain = log.records.some(({ configuration }) => (meanValue(tuning, configuration) ?? -Infinity) > clear)
  const trialsEach = hasGain ? (checks?.trialsPerChange ?? 0) : 0
  return budget.leftForTests >= count + trialsToConfirm(1, trialsEach, PAIRS_FOR_CLEAR_GAIN)
}
